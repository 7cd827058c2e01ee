// What a phone tells the server alone. The hall's Wi-Fi has its password on the wall, so everybody there can read what passes, and
// whoever has a voter's token can vote in that name.

/** @typedef {{number: string, modulus: string}} Seal of the server: a number that is good once, and its public key */

/** @param {Uint8Array} bytes */
export const hexOf = (bytes) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');

/** @param {Uint8Array} bytes */
const numberOf = (bytes) => BigInt(`0x0${hexOf(bytes)}`);

/**
 * RSA over the number, the text, and random bytes up to the length of the key. It holds for one body of a request alone: it says what is
 * left of that when it is divided by the last of the random bytes.
 * @param {Seal} by @param {string} text
 */
export function sealed({ number, modulus }, text, body = '') {
  const bytes = crypto.getRandomValues(new Uint8Array(255)),
    n = BigInt(`0x${modulus}`),
    rest = numberOf(new TextEncoder().encode(body)) % numberOf(bytes.slice(-24));
  bytes.set(new TextEncoder().encode(`${number} ${text} ${rest}\n`));
  const whole = numberOf(bytes);
  let power = whole;
  for (let i = 16; i--;) power = (power * power) % n; // with the product below, to the power of 65537
  return ((power * whole) % n).toString(16);
}
