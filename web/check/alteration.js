// Finds the first place where a log file differs from its list of entry hashes or from a checkpoint. It names the same kind of change
// and the same entry as `sawt verify`. Pure.

import { sameBytes } from '../shared/bytes.js';
import { nodeHash } from '../shared/merkle.js';

/** @typedef {import('./log_file.js').LogFile} LogFile */
/** @typedef {import('../shared/signed_note.js').Checkpoint} Checkpoint */
/**
 * @typedef {object} Fault
 * @property {'changed'|'missing'|'swapped'|'repeated'|'added'|'unreadable'|'list'|'checkpoint'|'code'} what see docs/verification.md
 * @property {number} entry 0 if no single entry is at fault
 * @property {number} line likewise
 */

/** @param {Fault['what']} what @returns {Fault} */
export const faultOf = (what, entry = 0, line = 0) => ({ what, entry, line });

/** @param {Uint8Array[]} hashes at least one @returns {Uint8Array} */
export function rootOf(hashes) {
  if (hashes.length === 1) return hashes[0];
  const half = 2 ** Math.floor(Math.log2(hashes.length - 1));
  return nodeHash(rootOf(hashes.slice(0, half)), rootOf(hashes.slice(half)));
}

/** Whether the entries begin with those that a checkpoint was signed for. @param {LogFile} file @param {Checkpoint} point */
export const matches = ({ hashes }, { size, root }) =>
  size > 0 && size <= hashes.length && sameBytes(rootOf(hashes.slice(0, size)), root);

/** @param {Uint8Array | undefined} a @param {Uint8Array | undefined} b */
const same = (a, b) => !!a && !!b && sameBytes(a, b);

/** @param {LogFile} file @returns {number} the index of the first listed hash that is not its entry's, or -1 */
const firstDifference = ({ hashes, listed }) => listed.findIndex((hash, at) => !same(hash, hashes[at]));

/** @param {(Fault | null)[]} faults @returns {Fault | null} the first in the file */
const earliest = (...faults) => faults.flatMap((one) => one ?? []).sort((a, b) => a.line - b.line)[0] ?? null;

/** The hashes around the difference show its kind: a removed line moves the next one up, and an added one moves it down. @param {LogFile} file */
function faultByList(file) {
  const { hashes, listed, lines } = file,
    at = firstDifference(file);
  if (at < 0) return null;
  if (at >= hashes.length) return faultOf('missing', at + 1);
  const moved_down = same(hashes[at + 1], listed[at]);
  if (same(hashes[at], listed[at + 1])) return faultOf(moved_down ? 'swapped' : 'missing', at + 1, lines[at]);
  if (moved_down && same(hashes[at], hashes[at - 1])) return faultOf('repeated', at, lines[at]);
  return faultOf(moved_down ? 'added' : 'changed', at + 1, lines[at]);
}

/** After the trailer has begun, a line that is no entry is a damaged line of the trailer. @param {LogFile} file */
function badLine({ bad_entry, before_trailer }) {
  const is_in_trailer = bad_entry && before_trailer !== null && bad_entry.entry > before_trailer;
  return is_in_trailer ? faultOf('checkpoint', 0, bad_entry.line) : bad_entry;
}

/** A line more than was signed. @param {LogFile} file @param {number} size of the checkpoint */
function extraLine({ hashes, lines, bad_entry }, size) {
  if (hashes.length <= size) return null;
  if (same(hashes[size], hashes[size - 1])) return faultOf('repeated', size, lines[size]);
  const is_entry = !bad_entry || bad_entry.entry > size + 1;
  return faultOf('added', is_entry ? size + 1 : 0, lines[size]);
}

/** What else can be wrong if the signed entries are all there. @param {LogFile} file @param {number} size of the checkpoint */
function faultBesideEntries(file, size) {
  const { bad_entry, before_trailer, lines, listed, listed_lines, signature } = file,
    is_misplaced = before_trailer !== null && before_trailer < size,
    fault = earliest(
      file.bad_trailer,
      extraLine(file, size),
      is_misplaced ? faultOf('swapped', before_trailer + 1, lines[before_trailer]) : null,
      bad_entry && bad_entry.entry <= size ? { ...bad_entry, what: 'unreadable' } : null,
    );
  if (fault) return fault;
  const at = firstDifference(file);
  if (at >= 0) return faultOf('list', 0, listed_lines[at]);
  return listed.length === size ? null : faultOf('list', 0, signature?.line);
}

/** Against a checkpoint alone, which cannot show which entry was changed. @param {LogFile} file @param {Checkpoint} point */
export function faultByCheckpoint(file, point) {
  if (file.hashes.length < point.size) return faultOf('missing', file.hashes.length + 1);
  return matches(file, point) ? null : faultOf('checkpoint');
}

/** @param {LogFile} file @param {Checkpoint | null} signed the file's own checkpoint, if its signature is right @returns {Fault | null} */
export function findAlteration(file, signed) {
  if (!signed) return faultByList(file) ?? earliest(badLine(file), file.bad_trailer);
  const fault = faultByCheckpoint(file, signed);
  return fault ? (faultByList(file) ?? badLine(file) ?? fault) : faultBesideEntries(file, signed.size);
}
