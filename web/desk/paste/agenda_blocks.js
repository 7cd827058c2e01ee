// Cuts a document's text into runs of lines and tables. A table has tabs or bars between its cells, or is a CSV file. Pure.

import { sameForm } from '../../shared/same_form.js';
import { readLine, withoutMarkup } from './agenda_line.js';
import { BOX, SEQUENCES, TIME, isOptionLabel, isQuestion, isQuestionLabel, markOf } from './agenda_marks.js';
import { trimmed } from './cells.js';

/** @typedef {{lines: import('./agenda_line.js').Line[]} | {rows: string[][]}} Block cells keep their line breaks */

/** A line break within a cell, as in Markdown. */
export const CELL_BREAK = '<br>';
const RULE = /^([-–—=*~·─━═])(?:\s?\1){2,}$|^```\w*$|^\|?[\s:|]*-[-\s:|]*\|[-\s:|]*$/u;

/** @param {string[]} cells */
export const isHeader = (cells) => cells.some(isQuestionLabel) && cells.some(isOptionLabel);
export const isFilled = (/** @type {string} */ cell) => cell !== '';
/** Word puts a tab after a list's number or bullet. @param {string} cell */
export const isMark = (cell) => cell !== '' && markOf(`${cell}\tx`).rest === 'x';

/** A comma or semicolon that follows question marks, or a column heading. @param {string} text */
function csvDelimiter(text) {
  const lines = text.split(/[\r\n]+/u);
  return [';', ','].find((sign) => {
    const rows = lines.map((line) => line.split(sign).map((cell) => cell.replace(/"/gu, '').trim())),
      wide = rows.filter((cells) => cells.length > 1);
    return (
      2 * wide.length >= rows.length &&
      wide.some((cells) => isHeader(cells) || (cells.length > 2 && /[?؟]$/u.test(cells[0])))
    );
  });
}

/** With tabs between cells, also if it was CSV, and without the quotation marks around cells. @param {string} text */
function withTabs(text) {
  const delimiter = text.includes('\t') ? '\t' : csvDelimiter(text);
  if (!delimiter)
    return /^(?:\s*".*"\s*$\n?)+(?![^])/mu.exec(text)?.[0] === text
      ? text.replace(/^\s*"|"\s*$/gmu, '').replace(/""/gu, '"')
      : text;
  // A spreadsheet's clipboard quotes only the cells that need it, so other quotation marks belong to the text.
  const is_file = delimiter !== '\t' || /"\t"/u.test(text);
  return text.replace(
    new RegExp(`(?:"((?:[^"]|"")*)"|([^${delimiter}\\r\\n]*))(${delimiter}|\\r\\n?|\\n|$)`, 'gu'),
    (all, quoted, plain, end) => {
      const is_text = quoted !== undefined && !is_file && !/["\t\r\n]/u.test(quoted);
      const unquoted = () =>
        quoted
          .trim()
          .replace(/""/gu, '"')
          .replace(/\t/gu, ' ')
          .replace(/\s*[\r\n]\s*/gu, CELL_BREAK);
      return all && (is_text ? `"${quoted}"` : (plain ?? unquoted())) + (end === delimiter ? '\t' : end);
    },
  );
}

/** Whether a text is CSV is decided for the whole of it, so each part is converted first. @param {string[]} texts */
export const joinTexts = (texts) => texts.map((text) => (csvDelimiter(text) ? withTabs(text) : text)).join('\n\n');

/** @param {string} cell */
const cellText = (cell) =>
  cell
    .split(/<br\s?\/?>/iu)
    .map(withoutMarkup)
    .filter(Boolean)
    .join('\n');

/** @param {string} raw @returns {{cells: string[], weight: number}} weight 2 makes a table, 1 joins one beside it, and 0 is text */
function rowOf(raw) {
  const line = trimmed(raw);
  if (/^\|.*\|$/u.test(line))
    return { cells: [...line.slice(1).matchAll(/((?:\\\||[^|])*)\|/gu)].map(([, cell]) => cellText(cell)), weight: 2 };
  if (!raw.includes('\t')) return { cells: [], weight: 0 };
  const cells = raw.split('\t').map(cellText),
    [first = '', ...others] = cells.filter(isFilled),
    texts = isMark(first) && others.length > 0 ? others : [first, ...others];
  const is_boxed = texts.length > 1 && texts.some((cell) => cell.search(BOX) >= 0 && /\p{L}|\p{N}/u.test(cell));
  if (is_boxed || first === '') return { cells, weight: 0 };
  // A stray tab in a list does not make it a table, nor does a time before each heading.
  if (texts.length === 1)
    return { cells, weight: Number(cells[cells.length - 1] === '' || (cells[0] === '' && !isMark(first))) };
  return {
    cells,
    weight: texts.length > 2 || isHeader(texts) || (texts.some(isQuestion) && !TIME.test(first)) ? 2 : 1,
  };
}

/** A span of time on a line of its own belongs to the next line. @param {import('./agenda_line.js').Line[]} lines @param {import('./agenda_line.js').Line[]} more */
function append(lines, more) {
  for (const line of more) {
    const above = lines[lines.length - 1],
      [whole, time = ''] = TIME.exec(above?.whole ?? '') ?? [];
    const is_timed =
      whole === above?.whole && time.length > 7 && /\p{L}{2}/u.test(line.text) && !line.time && !isQuestion(line.text);
    if (above && is_timed) lines[lines.length - 1] = { ...line, style: '', time, gap: above.gap };
    else lines.push(line);
  }
}

/** "c.50" is an option if its letter continues a list. @param {string[]} raws */
function withSpacedLetters(raws) {
  const filled = [...raws.keys()].filter((at) => raws[at].trim() !== ''),
    letters = filled.map((at) => sameForm(/^\s*(\p{L})\.(?!\p{L}\.)/u.exec(raws[at])?.[1] ?? '')),
    follows = (/** @type {number} */ at) =>
      SEQUENCES.some((all) => all.indexOf(letters[at]) > 0 && all[all.indexOf(letters[at]) - 1] === letters[at - 1]),
    listed = new Set(filled.filter((_, at) => follows(at) || follows(at + 1)));
  return raws.map((raw, at) => (listed.has(at) ? raw.replace(/^\s*\p{L}\.(?=\S)/u, '$& ') : raw));
}

/** @param {string} pasted @returns {{blocks: Block[], skipped: string[]}} */
export function blocksOf(pasted) {
  const text = pasted.replace(/^\ufeff|[^\P{Cc}\s\u0085]/gu, '').replace(/\u00a0(?=\p{L})/gu, ' '),
    [front_matter = '', facts = ''] =
      /^---\r?\n((?:[\w-]+:.*\r?\n)+)---$/mu.exec(text.startsWith('---') ? text : '') ?? [];
  const raws = withSpacedLetters(withTabs(text.replace(front_matter, '')).split(/\r\n|[\n\v\f\r\u0085\u2028\u2029]/u)),
    rows = raws.map(rowOf);
  for (const step of [1, -1])
    for (let at = step > 0 ? 0 : rows.length - 1; rows[at]; at += step)
      if (rows[at].weight === 1 && rows[at - step]?.weight === 2) rows[at].weight = 2;
  /** @type {Block[]} */
  const blocks = [];
  let gap = 0;
  for (const [at, raw] of raws.entries()) {
    const last = blocks[blocks.length - 1],
      { cells, weight } = rows[at];
    if (trimmed(raw) === '' || RULE.test(trimmed(raw))) {
      gap += Number(weight < 2 && !(raw.includes('\t') && last && 'rows' in last));
    } else if (weight === 2) {
      if (!cells.some(isFilled)) continue;
      if (last && 'rows' in last && gap === 0) last.rows.push(cells);
      else blocks.push({ rows: [cells] });
      gap = 0;
    } else {
      const lines = raw.split(/<br\s?\/?>/iu).map((part, index) => readLine(part, index === 0 ? gap : 0));
      const kept = lines.filter(
        (line) => line.has_blank || line.options.length > 0 || /[^\s•‣▪●◦·*-]/u.test(line.whole),
      );
      if (kept.length === 0) continue;
      if (last && 'lines' in last) append(last.lines, kept);
      else blocks.push({ lines: kept });
      gap = 0;
    }
  }
  return { blocks, skipped: facts.split(/\r?\n/u).filter(Boolean) };
}
