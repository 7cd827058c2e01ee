// Checks that a measurement lost no ballot.

import { isDeepStrictEqual } from 'node:util';

export class LostBallots extends Error {}

/** The line that reports a measurement's error. @param {string} name @param {Error} error */
export const failureOf = (name, error) =>
  `${error instanceof LostBallots ? 'Lost ballots' : 'Invalid measurement'}: ${name}: ${error.message}`;

/** @param {{id: string, entry: number, ballot: object}[]} receipts @param {object[]} log its entries */
export function checkLog(receipts, log) {
  const ballots = log.filter(({ type }) => type === 'ballot'),
    by_entry = new Map(ballots.map(({ entry, id, ballot }) => [entry, { id, ballot }])),
    missing = receipts.filter(({ entry, id, ballot }) => !isDeepStrictEqual(by_entry.get(entry), { id, ballot }));
  if (missing.length > 0 || ballots.length !== receipts.length)
    throw new LostBallots(
      `the log has ${ballots.length} ballots, and does not match ${missing.length} of ${receipts.length} receipts`,
    );
}

/** Ballots that were unanswered, lost, moved or counted twice. @param {{ballots: object, log?: object}} figures of sawt-load */
export const lossesIn = ({ ballots, log }) =>
  (ballots.without_receipt ?? 0) + (ballots.receipts_changed ?? 0) + (log ? log.lost + log.misplaced + log.twice : 0);
