// Reads the server's description of a vote's rounds. The server chooses the current round, and no page chooses another. Pure.

/** @typedef {import('./wire.js').Item} Item */
/**
 * @typedef {object} RoundDescription
 * @property {number} number
 * @property {import('./wire.js').Status} status
 * @property {boolean} is_final its figures are a result, and no longer the count so far
 * @property {boolean} is_official
 * @property {boolean} is_annulled
 * @property {boolean} is_numbered screens name it, because the vote has another round that counts
 * @property {boolean} has_totals it is closed with ballots, and they can be counted
 * @property {boolean} is_public the room may see its result
 * @property {string | null} check its check code, once it is closed
 */

/** A draft or a preview has not been through the server, and has one round. @param {Item} item */
export const currentRound = ({ current, round }) => current ?? round;

/** The item's own members describe its latest round. @param {Item} item @returns {RoundDescription} */
export function describeRound(item, number = currentRound(item)) {
  const record = item.rounds?.[number - 1],
    is_latest = number === item.round,
    status = is_latest ? item.status : 'closed';
  return {
    number,
    status,
    is_final: status === 'closed',
    is_official: !!record?.official,
    is_annulled: record?.void !== undefined,
    is_numbered: !!record?.numbered,
    has_totals: !!record?.totals,
    is_public: !!(is_latest ? item.revealed : record?.public),
    check: (is_latest ? item.check : undefined) ?? record?.check ?? null,
  };
}

/** Whether any round of a vote has been opened. @param {Item} item */
export const hasBegun = ({ kind, status, round }) => kind === 'vote' && (status !== 'waiting' || round > 1);
