// Checks the signatures of a log file, of the servers that it was on before, and of a checkpoint that the reader kept. Pure.

import { fromBase64, toHex } from '../shared/bytes.js';
import { openCheckpoint, readCheckpoint, readNoteKey } from '../shared/signed_note.js';
import { faultOf, matches } from './alteration.js';

/** @typedef {import('../shared/signed_note.js').Checkpoint} Checkpoint */
/**
 * @typedef {object} Signatures
 * @property {Checkpoint | null} signed the file's own checkpoint
 * @property {Checkpoint | null} kept the reader's
 * @property {boolean} is_kept_damaged that says nothing against the log
 * @property {string | null} key whose signature was found right
 * @property {{key: string, entries: number}[]} earlier_signers
 * @property {import('./alteration.js').Fault | null} fault
 */

/** Origin, size, root and signature, without what separates them. */
const CHECKPOINT_PARTS = /(sawt\/\d{6})(\d+)([A-Za-z\d+/]{43}=)\1([A-Za-z\d+/]{91}=)/;

/** @param {string} note @param {string} key_text @returns {Checkpoint | null} null unless that key has signed it */
function signedBy(note, key_text) {
  const key = readNoteKey(key_text),
    point = 'problem' in key ? key : openCheckpoint(note, key);
  return 'problem' in point ? null : point;
}

/** @param {string} note @returns {Checkpoint | null} what it says, whoever signed it */
function unverified(note) {
  const point = readCheckpoint(note.slice(0, note.lastIndexOf('\n\n') + 1));
  return 'problem' in point ? null : point;
}

/** What earlier servers signed when the workshop left them. @param {string} note */
const transfersIn = (note) =>
  [...note.matchAll(/^transferred (\S+) (\S+)$/gmu)].map(([, key, coded]) => {
    const own = new TextDecoder().decode(fromBase64(coded) ?? new Uint8Array());
    return { key, point: own.split('\n')[3] === 'transfer' ? signedBy(own, key) : null };
  });

/** Restores a checkpoint that a mail program quoted or rewrapped. @param {string} text */
function restored(text) {
  const [, origin, size, root, signature] = CHECKPOINT_PARTS.exec(text.replace(/[^A-Za-z\d+/=]/g, '')) ?? [],
    bytes = fromBase64(signature);
  return (
    bytes && { note: `${origin}\n${size}\n${root}\n\n\u2014 ${origin} ${signature}\n`, id: toHex(bytes.subarray(0, 4)) }
  );
}

/**
 * A wrong signature that claims to be the log's means that the text was damaged. Another key's may mean that the log was signed again.
 * @param {string} text @param {string} key of the log; '' if it is unknown @param {string[]} earlier_keys
 * @returns {Checkpoint | 'damaged' | 'foreign'}
 */
function readKept(text, key, earlier_keys) {
  const copy = restored(text),
    notes = copy ? [copy.note, text] : [text],
    points = notes.flatMap((note) =>
      key ? [key, ...earlier_keys].map((one) => signedBy(note, one)) : [unverified(note)],
    );
  return points.find(Boolean) ?? (!copy || copy.id === key.split('+')[1] ? 'damaged' : 'foreign');
}

/** @param {import('./log_file.js').LogFile} file @param {import('./verdict.js').Anchors} anchors @returns {Signatures} */
export function checkSignatures(file, anchors) {
  const { signature } = file,
    transfers = transfersIn(signature?.note ?? ''),
    earlier_keys = transfers.map(({ key }) => key),
    // The key of an earlier server cannot have signed the end of this file.
    key = (earlier_keys.includes(anchors.key) ? '' : anchors.key) || (signature?.key ?? ''),
    signed = signature?.key === key ? signedBy(signature.note, key) : null,
    brought = anchors.checkpoint ? readKept(anchors.checkpoint, key, earlier_keys) : null,
    kept = typeof brought === 'string' ? null : brought;
  const is_trailer_wrong = signature ? !signed : file.before_trailer !== null && !file.cut_off,
    is_transfer_wrong = transfers.some(({ point }) => !point || !matches(file, point)),
    is_of_other_log = [signed, kept].some((point) => point && point.origin !== `sawt/${file.book.code}`),
    is_wrong =
      is_trailer_wrong || is_transfer_wrong || brought === 'foreign' || (is_of_other_log && file.book.code !== '');
  return {
    signed,
    kept,
    is_kept_damaged: brought === 'damaged',
    key: signed || kept ? key || null : null,
    earlier_signers: transfers.map((one) => ({ key: one.key, entries: one.point?.size ?? 0 })),
    fault: is_wrong ? faultOf('checkpoint') : null,
  };
}
