// Which votes take paper ballots, and where their piles stand. Pure.

import { hasPaperBallot, isPaperOnly } from '../../shared/paper.js';
import { itemsInOrder, tallyOf } from '../../shared/store.js';

/** @param {Item} item */
const currentRound = (item) => item.rounds?.[item.round - 1];

export { hasPaperBallot };

/** @param {Item} item @param {State} state */
export const takesPiles = (item, state) =>
  item.status === 'open' && hasPaperBallot(item) && !state.workshop?.self_paced;

/** @param {Item} item */
export const usesPaper = (item) => currentRound(item)?.paper !== undefined;

/** @param {Item} item */
export const pilesOf = (item) => currentRound(item)?.piles ?? [];

/** The papers that closing the vote would discard. @param {Item} item */
export const uncountedPapers = (item) =>
  pilesOf(item).reduce((sum, { state, count }) => sum + (state === 'typing' || state === 'ready' ? count : 0), 0);

/** The groups that a paper can name. @param {State} state @param {Item} item */
export const groupsOn = (state, item) => (item.secrecy === 'secret' ? [] : (state.workshop?.groups ?? []));

/** @param {State} state @param {Item} item */
export const ballotsIn = (state, item) => tallyOf(state, item.id)?.ballots ?? currentRound(item)?.ballots ?? 0;

/** A few connections may outlast the Wi-Fi, such as a tab on this computer. @param {State} state */
export const hasLostPhones = ({ room: { attendance, connected } }) =>
  !!attendance && attendance.recorded >= 3 && connected <= attendance.recorded / 5;

/** After a paper-only round the next vote is one too, until most phones are back. @param {State} state @param {Item} item */
export function opensOnPaper(state, item) {
  if (item.status !== 'waiting' || usesPaper(item)) return isPaperOnly(item);
  const held = itemsInOrder(state).flatMap(({ rounds = [] }) => rounds.filter(({ status }) => status !== 'waiting'));
  return held.pop()?.paper === 'only' && state.room.connected <= (state.room.attendance?.recorded ?? 0) / 2;
}
