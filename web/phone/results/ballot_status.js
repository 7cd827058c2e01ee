// What became of a voter's ballots in earlier votes. No DOM.

import { itemsInOrder } from '../../shared/store.js';
import { keyOf } from '../drafts.js';

/** @typedef {import('../../shared/store.js').State} State */
/** @typedef {import('../../shared/wire.js').Item} Item */
/** @typedef {import('../voting.js').Voting} Voting */

/**
 * The server sends only a voter's newest ballot in a vote, so that of an earlier round comes from this phone's receipts.
 * @param {import('../voting.js').Voting} voting @param {import('../../shared/store.js').State} state
 * @param {import('../../shared/wire.js').Item} item @param {number} round
 */
export function standingIn(voting, state, item, round) {
  const newest = state.mine[item.id],
    key = keyOf(item, round),
    receipt = newest?.round > round && voting.receipts()[key];
  if (!receipt) return voting.standing(item, round, newest);
  const { id = '', entry, code } = receipt;
  return voting.standing(item, round, { round, id, entry, code, ballot: voting.sent()[key] ?? {} });
}

/** @param {State} state @param {Voting} voting @returns {{item: Item, changed: boolean, draft: import('../../shared/wire.js').Ballot}[]} `changed`: an earlier vote counts */
export const missedOf = (state, voting) =>
  itemsInOrder(state)
    .filter(({ kind, status }) => kind === 'vote' && status === 'closed')
    .map((item) => ({ item, standing: voting.standing(item, item.round, state.mine[item.id]) }))
    .filter(({ standing }) => standing.touched && !standing.pending)
    .map(({ item, standing: { mine, draft } }) => ({ item, changed: mine !== null, draft }));
