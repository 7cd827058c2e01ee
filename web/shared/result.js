// What a result says, read from the wire: whether it is up to date. Pure, and the same for every page.

/** Whether a result is of fewer ballots than have come, as one that moves in steps is. @param {import('./wire.js').Tally} tally */
export const lags = ({ ballots, result }) => result !== undefined && result.turnout.ballots < ballots;
