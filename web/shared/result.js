// What a result says, read from the wire: which round it is of, and whether it is up to date. Pure, and the same for every page.

/** @typedef {import('./wire.js').Item} Item */

/** The round whose result is that of the item; the current one while it goes on, or where there is no result yet. @param {Item} item */
export const standingRound = ({ status, round, stands }) => (status === 'closed' ? (stands ?? round) : round);

/** Whether a result is of fewer ballots than have come, as one that moves in steps is. @param {import('./wire.js').Tally} tally */
export const lags = ({ ballots, result }) => result !== undefined && result.turnout.ballots < ballots;
