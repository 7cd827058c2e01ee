// Fits the groups' heat map on as few pages as possible. Each column is as wide as its group's name needs. Pure.

import { pagesOf } from '../scale.js';
import { LABEL_SIZE_MIN, fitRows } from './row_layout.js';
import { LINE_HEIGHT, WEIGHT, longestWord, wrap } from './text_layout.js';

/** @typedef {import('./text_layout.js').Measure} Measure */
/** @typedef {{name: string, width: number}} Head `width`: of the widest figure in the column */
/**
 * @typedef {object} Page
 * @property {number} from the first row @property {number} to after the last row
 * @property {import('./row_layout.js').RowFit} fit
 * @property {number} head_size @property {number} head_height
 * @property {{at: number, x: number, width: number, lines: string[]}[]} columns
 */

const HEAD_SIZES = [32, 29, 26];
const HEAD_LINES_MAX = 3;
const TURNOUT_HEIGHT = 42;
const PADDING = 18;
const WORD_WIDTH_MAX = 260;
const COLUMN_WIDTH_MAX = 300;
const LABEL_GAP = 16;
const LABEL_SHARE_MIN = 0.2;
const ROOMY_ROWS_MAX = 10; // more rows get the smallest labels anyway

/**
 * @param {string[]} labels @param {Head[]} heads @param {number[]} shown indexes into `heads` @param {number} head_size
 * @param {import('./chart.jsx').Box} box @param {Measure} measure @returns {Page[] | null} null if too little is left for the labels
 */
function pagesFor(labels, heads, shown, head_size, box, measure) {
  const widthOf = (/** @type {number} */ at) => (/** @type {string} */ text) =>
    measure(text, head_size, at === 0 ? WEIGHT.bold : WEIGHT.regular);
  const least = shown.map(
      (at) => Math.max(heads[at].width, Math.min(WORD_WIDTH_MAX, longestWord(heads[at].name, widthOf(at)))) + PADDING,
    ),
    free = box.width - LABEL_GAP - least.reduce((sum, width) => sum + width, 0);
  if (free < LABEL_SHARE_MIN * box.width && shown.length > 2) return null;
  const linesIn = (/** @type {number[]} */ widths) =>
    shown.map((at, index) => wrap(heads[at].name, widths[index] - PADDING, widthOf(at), HEAD_LINES_MAX));
  const heightOf = (/** @type {number[]} */ widths) =>
    Math.max(...linesIn(widths).map(({ length }) => length)) * head_size * LINE_HEIGHT + TURNOUT_HEIGHT;
  const fitUnder = (/** @type {number} */ head_height, /** @type {number} */ width) =>
    fitRows(labels, { height: box.height - head_height, widths: () => [width], size_max: 40 }, measure);

  // What the labels leave goes to the narrowest columns first, so that they become equal and their names take fewer lines.
  const { label_width } = fitUnder(heightOf(least), free),
    widest = Math.max(0, ...labels.map((text) => measure(text, LABEL_SIZE_MIN, WEIGHT.bold))),
    is_crowded = labels.length > ROOMY_ROWS_MAX,
    taken = is_crowded ? Math.min(label_width, widest) : label_width,
    evened = (/** @type {number} */ width) => least.map((own) => Math.max(own, width));
  let even = COLUMN_WIDTH_MAX;
  while (even > 0 && evened(even).reduce((sum, width) => sum + width, 0) > box.width - LABEL_GAP - taken) even -= 2;
  const widths = evened(even),
    lines = linesIn(widths),
    fit = fitUnder(heightOf(widths), taken);
  let x = Math.max(taken, fit.label_width) + LABEL_GAP;
  const columns = shown.map((at, index) => ({
    at,
    x: (x += widths[index]) - widths[index],
    width: widths[index],
    lines: lines[index],
  }));
  let to = 0;
  return pagesOf(labels, fit.per_page).map(({ length }) => ({
    from: to,
    to: (to += length),
    fit,
    head_size,
    head_height: heightOf(widths),
    columns,
  }));
}

/**
 * Every page has the first column, which is the whole room's.
 * @param {string[]} labels @param {Head[]} heads @param {import('./chart.jsx').Box} box @param {Measure} measure @returns {Page[]}
 */
export function layoutHeatMap(labels, heads, box, measure) {
  const groups = heads.map((_, at) => at).slice(1),
    columns_per_page = new Set([1, 2, 3, 4, 6, Infinity].map((parts) => Math.max(1, Math.ceil(groups.length / parts))));
  return [...columns_per_page]
    .flatMap((across) =>
      HEAD_SIZES.map((size) =>
        pagesOf(groups, across).map((some) => pagesFor(labels, heads, [0, ...some], size, box, measure)),
      ),
    )
    .filter((parts) => !parts.includes(null))
    .map((parts) => /** @type {Page[][]} */ (parts).flat())
    .reduce((best, layout) => (layout.length < best.length ? layout : best));
}
