// What was begun in a form and not yet saved: it outlives a closed form, a reload and a closed laptop.

import { openStorage } from '../../shared/storage.js';

const begun = openStorage('sawt.desk.form.');

/**
 * @template Draft
 * @param {string} place of the form, and of what it changes @param {Draft} first what stands in it before anything is typed
 */
export function createBegun(place, first) {
  const first_words = JSON.stringify(first),
    kept = begun.get(place);
  return {
    /** What was begun from other words, or by an older form, would undo what has changed since. @type {Draft} */
    draft: kept?.first === first_words ? kept.draft : first,
    /** @param {Draft} draft */
    keep: (draft) => begun.set(place, { first: first_words, draft }),
    forget: () => begun.remove(place),
  };
}
