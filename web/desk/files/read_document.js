// Reads a document of any supported format as an outline, or as sheets if it is a spreadsheet.

import { decodeText, FILE_BYTES_MAX, readTableFile } from '../roster/table_file.js';
import { outlineOfHtml } from './html.js';
import { outlineOfWord } from './word.js';

/** @typedef {import('../roster/table_file.js').Table} Table */
/** @typedef {import('../roster/table_file.js').Unreadable} Unreadable */

/** Pictures make a Word file large, and are not unpacked. */
const WORD_BYTES_MAX = 25_000_000;

/** @param {File} file @param {import('../roster/table_file.js').TextChoices} choices @returns {Promise<Table | Unreadable>} */
export const readTable = async (file, choices) =>
  file.size > FILE_BYTES_MAX
    ? { problem: 'too_big' }
    : readTableFile(new Uint8Array(await file.arrayBuffer()), choices);

/** @param {File} file @returns {Promise<{text: string} | Table | Unreadable>} */
export async function readDocument(file) {
  if (file.size > WORD_BYTES_MAX) return { problem: 'too_big' };
  const bytes = new Uint8Array(await file.arrayBuffer()),
    is_archive = bytes[0] === 0x50 && bytes[1] === 0x4b;
  // The name may be wrong, so a Word file is known by its content.
  const word = is_archive && (await outlineOfWord(bytes));
  if (word && !('problem' in word && word.problem === 'not_xlsx')) return word;
  if (file.size > FILE_BYTES_MAX) return { problem: 'too_big' };
  if (is_archive || /\.csv$/iu.test(file.name)) return readTableFile(bytes, { keeps_lines: true });
  const decoded = await decodeText(bytes);
  if ('problem' in decoded) return decoded;
  if (/^\s*\{\\rtf/u.test(decoded.text)) return { problem: 'not_xlsx' };
  const is_html = /\.html?$/iu.test(file.name) || /^\s*<(?:!doctype|html)/iu.test(decoded.text),
    // Markdown may have tables in HTML.
    text = decoded.text.replace(is_html ? /^[^]*$/u : /<table[^]*?<\/table>/giu, (html) => outlineOfHtml(html, true));
  return text.trim() === '' ? { problem: 'empty' } : { text };
}
