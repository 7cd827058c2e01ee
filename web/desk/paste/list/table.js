// Turns the rows of a pasted text into lines. Of a table, one column gives the options, and its headings and totals are left out. Pure.

import { westernDigits } from '../../../shared/numbers.js';
import { withoutEmphasis } from './formatting.js';
import { most } from './line.js';
import { isLoneMark } from './marks.js';
import { formOf, isColumnHeading, isOptionHeading, isTotal } from './vocabulary.js';

/** @typedef {import('../cells.js').Row} Row */
/** @typedef {import('./line.js').Line} Line */
/** @typedef {{index: number, heading: string, cells: string[], kind: 'numbering' | 'figures' | 'text'}} Column `cells` are those that are filled */

/** Columns without a heading belong together, like a first and a family name, if no cell is longer than this. */
const NAME_PART_LENGTH_MAX = 20;

/** @param {string[]} cells */
const filled = (cells) => cells.filter((cell) => cell !== '');

/** An amount, a date or a code. @param {string} cell */
const isFigure = (cell) =>
  /^\P{L}*\p{L}{0,3}\P{L}*\p{Nd}\P{L}*(?:\p{L}{1,9}\P{L}*){0,2}$/u.test(cell) && cell.length < 30;

/** The rule under the headings of a Markdown table. @param {Row} row */
const isRule = ({ cells }) => cells.every((cell) => /^:?-+:?$/u.test(cell));

/** Splits the rows of a Markdown table, and of comma-separated text that has known headings. @param {Row[]} rows @returns {Row[]} */
function withCells(rows) {
  const texts = rows.map(({ cells }) => cells.join(' ').trim());
  const has_bars =
    texts.some((text) => /^[|:\s-]+$/u.test(text) && /-\s?:?\s?\|/u.test(text)) ||
    most(texts, (text) => /^\|.*\|$/u.test(text));
  const sign = has_bars
    ? '|'
    : [...',;|'].find((one) =>
        texts.slice(0, 4).some((text) => isHeadingRow(split(text, one)) && !text.includes(`${one} `)),
      );
  if (!sign) return rows;
  return rows.map((row, at) => ({ ...row, cells: split(texts[at].replace(/^\||\|$/gu, ''), sign) }));
}

/** A sign between quotation marks belongs to its cell. @param {string} text @param {string} sign */
const split = (text, sign) =>
  text.split(new RegExp(`[${sign}](?=(?:[^"]*"[^"]*")*[^"]*$)`, 'u')).map((cell) =>
    cell
      .trim()
      .replace(/^"(.*)"$/u, '$1')
      .replace(/""/gu, '"'),
  );

/** @param {string[]} cells */
const isHeadingRow = (cells) =>
  filled(cells).length > 1 && filled(cells).filter(isColumnHeading).length * 2 >= filled(cells).length;

/** A word processor puts a tab after each bullet, which makes no table. @param {Row} row */
function isWide({ cells }) {
  const [first = '', ...others] = filled(cells);
  return others.length > (isLoneMark(first) ? 1 : 0);
}

/** @param {Row} row @param {number} at @param {Partial<Line>} [more] @returns {Line} */
const lineOf = ({ cells, indent, follows_blank }, at, more) => ({
  text: filled(cells).join('\t'),
  at,
  indent,
  follows_blank,
  ...more,
});

/** @param {string[]} cells */
function kindOf(cells) {
  const values = cells.map((cell) => Number(westernDigits(cell)));
  const counts = values.every((value, at) => value === values[0] + at) && values[0] <= 2,
    has_marks =
      most(cells, isLoneMark) && values.some(Number.isNaN) && !cells.some((cell) => /^\d+\.\d\d$/u.test(cell));
  const are_codes = cells.every((cell) => /^\p{Lu}{1,3}[-.]?\d{1,2}(?:\.\d{1,2})*$/u.test(cell));
  if (counts || has_marks || are_codes) return 'numbering';
  return most(cells, isFigure) ? 'figures' : 'text';
}

/** @param {Row[]} body @param {Row | undefined} head @returns {Column[]} */
function columnsOf(body, head) {
  return Array.from({ length: Math.max(0, ...body.map(({ cells }) => cells.length)) }, (_, index) => {
    const cells = filled(body.map((row) => row.cells[index] ?? ''));
    return /** @type {Column} */ ({ index, heading: head?.cells[index] ?? '', cells, kind: kindOf(cells) });
  }).filter(({ cells }) => cells.length > 0);
}

/** The options are in a column of text that is filled and hardly repeats itself. @param {Column[]} columns @param {number} height */
function optionColumns(columns, height) {
  const texts = columns.filter(({ kind }) => kind === 'text'),
    variety = (/** @type {Column} */ { cells }) => new Set(cells.map(formOf)).size;
  const are_parts = texts.every(
    ({ heading, cells }) => !heading && cells.every(({ length }) => length <= NAME_PART_LENGTH_MAX),
  );
  if (texts.length === 0) return columns.filter(({ kind }) => kind !== 'numbering').slice(0, 1);
  if (are_parts) return texts;
  const widest = Math.max(...texts.map(variety)),
    named = texts.find(
      (column) => isOptionHeading(column.heading) && variety(column) >= Math.min(widest, height * 0.75),
    );
  return [named ?? texts.find((column) => variety(column) >= widest * 0.9) ?? texts[0]];
}

/** @param {Row[]} rows from the first that has several cells @returns {Row | undefined} */
function headOf([first, ...others]) {
  const body = others.filter(isWide),
    is_above_figures = columnsOf(body, first).some(
      ({ kind, heading }) => kind !== 'text' && heading !== '' && !isFigure(heading) && !isLoneMark(heading),
    );
  return (others[0] && isRule(others[0])) ||
    isHeadingRow(first.cells) ||
    (body.length > 1 && is_above_figures && !first.cells.some((cell) => /^\P{L}+$/u.test(cell) && isFigure(cell)))
    ? first
    : undefined;
}

/** @param {Row[]} rows @param {string[]} included @returns {Line[]} */
function tableLines(rows, included) {
  const start = rows.findIndex(({ cells }) => filled(cells).length > 1 && !filled(cells)[0].endsWith(':')),
    head = headOf(rows.slice(Math.max(0, start))),
    isSum = (/** @type {Row} */ { cells }) => isTotal(filled(cells)[0]),
    isHead = (/** @type {Row} */ { cells }) => String(cells) === String(head?.cells);
  const body = rows.filter((row, at) => at >= start && isWide(row) && !isHead(row) && !isRule(row) && !isSum(row)),
    columns = columnsOf(body, head),
    names = optionColumns(columns, body.length),
    others = columns.filter((column) => !names.includes(column) && column.kind !== 'numbering');
  const nameOf = (/** @type {Column} */ { heading, cells }) => heading || `${cells.slice(0, 2).join(', ')}…`;
  /** @param {Row} row @param {Column[]} wanted */
  const cellsIn = ({ cells }, wanted) => filled(wanted.map(({ index }) => cells[index] ?? ''));
  const lines = rows.flatMap((row, at) => {
    const text = cellsIn(row, names).join(' ');
    if (isRule(row)) return [];
    if (isSum(row)) return lineOf(row, at, { left: 'total' });
    if (at < start || isHead(row) || text === '') return lineOf(row, at, { left: 'heading' });
    const figures = cellsIn(
        row,
        others.filter(({ kind }) => kind === 'figures'),
      ),
      details = cellsIn(
        row,
        others.filter((column) => included.includes(nameOf(column))),
      );
    return lineOf(row, at, { text, indent: 0, is_apart: true, figures, details });
  });
  const unused = others.map((column) =>
    lineOf(rows[0], rows.length, {
      text: nameOf(column),
      left: 'column',
      figures: column.kind === 'figures' ? column.cells : undefined,
    }),
  );
  return [...lines, ...unused];
}

/** @param {string} cell */
const isWord = (cell) => /\p{L}.|\p{Extended_Pictographic}/u.test(cell) && !isLoneMark(cell);

/**
 * @param {Row[]} pasted
 * @param {{costs?: boolean, included: string[]}} reading `included` may name columns, whose cells become the options' details
 * @returns {Line[]}
 */
export function linesOf(pasted, { costs, included }) {
  const rows = withCells(pasted).filter(({ cells }) => filled(cells).length > 0),
    wide = rows.filter(isWide);
  // A row that was copied alone is a list that lies on its side.
  if (
    !costs &&
    wide.length === 1 &&
    wide[0] === rows[0] &&
    filled(wide[0].cells).every(isWord) &&
    !rows.some(({ cells }) => isLoneMark(filled(cells)[0]))
  )
    return rows
      .flatMap((row) => filled(row.cells).map((cell) => ({ ...row, cells: [cell] })))
      .map((row, at) => lineOf(row, at, { indent: 0 }));
  if (wide.length < 2 || wide.length * 3 < rows.length) return rows.map((row, at) => lineOf(row, at));
  return tableLines(
    rows.map((row) => ({ ...row, cells: row.cells.map(withoutEmphasis) })),
    included,
  );
}
