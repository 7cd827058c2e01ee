// The pages' reader for text that people save or paste.

/** The soft hyphen, zero-width characters, and direction marks, embeddings and isolates. */
const INVISIBLE = /[\u00ad\u061c\u200b-\u200f\u202a-\u202e\u2060\u2066-\u2069\ufeff]/g;

/**
 * A pasted key, code or address, without surrounding spaces and without direction marks or zero-width characters.
 * @param {string} text
 * @returns {string}
 */
export const cleanPasted = (text) => text.replace(INVISIBLE, '').trim();

/**
 * Reads UTF-8, or UTF-16 with a byte-order mark.
 * @param {Blob} file
 * @returns {Promise<string>} without that mark, and with "\n" line ends. Bytes of another encoding become U+FFFD
 */
export const readTextFile = (file) =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).replace(/\r\n?/g, '\n'));
    reader.onerror = () => reject(reader.error);
    reader.readAsText(file, 'utf-8');
  });

/** @param {string} text from `readTextFile` @returns {number} the first line that did not decode, or 0 */
export const undecodedLine = (text) => text.split('\n').findIndex((line) => line.includes('\ufffd')) + 1;
