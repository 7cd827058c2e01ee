// The short codes of receipts and listed ballots, computed without the server's or the pages' code.

import { createHash } from 'node:crypto';

const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'; // Crockford's

/** @param {Buffer} hash */
export function shortCode(hash) {
  const bits = BigInt(`0x${hash.subarray(0, 5).toString('hex')}`);
  const word = Array.from({ length: 8 }, (_, i) => ALPHABET[Number((bits >> BigInt(35 - 5 * i)) & 31n)]).join('');
  return `${word.slice(0, 4)}-${word.slice(4)}`;
}

/** The `code` under which a sealed ballot is listed at the close. @param {string} id of the `cast` message */
export const ballotCode = (id) => shortCode(createHash('sha256').update(id).digest());
