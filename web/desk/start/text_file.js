// Reads a text file that a user chose. `File.text()` would silently replace every character that is not UTF-8.

/** @param {Blob} file @returns {Promise<string | null>} null unless it is UTF-8, or UTF-16 with a byte-order mark */
export async function readTextFile(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const mark = (bytes[0] << 8) | bytes[1];
  const encoding = mark === 0xfffe ? 'utf-16le' : mark === 0xfeff ? 'utf-16be' : 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}
