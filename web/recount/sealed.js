// Secret votes in the log: ballots that stand there sealed while the round is open, and are opened together at its close, in the order
// of their codes and of nobody. Pure.

/** @typedef {import('./replay.js').Item} Item */
/** @typedef {import('./replay.js').Round} Round */

/** Call it whenever a round's ballots change. @param {Round} round */
export function forgetCount(round) {
  round.distinct = round.terms = undefined;
}

/** The voters of a round. @param {Round} round */
export const votersOf = (round) => round.sealed ?? round.ballots;

/** Ballots are still to be opened, so there is no result yet. @param {Round} round */
export const isOpening = (round) => round.status === 'closed' && round.ballots.size < round.to_open;

/** A secret round shows nothing until it is closed and decrypted. @param {Item} item @param {Round} round */
export const isHidden = ({ secrecy }, round) => (secrecy === 'secret' && round.status === 'open') || isOpening(round);

/** @param {Round} round that takes ballots @param {any} entry @returns {string | null} why it is refused */
export function seal(round, { voter }) {
  if (!round.sealed) return 'bad-message';
  if (round.sealed.has(voter)) round.superseded += 1;
  round.sealed.add(voter);
  return null;
}

/** At the close: of fewer than the workshop's limit none is ever opened. @param {Round} round @param {number} limit */
export function prepareOpening(round, limit) {
  const cast = (round.sealed?.size ?? 0) - round.excluded.size;
  round.to_open = cast < limit ? 0 : cast;
  if (round.to_open < cast) round.withheld_under = limit;
  if (isOpening(round)) delete round.check;
}

/** @param {Item | undefined} item @param {any} entry @param {() => string} code of the tree as it is now @returns {string | null} why it is refused */
export function open(item, { round: number, n, code: name, ballot }, code) {
  const round = item?.rounds[number - 1];
  if (!item) return 'unknown-item';
  if (!round) return 'wrong-round';
  if (!isOpening(round) || n !== round.ballots.size + 1 || name < round.newest_code) return 'bad-message';
  round.newest_code = name;
  round.ballots.set(`${name} ${n}`, { ballot, group: '' });
  forgetCount(round);
  if (!isOpening(round)) round.check = code();
  return null;
}

/** Whose ballots these are is known until the close alone, so only then can latecomers be left out. @param {Round} round @param {any} entry @param {Set<string>} without */
export function excludeSealed(round, { since }, without) {
  if (round.status !== 'open' || (since === undefined ? round.excluded.size : without.size) === 0) return 'bad-act';
  if ([...without].some((voter) => !round.sealed?.has(voter))) return 'bad-act';
  round.excluded = without;
  round.excluded_since = since;
  return null;
}
