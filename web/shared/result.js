// What a result says, read from the wire: which round it is of, and the scores in an order. Pure and exact, and the same for every page.

import { compare } from './numbers.js';

/** @typedef {import('./wire.js').Item} Item */
/** @typedef {import('./wire.js').Result} Result */
/** @typedef {import('./wire.js').Wire} Wire */

/** The round whose result is that of the item; the current one while it goes on, or where there is no result yet. @param {Item} item */
export const standingRound = ({ status, round, stands }) => (status === 'closed' ? (stands ?? round) : round);

/** The scores in ballot-paper order; an option that got nothing may be absent. @param {Item} item @param {Result|null|undefined} result @returns {Wire[]} */
export function scoresOf(item, result) {
  return (item.options ?? []).map(({ id }) => result?.scores[id] ?? 0);
}

/**
 * Places in a list: the ballot paper's order, or by score on purpose; equal scores keep the ballot paper's order.
 * @param {Item} item @param {Result|null|undefined} result @param {boolean} sorted @returns {number[]} indexes into the options
 */
export function orderOf(item, result, sorted) {
  const places = (item.options ?? []).map((_, index) => index);
  if (!sorted || !result) return places;
  const scores = scoresOf(item, result);
  return places.sort((a, b) => compare(scores[b], scores[a]) || a - b);
}

/** Whether a result is of fewer ballots than have come, as one that moves in steps is. @param {import('./wire.js').Tally} tally */
export const lags = ({ ballots, result }) => result !== undefined && result.turnout.ballots < ballots;
