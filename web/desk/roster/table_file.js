// Reads a participant list as people save it (XLSX, CSV in Unicode, or pasted cells) into rows of text.

import Papa from 'papaparse';
import readXlsx from 'read-excel-file/universal';

import { readTextFile, undecodedLine } from '../../shared/text_input.js';
import { storedArchive, xmlParts } from '../files/office_archive.js';
import { trimmed } from '../paste/cells.js';
import { shownSheet } from './shown_sheet.js';
import { worksheetLayouts } from './workbook_layout.js';

/**
 * @typedef {object} Sheet
 * @property {string} name
 * @property {string[][]} rows empty ones are kept, so that row numbers match the file
 * @property {boolean} [hidden]
 * @property {Map<number, import('./shown_sheet.js').RowMarks>} [marks] by row, from 0
 */
/** @typedef {{delimiter?: string, keeps_lines?: boolean}} TextChoices */
/** @typedef {{sheets: Sheet[]} & TextChoices} Table `delimiter` is set only for text */
/** @typedef {{problem: 'too_big' | 'too_many_cells' | 'too_long' | 'too_slow' | 'failed' | 'not_xlsx' | 'damaged' | 'not_a_table' | 'encoding' | 'empty' | 'quotes', row?: number, cell?: string}} Unreadable */

export const FILE_BYTES_MAX = 5_000_000;
/** Rows times columns, of all sheets together: the library fills in every cell up to the last. */
const CELLS_MAX = 1_000_000;
export const DELIMITERS = ['\t', ';', ',', '|', '\u061b', '\u060c'];
/** A comma in a title or a name has a space after it. */
const TABLE_ROW = new RegExp(`^.*[${DELIMITERS.join('')}](?! )`, 'mu');
// Text in which Papa Parse finds no delimiter is one column, and keeps the commas in its names.
Papa.DefaultDelimiter = '\t';

/** A time of day has no date. A number that is too large for its date format is shown as in a spreadsheet. @param {Date} date */
function dateText(date) {
  if (date.getUTCFullYear() < 1900) return new Date(date.getTime() + 30_000).toISOString().slice(11, 16);
  return date.getUTCFullYear() <= 9999 ? date.toISOString().slice(0, 10) : '####';
}

/** @param {unknown} value @param {boolean} [keeps_lines] */
function cellText(value, keeps_lines) {
  const text = value instanceof Date ? dateText(value) : String(value ?? '');
  const lines = (keeps_lines ? text.split(/\r\n?|\n/u) : [text]).map((line) =>
    trimmed(line.replace(/[\s\p{Cc}]+/gu, ' ').replace(/[\u202a-\u202e\u2066-\u2069]/gu, '')),
  );
  return lines.join('\n').trim().normalize('NFC');
}

/** @param {string[]} row */
export const isFilled = (row) => row.some((cell) => cell !== '');

/** @param {Uint8Array} bytes @param {number[]} signature */
const startsWith = (bytes, signature) => signature.every((byte, at) => bytes[at] === byte);

/** @param {Uint8Array} bytes @param {TextChoices} choices @returns {Promise<Table | Unreadable>} */
async function readWorkbook(bytes, { keeps_lines }) {
  try {
    const parts = xmlParts(bytes);
    if (!parts) return { problem: 'too_big' };
    if (!parts['xl/workbook.xml']) return { problem: 'not_xlsx' };
    const stored = storedArchive(parts);
    const layouts = worksheetLayouts(parts),
      options = { parseNumber: String, sheets: layouts.map(({ number }) => number) };
    if (layouts.reduce((sum, { cells }) => sum + cells, 0) > CELLS_MAX)
      return { problem: 'too_many_cells', cell: [...layouts].sort((a, b) => b.cells - a.cells)[0].last_cell };
    const sheets = (await readXlsx(stored, options))
      .map(({ sheet, data }, at) => {
        const values = data.map((row) => row.map((cell) => cellText(cell, keeps_lines)));
        return { name: sheet, hidden: layouts[at].hidden, ...shownSheet(values, layouts[at]) };
      })
      .filter(({ rows }) => rows.some(isFilled));
    return sheets.length > 0 ? { sheets } : { problem: 'empty' };
  } catch {
    return { problem: 'damaged' };
  }
}

/** @param {string} text @param {string} delimiter @param {boolean} [keeps_lines] */
function parse(text, delimiter, keeps_lines) {
  // Some programs write a space after each delimiter, which would make a quoted cell plain text.
  const tidy = text.replace(/"(?:[^"]|"")*"|([,;]) +(?=")/gu, (found, sign) => (sign === delimiter ? sign : found));
  const { data, errors } = Papa.parse(tidy, { delimiter, newline: '\n' });
  return { rows: data.map((row) => row.map((cell) => cellText(cell, keeps_lines))), errors };
}

/** Titles above the table would make Papa Parse find no delimiter, so it gets the text below them. @param {string} text */
function guessDelimiter(text) {
  const table = text.slice(Math.max(0, text.search(TABLE_ROW)));
  return Papa.parse(table, { delimitersToGuess: DELIMITERS, newline: '\n', skipEmptyLines: 'greedy', preview: 1 }).meta
    .delimiter;
}

/** @param {string} whole @param {TextChoices} [choices] @returns {Table | Unreadable} */
export function readText(whole, choices = {}) {
  const [, declared, text] = /^(?:"?sep=([^\n])"?[^\n]*)?([^]*)$/iu.exec(whole.replace(/\r\n?/g, '\n')) ?? [];
  const delimiter = choices.delimiter ?? declared ?? guessDelimiter(text),
    { rows, errors } = parse(text, delimiter, choices.keeps_lines);
  // A stray quotation mark would swallow the rows that follow it.
  if (errors.length > 0) return { problem: 'quotes', row: (errors[0].row ?? 0) + 1 };
  return rows.some(isFilled) ? { sheets: [{ name: '', rows }], delimiter } : { problem: 'empty' };
}

/** @param {Uint8Array<ArrayBuffer>} bytes @returns {Promise<{text: string} | Unreadable>} */
export async function decodeText(bytes) {
  if (startsWith(bytes, [0xd0, 0xcf, 0x11, 0xe0])) return { problem: 'not_xlsx' }; // .xls, or a workbook with a password
  if (startsWith(bytes, [0x25, 0x50, 0x44, 0x46])) return { problem: 'not_a_table' }; // a PDF can be all text
  const text = await readTextFile(new Blob([bytes])),
    row = undecodedLine(text);
  if (text.includes('\0')) return { problem: 'not_a_table' };
  return row > 0 ? { problem: 'encoding', row } : { text };
}

/** @param {Uint8Array<ArrayBuffer>} bytes @param {TextChoices} [choices] @returns {Promise<Table | Unreadable>} */
export async function readTableFile(bytes, choices = {}) {
  if (bytes.length > FILE_BYTES_MAX) return { problem: 'too_big' };
  if (startsWith(bytes, [0x50, 0x4b, 0x03, 0x04])) return readWorkbook(bytes, choices);
  const decoded = await decodeText(bytes);
  return 'problem' in decoded ? decoded : readText(decoded.text, choices);
}
