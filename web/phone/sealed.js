// What a phone tells the server alone. The hall's Wi-Fi has its password on the wall, so everybody there can read what passes, and
// whoever has a voter's token can vote in that name.

import { answerTo, veiled } from '../shared/shown_key.js';

/** @typedef {{number: string, modulus: string}} Seal of the server: a number that is good once, and its public key */

/** @param {Uint8Array} bytes */
export const hexOf = (bytes) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');

/**
 * RSA-KEM (ISO/IEC 18033-2): RSA carries a random number below the modulus, under which the text is veiled and then authenticated,
 * together with the request that it is for.
 * @param {Seal} by @param {string} text @param {string} [request] its path, a line feed, its body
 */
export function sealed({ number, modulus }, text, request = '') {
  const n = BigInt(`0x${modulus}`),
    random = BigInt(`0x${hexOf(crypto.getRandomValues(new Uint8Array(256 + 16)))}`) % n, // 16 bytes more, so that all are as likely
    secret = random.toString(16).padStart(512, '0');
  let power = random;
  for (let i = 16; i--;) power = (power * power) % n; // with the product below, to the power of 65537
  const letter = `${number}~${((power * random) % n).toString(16)}~${veiled(secret, 'veil', text)}`;
  return `${answerTo(secret, 'seal', letter, request)}~${letter}`;
}
