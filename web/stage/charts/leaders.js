// Keeps the adopted or leading options in view on every page of a long list. Pure.

import { pageStarts } from '../fit.js';
import { heightOf, linesWithin } from './row_layout.js';

/** @typedef {import('./rows.jsx').Row} Row */
/** @typedef {{height: number, size: number, lineCount: (row: Row) => number}} Space `lineCount`: of a row's whole label */

export const CAPTION_HEIGHT = 40;
const LIVE_LEADERS_MAX = 3;
/** A larger tie would leave little room for the other options. */
const ADOPTED_AND_TIED_MAX = 7;

/** @param {number[]} values */
const sum = (values) => values.reduce((total, value) => total + value, 0);

/**
 * The options that every page shows. Equal options are all included or all left out.
 * @param {import('../pictures/told.js').Told} told
 * @returns {string[] | undefined} their ids; undefined if this result has no leaders, as in a poll of ratings
 */
export function leadersOf({ chart, result, final, counted }) {
  if (final) {
    const [adopted, tied] = ['adopted', 'tied'].map((wanted) => chart.rows.filter(({ role }) => role === wanted)),
      leaders = adopted.length + tied.length <= ADOPTED_AND_TIED_MAX ? [...adopted, ...tied] : adopted;
    return leaders.length > 0 ? leaders.map(({ id }) => id) : undefined;
  }
  if (!chart.ranked && chart.base === undefined) return undefined;
  const leaders = /** @type {string[]} */ ([]);
  // The last tier leads nobody.
  for (const tier of counted > 0 ? result.ranking.slice(0, -1) : []) {
    const ids = [tier].flat();
    if (leaders.length + ids.length > LIVE_LEADERS_MAX) break;
    leaders.push(...ids);
  }
  return leaders;
}

/** @param {Row[]} rows @param {number[]} heights @param {number} height of a page @returns {Row[][] | null} null if a row is too high */
function paginate(rows, heights, height) {
  if (Math.max(...heights) > height) return null;
  let bottom = 0;
  const extents = heights.map((own) => ({ top: bottom, bottom: (bottom += own) }));
  return pageStarts(extents, height).map((start, at, starts) => rows.slice(start, starts[at + 1]));
}

/**
 * The pages of a final result. Every option is whole on one page. The other pages repeat the leaders in their places, and shorten
 * labels that would take more than half of the height.
 * @param {Row[]} rows @param {string[]} leaders @param {Space} space @returns {Row[][] | null} null if the leaders leave no room
 */
export function finalPages(rows, leaders, { height, size, lineCount }) {
  const lines_max = linesWithin(height / 2 / leaders.length, size),
    reserved = rows.map((row) => (leaders.includes(row.id) ? heightOf(Math.min(lines_max, lineCount(row)), size) : 0)),
    heights = rows.map((row, at) => heightOf(lineCount(row), size) - reserved[at]);
  const withLeaders = (/** @type {Row[]} */ page) =>
    rows.flatMap((row) => {
      if (page.includes(row)) return [row];
      return leaders.includes(row.id) ? [{ ...row, repeated: { lines_max } }] : [];
    });
  return paginate(rows, heights, height - sum(reserved))?.map(withLeaders) ?? null;
}

/**
 * The pages of an open vote, each below its leaders. Room for the most leaders is always reserved, so that a vote never moves an
 * option to another page.
 * @param {Row[]} rows @param {string[]} leaders the best first @param {Space} space @returns {Row[][] | null} null if the leaders leave no room
 */
export function livePages(rows, leaders, { height, size, lineCount }) {
  const reserved = 2 * CAPTION_HEIGHT + LIVE_LEADERS_MAX * heightOf(1, size),
    heights = rows.map((row) => heightOf(lineCount(row), size)),
    repeats = leaders
      .flatMap((id) => rows.filter((row) => row.id === id))
      .map((row) => ({ ...row, repeated: { lines_max: 1 } }));
  const withLeaders = (/** @type {Row[]} */ page) =>
    leaders.every((id, at) => page[at]?.id === id) ? page : [...repeats, ...page];
  return paginate(rows, heights, height - reserved)?.map(withLeaders) ?? null;
}
