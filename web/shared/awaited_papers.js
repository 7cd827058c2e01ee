// How many paper ballots an open vote still expects. Their voters have no connection to count. Pure.

import { isPaperOnly } from './paper.js';
import { tallyOf } from './store.js';

/** @typedef {import('./store.js').State} State */
/** @typedef {import('./wire.js').Item} Item */

/** Other votes are entered in the shared tablet's form. @param {Item} item */
export const hasPaperBallot = ({ form, secrecy }) =>
  ['choice', 'approval', 'dots'].includes(form?.ballot ?? '') && secrecy !== 'named';

/** Without cards, the round with the most papers says how many people use them. @param {State} state */
function paperVoters({ items = {}, room, workshop }) {
  if (workshop?.admission === 'cards') return room.cards?.on_paper ?? 0;
  return Object.values(items)
    .flatMap(({ rounds = [] }) => rounds)
    .filter((round) => round.status === 'closed' && round.void === undefined && round.paper === 'mixed')
    .reduce((most, { channels }) => Math.max(most, channels?.paper ?? 0), 0);
}

/** @param {State} state @param {Item} item */
export function awaitedPapers(state, item) {
  if (item.status !== 'open' || !hasPaperBallot(item) || isPaperOnly(item) || state.workshop?.self_paced) return 0;
  const expected = paperVoters(state);
  return expected && Math.max(0, expected - (tallyOf(state, item.id, item.round)?.channels?.paper ?? 0));
}
