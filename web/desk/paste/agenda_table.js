// A pasted agenda from a spreadsheet: a row for each question, a row for each option, or a column for each question.
// Pure.

import { isOptionLabel, isQuestion, isQuestionLabel, markOf } from './agenda_marks.js';
import { rowsIn } from './cells.js';

/** @typedef {import('./agenda.js').Section} Section */

/** Keeps the line breaks of a cell, which `rowsIn` would turn into spaces. */
const BREAK = '\u001f';

/** With tabs between cells, also if it was CSV, and without the quotation marks around cells. @param {string} text */
function withTabs(text) {
  const delimiter = text.includes('\t') ? '\t' : csvDelimiter(text);
  if (!delimiter) return '';
  // A spreadsheet's clipboard quotes only the cells that need it, so other quotation marks belong to the text.
  const is_file = delimiter !== '\t' || /"\t"/u.test(text);
  return text.replace(
    new RegExp(`(?:"((?:[^"]|"")*)"|([^${delimiter}\\r\\n]*))(${delimiter}|\\r\\n?|\\n|$)`, 'gu'),
    (all, quoted, plain, end) => {
      const is_text = quoted !== undefined && !is_file && !/["\t\r\n]/u.test(quoted);
      const cell = is_text
        ? `"${quoted}"`
        : (plain ??
          quoted
            .trim()
            .replace(/""/gu, '"')
            .replace(/\t/gu, ' ')
            .replace(/\s*[\r\n]\s*/gu, BREAK));
      return all && cell + (end === delimiter ? '\t' : end);
    },
  );
}

/** A comma or semicolon that follows question marks, or a column heading. @param {string} text */
function csvDelimiter(text) {
  const lines = text.split(/[\r\n]+/u);
  return [';', ','].find((sign) =>
    lines.some((line) => {
      const cells = line.split(sign).map((cell) => cell.replace(/"/gu, '').trim());
      return isHeader(cells) || (cells.length > 2 && /[?؟]$/u.test(cells[0]));
    }),
  );
}

/** @param {string[]} cells */
const isHeader = (cells) => cells.some(isQuestionLabel) && cells.some(isOptionLabel);
const isFilled = (/** @type {string} */ cell) => cell !== '';
/** Word puts a tab after a list's number or bullet. @param {string} cell */
const isMark = (cell) => cell !== '' && markOf(`${cell}\tx`).rest === 'x';

/** @param {string[]} row @returns {string[]} */
function withoutMark(row) {
  const at = row.findIndex(isFilled);
  return isMark(row[at]) && row.slice(at + 1).some(isFilled)
    ? row.map((cell, index) => (index === at ? '' : cell))
    : row;
}

/** The one in which most rows have a question mark, or else the first. @param {string[][]} rows */
function questionColumn(rows) {
  const first = Math.min(...rows.map((row) => row.findIndex(isFilled))),
    asking = rows[0].findIndex((_, at) => 2 * rows.filter((row) => isQuestion(row[at] ?? '')).length > rows.length);
  return asking < 0 ? first : asking;
}

/** @param {string} text @returns {{sections: Section[], skipped: string[]} | null} null if it is not a table */
export function sectionsOfTable(text) {
  const all = rowsIn(withTabs(text)),
    header_at = all.findIndex(isHeader),
    header = all[header_at];
  const rows = all.slice(header_at + 1).map((row) => (header ? row : withoutMark(row))),
    wide = rows.filter((row) => row.filter(isFilled).length > 1);
  // A stray tab in a list does not make it a table, nor does a time before each heading.
  if (!header && (wide.length === 0 || !wide.some((row) => row.filter(isFilled).length > 2 || row.some(isQuestion))))
    return null;
  const skipped = all.slice(0, header_at + 1).map((row) => row.filter(isFilled).join(' · '));
  const first = header ? header.findIndex(isQuestionLabel) : questionColumn(wide);
  if (!header && wide[0].filter(isFilled).every(isQuestion)) return byColumns(rows, wide[0]);

  const is_last =
    !header &&
    wide.every((row) => !row.slice(first + 1).some(isFilled)) &&
    wide.some((row) => row.filter(isFilled).length > 2);
  /** @type {Section[]} */
  const sections = [];
  for (const row of rows) {
    const isOption = (/** @type {number} */ at) =>
      header?.[at] ? isOptionLabel(header[at]) : at > first || (is_last && at < first);
    const cell = row[first] ?? '',
      title = (markOf(cell).rest || cell).split(BREAK).join(' '),
      lines = row.filter((one, at) => one !== '' && isOption(at)).map((one) => one.split(BREAK).join('\n')),
      last = sections[sections.length - 1];
    const others = row.filter((one, at) => at !== first && one !== '' && !isOption(at) && !isMark(one));
    skipped.push(...others, ...(title === '' && !last ? lines : []));
    if (title === '' || (title === last?.title && lines.length === 1)) last?.lines.push(...lines);
    else sections.push({ title, lines, is_row: true });
  }
  return { sections, skipped: skipped.map((one) => one.split(BREAK).join(' ')) };
}

/** @param {string[][]} rows @param {string[]} titles the row that has the questions */
function byColumns(rows, titles) {
  const top = rows.indexOf(titles),
    column = (/** @type {number} */ at) => rows.slice(top).map((row) => (row[at] ?? '').split(BREAK).join(' '));
  const sections = titles
    .map((_, at) => column(at))
    .filter(([title]) => title !== '')
    .map(([title, ...lines]) => ({ title: markOf(title).rest || title, lines: lines.filter(isFilled) }));
  return { sections, skipped: rows.slice(0, top).flat().filter(isFilled) };
}
