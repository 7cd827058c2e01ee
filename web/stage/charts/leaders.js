// Keeps the adopted or leading options in view on every page of a long list. Pure.

import { ranksIn } from '../../shared/chart_model.js';
import { pageStarts } from '../fit.js';
import { heightOf, linesWithin } from './row_layout.js';

/** @typedef {import('./rows.jsx').Row} Row */
/** @typedef {{height: number, size: number, lineCount: (row: Row) => number}} Space `lineCount`: of a row's whole label */

/** More would leave little room for the other options. */
const LEADERS_MAX = 7;

/** @param {number[]} values */
const sum = (values) => values.reduce((total, value) => total + value, 0);

/**
 * The options that every page shows: those that are adopted or tied, or would be if the vote closed now. Equal options are all
 * included or all left out.
 * @param {import('../pictures/told.js').Told} told
 * @returns {string[] | undefined} their ids; undefined if this result has no leaders, as in a poll of ratings
 */
export function leadersOf({ chart, result, final, counted, params }) {
  if (final) {
    const [adopted, tied] = ['adopted', 'tied'].map((wanted) => chart.rows.filter(({ role }) => role === wanted)),
      leaders = adopted.length + tied.length <= LEADERS_MAX ? [...adopted, ...tied] : adopted;
    return leaders.length > 0 ? leaders.map(({ id }) => id) : undefined;
  }
  if (counted === 0 || (!chart.ranked && chart.base === undefined)) return undefined;
  const leaders = /** @type {string[]} */ ([]);
  // The last tier leads nobody.
  for (const tier of result.ranking.slice(0, -1)) {
    const ids = [tier].flat();
    if (leaders.length >= (params.seats ?? 1) || leaders.length + ids.length > LEADERS_MAX) break;
    leaders.push(...ids);
  }
  return leaders;
}

/** An open vote's rows with their ranks, the best first. @param {Row[]} rows @param {import('../pictures/told.js').Told} told */
export function rankedRows(rows, { item, result }) {
  const ranks = ranksIn(item, result),
    tiers = new Map(result.ranking.flatMap((tier, at) => [tier].flat().map((id) => [id, at]))),
    tierOf = (/** @type {Row} */ { id }) => tiers.get(id) ?? rows.length;
  return rows.map((row) => ({ ...row, rank: ranks.get(row.id) })).sort((a, b) => tierOf(a) - tierOf(b));
}

/** @param {Row[]} rows @param {number[]} heights @param {number} height of a page @returns {Row[][] | null} null if a row is too high */
function paginate(rows, heights, height) {
  if (Math.max(...heights) > height) return null;
  let bottom = 0;
  const extents = heights.map((own) => ({ top: bottom, bottom: (bottom += own) }));
  return pageStarts(extents, height).map((start, at, starts) => rows.slice(start, starts[at + 1]));
}

/**
 * Every option is whole on one page. The other pages repeat the leaders in their places, and shorten
 * labels that would take more than half of the height.
 * @param {Row[]} rows @param {string[]} leaders @param {Space} space @returns {Row[][] | null} null if the leaders leave no room
 */
export function pagesWithLeaders(rows, leaders, { height, size, lineCount }) {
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
