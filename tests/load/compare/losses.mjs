// Checks that a measurement lost no ballot.

import { isDeepStrictEqual } from 'node:util';

import { ballotCode } from '../../support/codes.mjs';

export class LostBallots extends Error {}

/** The line that reports a measurement's error. @param {string} name @param {Error} error */
export const failureOf = (name, error) =>
  `${error instanceof LostBallots ? 'Lost ballots' : 'Invalid measurement'}: ${name}: ${error.message}`;

/**
 * Reads a sealed round, or an unsealed one of an earlier release. Each voter cast one ballot, and the round is closed.
 * @param {{id: string, entry: number, ballot: object}[]} receipts @param {object[]} log its entries
 */
export function checkLog(receipts, log) {
  const ballots = log.filter(({ type }) => type === 'ballot' || type === 'sealed'),
    by_entry = new Map(ballots.map((one) => [one.entry, one])),
    listed = new Map(log.filter(({ type }) => type === 'opened').map(({ code, ballot }) => [code, ballot])),
    contentAt = (entry, id) => {
      const found = by_entry.get(entry);
      return found?.type === 'sealed' ? listed.get(ballotCode(id)) : found?.id === id && found.ballot;
    },
    missing = receipts.filter(({ entry, id, ballot }) => !isDeepStrictEqual(contentAt(entry, id), ballot)),
    entries = new Set(receipts.map(({ entry }) => entry));
  if (missing.length > 0 || ballots.length !== receipts.length || entries.size !== receipts.length)
    throw new LostBallots(
      `the log has ${ballots.length} ballots, and does not match ${missing.length} of ${receipts.length} receipts`,
    );
}

/** Ballots that were unanswered, lost, moved or counted twice. @param {{ballots: object, log?: object}} figures of sawt-load */
export const lossesIn = ({ ballots, log }) =>
  (ballots.without_receipt ?? 0) + (ballots.receipts_changed ?? 0) + (log ? log.lost + log.misplaced + log.twice : 0);
