// Chooses between columns, bars and a donut for a result that adds up. Pure.

import { SERIES_COUNT } from '../../shared/palette.js';
import { lengthOf, majorityOf, tieOf } from './options.js';
import { LABEL_SIZE_MIN } from './row_layout.js';
import { WEIGHT, longestWord, wrap } from './text_layout.js';

/** @typedef {{size: number, pitch: number, lines: string[][]}} ColumnLabels `lines`: of each option, in the ballot's order */

const SIZES = [48, 44, 40, 36, LABEL_SIZE_MIN];
const AUTOMATIC_COLUMNS_MAX = 5;
const PITCH_MAX = 520;
const THRESHOLD_MARGIN = 190; // at each side, for the name of the majority line

/**
 * @param {string[]} labels @param {number} width @param {number} lines_max @param {import('./text_layout.js').Measure} measure
 * @returns {ColumnLabels | null} null if they do not fit under columns
 */
function fitUnderColumns(labels, width, lines_max, measure) {
  const pitch = Math.min(PITCH_MAX, width / labels.length),
    room = pitch - 28;
  for (const size of SIZES) {
    const widthOf = (/** @type {string} */ text) => measure(text, size, WEIGHT.bold);
    if (labels.some((label) => longestWord(label, widthOf) > room)) continue;
    const lines = labels.map((label) => wrap(label, room, widthOf));
    if (lines.every(({ length }) => length <= (size === LABEL_SIZE_MIN ? lines_max : 2))) return { size, pitch, lines };
  }
  return null;
}

/**
 * The item's own choice where it can show this result, and otherwise bars. Without a choice, a few short options get columns.
 * @param {import('./chart.jsx').ChartProps} chart @param {import('./text_layout.js').Measure} measure
 * @returns {{type: 'bars' | 'donut'} | {type: 'columns', labels: ColumnLabels}}
 */
export function chartTypeOf({ told, before, box, numbered }, measure) {
  const { item, options, order } = told,
    bars = /** @type {const} */ ({ type: 'bars' });
  if (item.chart === 'bars' || options.length === 0 || numbered || order.some((id) => lengthOf(told, id) < 0))
    return bars;
  if (item.chart === 'donut')
    return item.form?.ballot === 'choice' && options.length <= SERIES_COUNT ? { type: 'donut' } : bars;
  const needs_bars =
    before !== null ||
    !!item.previous ||
    !item.form?.shares ||
    order.some((id) => tieOf(told, id)?.startsWith('tie_by'));
  if (item.chart === undefined && (needs_bars || options.length > AUTOMATIC_COLUMNS_MAX)) return bars;
  const texts = options.map(({ id }) => told.label(id).text),
    has_threshold = majorityOf(told) !== null || !!item.params?.majority,
    labels = fitUnderColumns(
      texts,
      box.width - (has_threshold ? 2 * THRESHOLD_MARGIN : 0),
      item.chart ? 4 : 2,
      measure,
    );
  return labels ? { type: 'columns', labels } : bars;
}
