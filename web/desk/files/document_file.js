// Reads a chosen document or the clipboard as the text that the agenda's reader takes.

import { loaded, problemText } from './file_problem.js';
import { outlineText, tableLines } from './outline.js';

/** Pictures make a Word file large, and are not unpacked. */
const WORD_BYTES_MAX = 25_000_000;
const TEXT_BYTES_MAX = 5_000_000;

/** @param {import('../roster/table_file.js').Sheet[]} all */
function outlineOfSheets(all) {
  const sheets = all.filter(({ hidden }) => !hidden);
  return outlineText(
    sheets.flatMap(({ name, rows, marks }) => {
      const shown = rows.filter((_, at) => !marks?.get(at)?.hidden);
      // Unused columns would look like cells to tick.
      const used = [...Array(shown.reduce((most, row) => Math.max(most, row.length), 0)).keys()].filter((at) =>
        shown.some((row) => row[at]),
      );
      const cells = shown.map((row) => used.map((at) => ({ lines: (row[at] ?? '').split('\n') })));
      return [...(sheets.length > 1 ? [`# ${name}`] : []), ...tableLines(cells)];
    }),
  );
}

/** @param {I18n} i18n @param {File} file @returns {Promise<{text: string} | import('../roster/table_file.js').Unreadable>} */
async function read(i18n, file) {
  if (file.size > WORD_BYTES_MAX) return { problem: 'too_big' };
  const bytes = new Uint8Array(await file.arrayBuffer()),
    is_archive = bytes[0] === 0x50 && bytes[1] === 0x4b;
  // The name may be wrong, so a Word file is known by its content.
  const word = is_archive && (await (await loaded(i18n, import('./word.js'))).outlineOfWord(bytes));
  if (word && !('problem' in word && word.problem === 'not_xlsx')) return word;
  if (file.size > TEXT_BYTES_MAX) return { problem: 'too_big' };
  const { readSpreadsheet, readAnyText } = await loaded(i18n, import('./spreadsheets.js'));
  if (is_archive || /\.csv$/iu.test(file.name)) {
    const table = await readSpreadsheet(file);
    return 'problem' in table ? table : { text: outlineOfSheets(table.sheets) };
  }
  const decoded = readAnyText(bytes);
  if ('problem' in decoded) return decoded;
  if (/^\s*\{\\rtf/u.test(decoded.text)) return { problem: 'not_xlsx' };
  const is_html = /\.html?$/iu.test(file.name) || /^\s*<(?:!doctype|html)/iu.test(decoded.text);
  if (!is_html && !decoded.text.includes('<table')) return decoded;
  const { outlineOfHtml } = await loaded(i18n, import('./html.js'));
  // Markdown may have tables in HTML.
  return {
    text: decoded.text.replace(is_html ? /^[^]*$/u : /<table[^]*?<\/table>/giu, (html) => outlineOfHtml(html, true)),
  };
}

/** Throws an error with a translated message. @param {I18n} i18n @param {File} file @returns {Promise<string>} */
export async function textOfDocument(i18n, file) {
  const found = await read(i18n, file);
  if ('problem' in found || found.text.trim() === '')
    throw new Error(problemText(i18n, 'problem' in found ? found : { problem: 'empty' }));
  return found.text;
}

/** @param {string} html @param {string} plain @returns {Promise<string>} the plain text if the HTML adds nothing or cannot be read */
export async function textOfClipboard(html, plain) {
  const reader = html !== '' && html.length <= TEXT_BYTES_MAX && (await import('./html.js').catch(() => null));
  return (reader && reader.outlineOfHtml(html)) || plain;
}
