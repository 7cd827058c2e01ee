// The language of one projector window: `?lang=` holds until somebody chooses a language for the room. Pure.

import { bestMatch, offeredIn } from '../shared/language_choice.js';
import { LANGS } from '../shared/languages.js';

/** @param {string | null} requested the value of `?lang=` */
export function createLanguageChoice(requested) {
  let own = requested;
  /** @type {{lang?: string} | null} the room's choice when this window first heard of it */
  let initial = null;
  return {
    /** @param {Pick<import('../shared/store.js').State, 'workshop' | 'stage'>} state @returns {string} */
    resolve({ workshop, stage }) {
      if (workshop) initial ??= stage;
      if (initial && stage.lang !== initial.lang) own = null;
      return bestMatch([own], offeredIn(workshop?.languages ?? [])) ?? stage.lang ?? workshop?.languages[0] ?? LANGS[0];
    },
    /** From now on the window follows the room. */
    release() {
      own = null;
    },
  };
}
