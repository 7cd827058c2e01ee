// Sealed rounds. Their ballots are encrypted in the log while the round is open, and are listed without voters after each close. Pure.

/** @typedef {import('./replay.js').Item} Item */
/** @typedef {import('./replay.js').Round} Round */

/** Call it whenever a round's ballots change. @param {Round} round */
export function forgetCount(round) {
  round.distinct = round.terms = undefined;
}

/** The voters of a round, with the groups of their last ballots. @param {Round} round @returns {Map<string, {group: string}>} */
export const votersOf = (round) => round.sealed ?? round.ballots;

/** Ballots are still to be opened, so there is no result yet. @param {Round} round */
export const isOpening = (round) => round.status === 'closed' && round.ballots.size < round.to_open;

/** The log has only the turnout of such a round. @param {Round} round */
export const isUnread = (round) => (!!round.sealed && round.status === 'open') || isOpening(round);

/** A secret round shows nothing, even on the server, until it is closed and decrypted. @param {Item} item @param {Round} round */
export const isHidden = ({ secrecy }, round) => secrecy === 'secret' && (round.status === 'open' || isOpening(round));

/** @param {Round} round that takes ballots @param {any} entry @returns {string | null} why it is refused */
export function seal(round, { voter, group = '' }) {
  if (!round.sealed) return 'bad-message';
  if (round.sealed.has(voter)) round.superseded += 1;
  round.sealed.set(voter, { group });
  return null;
}

/** The next close lists every ballot again. @param {Round} round that is reopened */
export function discardList(round) {
  round.ballots.clear();
  round.to_open = 0;
  round.newest_code = '';
  delete round.withheld_under;
  forgetCount(round);
}

/** Whose ballots these are is known until the close alone, so only then can latecomers be left out. @param {Item} item @param {Round} round @param {any} entry @param {Set<string>} without */
export function excludeSealed({ secrecy }, round, { since }, without) {
  if (secrecy !== 'secret' || round.status !== 'open') return 'bad-act';
  if ((since === undefined ? round.excluded.size : without.size) === 0) return 'bad-act';
  if ([...without].some((voter) => !round.sealed?.has(voter))) return 'bad-act';
  round.excluded = without;
  round.excluded_since = since;
  return null;
}
