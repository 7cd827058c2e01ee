// Whether the room has selected or funded a project, so that the console can warn before it is hidden or renamed. Pure.

import { roleOf } from '../../shared/purpose.js';
import { itemsInOrder, tallyOf } from '../../shared/store.js';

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
