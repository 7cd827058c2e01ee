// The pages' reader for text that people save or paste. It follows the rules of include/sawt/text_input.hpp, and both
// are tested against tests/vectors/text_input.json.

/** The soft hyphen, zero-width characters, and direction marks, embeddings and isolates. */
const INVISIBLE = /[\u00ad\u061c\u200b-\u200f\u202a-\u202e\u2060\u2066-\u2069\ufeff]/g;

/**
 * A pasted key, code or address, without surrounding spaces and without direction marks or zero-width characters.
 * @param {string} text
 * @returns {string}
 */
export const cleanPasted = (text) => text.replace(INVISIBLE, '').trim();

/**
 * UTF-16 without a byte-order mark is recognised if it begins with an ASCII character.
 * @param {Uint8Array} bytes the start of a file
 * @returns {'utf-8' | 'utf-16le' | 'utf-16be'}
 */
export function detectEncoding([first, second]) {
  const isAscii = (/** @type {number} */ byte) => byte > 0 && byte < 0x80;
  if ((first === 0xff && second === 0xfe) || (isAscii(first) && second === 0)) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && isAscii(second))) return 'utf-16be';
  return 'utf-8';
}

/**
 * @param {Uint8Array} bytes
 * @param {string} encoding
 * @param {boolean} stream whether the bytes may end inside a character
 * @returns {string | null} null if the bytes are invalid
 */
function decodeStrictly(bytes, encoding, stream) {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes, { stream });
  } catch {
    return null;
  }
}

/**
 * The text before the first invalid byte. The decoder does not say where that is, so this searches by halving.
 * @param {Uint8Array} bytes
 * @param {string} encoding
 * @returns {string}
 */
function validStart(bytes, encoding) {
  let [valid, invalid] = [0, bytes.length + 1];
  while (invalid - valid > 1) {
    const middle = Math.floor((valid + invalid) / 2);
    if (decodeStrictly(bytes.subarray(0, middle), encoding, true) === null) invalid = middle;
    else valid = middle;
  }
  return decodeStrictly(bytes.subarray(0, valid), encoding, true) ?? '';
}

/**
 * Reads UTF-8 or UTF-16 and returns text without a byte-order mark and with "\n" line ends.
 * @param {Uint8Array} bytes
 * @returns {{ text: string } | { problem: 'encoding', line: number, column: number }} columns count characters
 */
export function decodeText(bytes) {
  const encoding = detectEncoding(bytes);
  const whole = decodeStrictly(bytes, encoding, false);
  const text = (whole ?? validStart(bytes, encoding)).replace(/\r\n?/g, '\n');
  if (whole !== null && !text.includes('\0')) return { text };
  const lines = text.split('\0', 1)[0].split('\n');
  return { problem: 'encoding', line: lines.length, column: [...lines[lines.length - 1]].length + 1 };
}
