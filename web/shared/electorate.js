// How many people a vote's turnout is measured against, where that does not depend on who is present. Pure.

import { compare, rational, shares } from './numbers.js';
import { isByTables } from './projects.js';
import { tallyOf } from './store.js';

/**
 * The number that an open vote's result will have at the close: the vote's own `eligible`, the valid voting cards, or all who joined.
 * @param {import('./store.js').State} state @param {import('./wire.js').Item} item
 * @returns {number | null} null where the turnout is of those who are present
 */
export function electorateOf(state, item) {
  const { room, workshop } = state,
    eligible = item.params?.eligible;
  if (isByTables(item)) return null;
  if (typeof eligible === 'number') return eligible;
  if (workshop?.admission === 'cards') return room.cards?.valid ?? tallyOf(state, item.id, item.round)?.voters ?? null;
  return eligible === 'cards' ? room.voters : null;
}

/** @param {import('./wire.js').Item} item @param {number} [round] @returns {import('./wire.js').Wire | undefined} */
export function quorumIn({ params, quorums }, round = 0) {
  const quorum = quorums?.[round - 1] ?? /** @type {import('./wire.js').Wire} */ (params?.quorum ?? 0);
  return compare(quorum, 0) > 0 ? quorum : undefined;
}

/** The fewest of `total` people who reach a share, or exceed it. @param {import('./wire.js').Wire} share @param {number} total */
export function peopleNeeded(share, total, must_exceed = false) {
  const { n, d } = rational(share);
  return Number((n * BigInt(total) + (must_exceed ? d : d - 1n)) / d);
}

/** The ballots that the current round needs. @param {import('./store.js').State} state @param {import('./wire.js').Item} item */
export function quorumCount(state, item) {
  const quorum = quorumIn(item),
    of = quorum && electorateOf(state, item);
  return quorum && of ? { needed: peopleNeeded(quorum, of), of } : null;
}

/** In per cent, never rounded across the round's quorum. @param {import('./wire.js').Item} item @param {number} ballots @param {number} voters @param {number} [round] */
export function turnoutShare(item, ballots, voters, round) {
  const quorum = quorumIn(item, round),
    is_exact = quorum !== undefined && compare(`${ballots}/${voters}`, quorum) === 0;
  return shares([ballots], voters, is_exact ? undefined : quorum)[0];
}
