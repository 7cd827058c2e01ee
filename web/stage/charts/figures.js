// Positions and names that the charts take from a result. Pure; the numbers are for drawing and decide nothing.

import { omitsAnnulled } from '../../shared/chart_text.js';
import { compare, toNumber } from '../../shared/numbers.js';

/** @typedef {import('../pictures/told.js').Told} Told */
/** @typedef {import('../pictures/flows.js').Step} Step */
/** @typedef {import('../../shared/wire.js').Axis} Axis */
/** @typedef {{from: number, to: number, median: number}} Box shares of the scale */

/** @param {Record<string, any>|undefined} stats of one option @param {number} min @param {number} max @returns {Box|null} */
export function boxOf(stats, min, max) {
  if (!stats || stats.median === null || stats.median === undefined) return null;
  const at = (/** @type {any} */ value) => (toNumber(value) - min) / (max - min || 1);
  return { from: at(stats.q1), to: at(stats.q3), median: at(stats.median) };
}

/** Kendall's W in a word: 0 is chance, 1 is one ranking. @param {import('../../shared/wire.js').Wire} w @returns {'weak'|'moderate'|'strong'|'none'} */
export function concordOf(w) {
  const value = toNumber(w);
  return value >= 0.7 ? 'strong' : value >= 0.5 ? 'moderate' : value >= 0.3 ? 'weak' : 'none';
}

/** @param {import('../../shared/i18n.js').I18n} i18n @param {Axis} axis */
export const axisName = (i18n, axis) => i18n.pick(axis.name ?? axis.id).text;

/** Where each option stands, as shares of the two scales; those without both means are left out. @param {Told} told @returns {{id: string, x: number, y: number}[]} */
export function pointsOf({ result, params, options }) {
  const [up, along] = params.axes ?? [];
  if (!up || !along) return [];
  const at = (/** @type {Axis} */ axis, /** @type {any} */ mean) =>
    (toNumber(mean) - axis.min) / (axis.max - axis.min || 1);
  return options
    .map(({ id }) => ({ id, stats: result.stats?.[id] ?? {} }))
    .filter(({ stats }) => [up, along].every(({ id }) => stats[id] !== null && stats[id] !== undefined))
    .map(({ id, stats }) => ({ id, x: at(along, stats[along.id]), y: at(up, stats[up.id]) }));
}

/** Where the plane is cut, as shares of the two scales; at the edge where all or nothing is high. @param {Axis[]} axes first the one that goes up @returns {{x: number, y: number}} */
export function cutOf([up, along]) {
  const at = (/** @type {Axis} */ { min, max, threshold }) =>
    threshold === undefined ? 0.5 : Math.min(1, Math.max(0, (toNumber(threshold) - min) / (max - min || 1)));
  return { x: at(along), y: at(up) };
}

/** "High impact · little effort" @param {Told} told @param {'low'|'high'} up @param {'low'|'high'} along */
export function quarterName({ params, i18n }, up, along) {
  return (params.axes ?? [])
    .slice(0, 2)
    .map((axis, index) => axisEnd(i18n, axis, index === 0 ? up : along))
    .join(' · ');
}

/** @param {import('../../shared/i18n.js').I18n} i18n @param {Axis} axis @param {'low'|'high'} end */
function axisEnd(i18n, axis, end) {
  const words = axis[end];
  return words ? i18n.pick(words).text : i18n.t(`axis_${end}`, { name: axisName(i18n, axis) });
}

/** Where each funded project stands in the bar, as shares of the budget. @param {Told} told @returns {{id: string, from: number, wide: number}[]} */
export function piecesOf({ result, params, counted, chart }) {
  const whole = toNumber(params.budget ?? 0) || 1,
    isFunded = (/** @type {string} */ id) =>
      !chart || !omitsAnnulled(chart) || chart.rows.some((row) => row.id === id && row.role === 'adopted');
  let from = 0;
  return (counted > 0 ? (result.bought ?? []) : []).filter(isFunded).map((id) => {
    const wide = toNumber(params.costs?.[id] ?? 0) / whole,
      begin = from;
    from += wide;
    return { id, from: begin, wide };
  });
}

/** Rows that fit: those who matter in this step first, the others summed up in one. @param {Step} step @param {number} most @param {ReadonlySet<string>} [leaders] who must be seen, whatever else happens */
export function folded({ rows, exhausted }, most, leaders = /** @type {ReadonlySet<string>} */ (new Set())) {
  const lapsed = compare(exhausted, 0) > 0 ? 1 : 0;
  const standing = rows.filter(({ state }) => state !== 'out');
  if (standing.length + lapsed <= most) return { shown: standing, rest: /** @type {typeof rows} */ ([]) };
  const order = [...standing].sort(
    (a, b) =>
      Number(leaders.has(b.id)) - Number(leaders.has(a.id)) ||
      Number(b.state !== 'in') - Number(a.state !== 'in') ||
      compare(b.votes, a.votes),
  );
  const kept = new Set(order.slice(0, Math.max(1, most - lapsed - 1)));
  return { shown: standing.filter((row) => kept.has(row)), rest: standing.filter((row) => !kept.has(row)) };
}
