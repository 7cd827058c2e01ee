// The closed rounds as this page displays them. It gets them over its socket, not from the results route.

import { itemsInOrder, tallyOf } from '../shared/store.js';

/** @typedef {import('../shared/store.js').State} State */

/**
 * Without open rounds, which change all the time, and without those whose long result is still on its way.
 * @param {State} state @returns {import('../recount/verify.js').DisplayedRound[]}
 */
export const displayedRounds = (state) =>
  itemsInOrder(state).flatMap(({ id, rounds = [] }) =>
    rounds.flatMap(({ round, status, check }) => {
      const tally = tallyOf(state, id, round);
      if (status !== 'closed' || !tally?.result || tally.short) return [];
      const { ballots, voters, channels, result, sheet, groups } = tally;
      return { item: id, round, status, check, ballots, voters, channels, result, sheet, groups };
    }),
  );

/** @typedef {ReturnType<typeof displayedRounds>} Rounds */

/** @param {Rounds} before @param {Rounds} now */
export const hasSameResults = (before, now) =>
  before.length === now.length &&
  before.every(
    ({ result }, at) => result === now[at].result || JSON.stringify(result) === JSON.stringify(now[at].result),
  );
