// Which late parts this phone will need, most urgent first: what it or the wall shows now, what is open, what the rest of the agenda asks
// for, and the results.

import { itemsInOrder, openVotes, stageItem } from '../shared/store.js';
import { isPlain } from './ballot-view.js';
import { partOf } from './kinds.js';

/** @typedef {import('../shared/wire.js').Item} Item */

/** @param {import('../shared/store.js').State} state @param {Item|null} shown @param {string[]} [extras] needed before the votes to come @returns {string[]} */
export function wantedParts(state, shown, extras = []) {
  const known = [shown ?? stageItem(state), ...openVotes(state), ...itemsInOrder(state)];
  const parts = known.flatMap((item) => [
    isPlain(item) ? '' : 'secrecy',
    item?.kind === 'swot' ? 'swot' : partOf(item?.form?.ballot),
  ]);
  return [...new Set([...parts, ...extras, ...(state.workshop?.ballots ?? []).map(partOf), 'results'])].filter(Boolean);
}

/**
 * The earlier items that the page needs: where a table wrote, those that the phone has receipts of, and those that options grew from.
 * @param {import('./session.js').Session} session @param {boolean} receipts @param {boolean} sources
 */
export function neededItems({ state, voting, storage }, receipts, sources) {
  const keys = Object.keys({ ...storage.get('sheets'), ...(receipts && voting.receipts()) }),
    options = sources ? Object.values(state.items).flatMap((item) => item.options ?? []) : [];
  return [...keys.map((key) => key.split('/')[0]), ...options.flatMap(({ from = [] }) => from.map(({ item }) => item))];
}
