// How many people a vote's turnout is measured against, where that does not depend on who is present. Pure.

import { compare, shares } from './numbers.js';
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

/** In per cent, never rounded across the vote's quorum. @param {import('./wire.js').Item} item @param {number} ballots @param {number} voters */
export function turnoutShare({ params }, ballots, voters) {
  const quorum = /** @type {import('./wire.js').Wire | undefined} */ (params?.quorum ?? undefined),
    is_exact = quorum !== undefined && compare(`${ballots}/${voters}`, quorum) === 0;
  return shares([ballots], voters, is_exact ? undefined : quorum)[0];
}
