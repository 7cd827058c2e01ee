// The votes that a project was put to, which matter when it is hidden or renamed. Pure.

import { roleOf } from '../../shared/purpose.js';
import { itemsInOrder, tallyOf } from '../../shared/store.js';
import { isEqual } from '../editor/merge_edit.js';
import { multilingual } from './options.js';

const LINKS_MAX = 5;

/**
 * @param {State} state @param {import('../../shared/wire.js').Option} option @param {import('./model.js').Place} place
 * @param {number} links how many more to follow @returns {boolean}
 */
const isMadeFrom = (state, { from = [] }, place, links) =>
  from.some(({ item, round, options }) =>
    item === place.item
      ? round === place.round && options.includes(place.project)
      : links > 0 &&
        (state.items[item]?.options ?? []).some(
          (earlier) => options.includes(earlier.id) && isMadeFrom(state, earlier, place, links - 1),
        ),
  );

/** @param {State} state @param {import('./model.js').Place} place @returns {Item | undefined} the last vote that adopted it */
export const voteThatSelected = (state, place) =>
  itemsInOrder(state)
    .reverse()
    .find((item) => {
      if (item.stands === undefined || !['projects', 'funding'].includes(roleOf(item) ?? '')) return false;
      const adopted = tallyOf(state, item.id, item.stands)?.result?.decision?.options ?? [];
      return item.options?.some((option) => adopted.includes(option.id) && isMadeFrom(state, option, place, LINKS_MAX));
    });

/**
 * The commands that give a corrected or translated title to the options that were made from the project, and still have the old one.
 * @param {State} state @param {import('./model.js').Place} place @param {string} before @param {string} after
 * @param {Record<string, string>} [translations] those that changed
 */
export function titleCorrections(state, place, before, after, translations = {}) {
  const added = Object.fromEntries(Object.entries(translations).filter(([, wording]) => wording));
  /** @param {T} text @returns {T} */
  function corrected(text) {
    if (typeof text === 'string') return multilingual(after, added, state.workshop?.languages ?? []);
    const wordings = Object.entries(text).map(([lang, wording]) => [lang, wording === before ? after : wording]);
    return { ...Object.fromEntries(wordings), ...added };
  }
  return itemsInOrder(state).flatMap(({ id, options = [] }) =>
    options.flatMap((option) => {
      const wordings = typeof option.text === 'string' ? [option.text] : Object.values(option.text),
        text = corrected(option.text);
      if (!wordings.includes(before) || isEqual(text, option.text)) return [];
      if (!isMadeFrom(state, option, place, LINKS_MAX)) return [];
      return { do: /** @type {const} */ ('amend'), item: id, option: option.id, text };
    }),
  );
}
