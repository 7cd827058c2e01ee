// What the phone puts into sealed boxes: a secret ballot, and after the close the request for its proof.

import { fromBase64, toBase64 } from '../../shared/bytes.js';
import { newKeyPair, openBox, sealBox } from './sealed_box.js';

/** @typedef {import('../../shared/wire.js').BallotKey} BallotKey */
/** @typedef {import('../outbox.js').Pending} Pending */

const SPACE = 0x20;

/** @param {object} content */
const jsonBytes = (content) => new TextEncoder().encode(JSON.stringify(content));

/** @param {unknown} text */
const decoded = (text) => fromBase64(text) ?? new Uint8Array();

/**
 * @param {Pick<Pending, 'ballot'|'secret'>} pending @param {string} voter the `you.voter` of the welcome @param {BallotKey} round
 * @returns {string|null} the `encrypted` field of a cast; null if the ballot is longer than the round allows
 */
export function encryptBallot({ ballot, secret }, voter, { key, bytes }) {
  const content = jsonBytes({ voter, secret, ballot }),
    padded = new Uint8Array(bytes).fill(SPACE);
  if (content.length > bytes) return null;
  padded.set(content);
  return toBase64(sealBox(padded, decoded(key)));
}

/**
 * Fetches the proof of a decrypted ballot. Its code is as secret as the choice, because anyone can look up a code.
 * @param {(what: string) => Promise<any>} ask as in proof.js
 * @param {{item: string, round: number, code: string, entry: number}} ballot `entry` is that of its receipt
 * @returns {Promise<any>} null if the log has no such ballot
 */
export async function fetchProof(ask, { item, round, code, entry }) {
  const receipt_proof = await ask(`proof?entry=${entry}`);
  if (!receipt_proof) return null;
  const own = newKeyPair(),
    request = sealBox(jsonBytes({ code, key: toBase64(own.public_key) }), decoded(receipt_proof.lookup_key)),
    reply = await ask(`proof?item=${item}&round=${round}&encrypted=${encodeURIComponent(toBase64(request))}`);
  return reply && JSON.parse(new TextDecoder().decode(openBox(decoded(reply.encrypted), own)));
}
