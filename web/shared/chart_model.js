// What the chart of a result shows: its rows with their order, ranks, values, roles and lengths. The server sends the layout with
// the item and the figures with the tally; every page draws what this puts together. Documents draw the same model, from
// include/sawt/chart_model.hpp. Pure.

import { toNumber } from './numbers.js';
import { classesOf, divergingParts } from './rating_classes.js';

/** @typedef {import('./wire.js').Item} Item */
/** @typedef {import('./wire.js').Result} Result */
/** @typedef {import('./wire.js').Said} Said */
/** @typedef {'option' | 'against' | 'adopted' | 'tied' | 'not-adopted'} Role `option`: of a poll, or while voting is open */
/** @typedef {'accent' | 'against' | 'tied' | 'muted'} Colour */
/**
 * @typedef {object} ChartRow
 * @property {string} id
 * @property {number} number on the ballot, from 1
 * @property {number} [rank] equal options share one; absent unless a closed vote is shown in rank
 * @property {import('./wire.js').Cell} value a number, a grade, or null for none
 * @property {Role} role
 * @property {Colour} colour
 * @property {number} length of its bar, as a share of the track; negative below zero
 * @property {Said[]} notes
 * @property {import('./rating_classes.js').Part[]} parts of a diverging bar
 */
/** @typedef {ReturnType<typeof chartOf>} ChartModel */

/** @type {Record<Role, Colour>} */
const COLOURS = { option: 'accent', against: 'against', adopted: 'accent', tied: 'tied', 'not-adopted': 'muted' };

/** @param {Pick<Item, 'form'> | null | undefined} item @returns {import('./wire.js').ChartLayout} */
export const layoutOf = (item) =>
  item?.form?.chart ?? { kind: 'bars', unit: item?.form?.unit ?? 'votes', ranked: true };

/**
 * A selection is ranked when it closes, and a poll or a motion keeps its order.
 * @param {Item | null | undefined} item @param {boolean} final @param {'ranked' | 'paper'} [order] if the facilitator chose one
 */
export const isRanked = (item, final, order) => (order ? order === 'ranked' : final && layoutOf(item).ranked);

/**
 * The option against a motion is never marked as adopted, even if the decision lists it.
 * @param {Item} item @param {Result | null | undefined} result @param {boolean} final @returns {Set<string>}
 */
export const adoptedBy = ({ in_favour }, result, final) =>
  new Set(final ? (result?.decision?.options ?? []).filter((id) => !in_favour || id === in_favour) : []);

/** @param {Item} item @param {Result | undefined} result @param {boolean} final @returns {(id: string) => Role} */
function rolesIn(item, result, final) {
  const adopted = adoptedBy(item, result, final),
    decision = result?.decision;
  return (id) => {
    if (adopted.has(id)) return 'adopted';
    if (item.in_favour) return id === item.in_favour ? 'option' : 'against';
    if (!final || !decision || decision.is === 'opinion' || item.decides === false) return 'option';
    return decision.is === 'tied' && decision.open?.includes(id) ? 'tied' : 'not-adopted';
  };
}

/** By option: 1, 2, 2, 4. A budget has an order of funding but no ranks. @param {Item} item @param {Result | undefined} result */
export function ranksIn({ form }, result) {
  /** @type {Map<string, number>} */
  const ranks = new Map();
  if (!result?.turnout.counted || form?.result === 'budget') return ranks;
  for (const tier of result.ranking) {
    const rank = ranks.size + 1;
    for (const id of [tier].flat()) ranks.set(id, rank);
  }
  return ranks;
}

/** @param {import('./wire.js').Cell} value */
export const isNumber = (value) => typeof value !== 'object';

/**
 * @param {Item} item @param {import('./wire.js').Tally | null | undefined} tally without a result, the options have no values
 * @param {{final: boolean, ranked?: boolean}} how `final`: the round is closed
 */
export function chartOf(item, tally, { final, ranked = isRanked(item, final) }) {
  const { form, options = [] } = item,
    layout = layoutOf(item),
    result = tally?.result,
    lines = new Map((tally?.sheet?.lines ?? []).map((line) => [line.id, line])),
    has_sums = (form?.result ?? 'sums') === 'sums',
    ranks = ranksIn(item, result),
    roleOf = rolesIn(item, result, final);
  // Until a budget or a committee is decided, its colours show what would be selected.
  const isBehind = (/** @type {string} */ id) =>
    !final &&
    item.decides !== false &&
    ['budget', 'committee'].includes(form?.result ?? '') &&
    !result?.winners.includes(id);
  /** @type {ChartRow[]} */
  const rows = options.map(({ id }, at) => ({
    id,
    number: at + 1,
    rank: final && ranked ? ranks.get(id) : undefined,
    value: (has_sums ? result?.scores[id] : lines.get(id)?.value) ?? (result && form?.shares ? 0 : null),
    role: roleOf(id),
    colour: isBehind(id) ? 'muted' : COLOURS[roleOf(id)],
    length: 0,
    notes: lines.get(id)?.notes ?? [],
    parts: [],
  }));
  if (ranked && result) sortRows(rows, [...(has_sums ? [] : lines.keys()), ...result.ranking.flat()], ranks);

  const values = rows.flatMap(({ value }) => (isNumber(value) ? toNumber(value) : [])),
    [from, to] = layout.scale?.map(toNumber) ?? [Math.min(0, ...values), Math.max(0, ...values)],
    start = layout.scale ? from : 0;
  for (const row of rows) if (isNumber(row.value)) row.length = (toNumber(row.value) - start) / (to - from || 1);
  const classes = layout.kind === 'diverging' ? classesOf(from, to) : [];
  if (classes.length > 0) {
    const { stats = {} } = /** @type {{stats?: Record<string, any>}} */ (result ?? {}),
      all = divergingParts(
        rows.map(({ id }) => stats[id]?.distribution),
        classes,
      );
    for (const [at, row] of rows.entries()) row.parts = all[at];
  }
  return {
    ...layout,
    rows,
    classes,
    /** Where bars start, as a share of the track. */
    zero: (start - from) / (to - from || 1),
    decimals: tally?.sheet?.decimals ?? 2,
    /** Why the order is not that of the bars' lengths. */
    notes: (final && ranked && tally?.sheet?.notes) || [],
    /** What the values are shares of, if they are. */
    base: form?.shares ? result?.base.value : undefined,
    majority: item.params?.majority ?? undefined,
    /** A percentage of the votes cast would be mistaken for that of the people whom the majority is measured against. */
    hides_shares: (item.params?.majority_of ?? 'cast') !== 'cast',
    final,
  };
}

/** Of equal options, the one that a tie-break adopted comes first. @param {ChartRow[]} rows @param {string[]} best @param {Map<string, number>} ranks */
function sortRows(rows, best, ranks) {
  const places = new Map([...new Set(best)].map((id, at) => [id, at])),
    last = places.size + 1;
  rows.sort(
    (a, b) =>
      (ranks.get(a.id) ?? last) - (ranks.get(b.id) ?? last) ||
      Number(b.role === 'adopted') - Number(a.role === 'adopted') ||
      (places.get(a.id) ?? last) - (places.get(b.id) ?? last),
  );
}

/** What identifies a row: its rank, or on a plane its position. @param {ChartModel} chart @param {ChartRow} row */
export const markOf = ({ kind, rows }, row) => row.rank ?? (kind === 'plane' ? rows.indexOf(row) + 1 : undefined);
