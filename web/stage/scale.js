// How long a bar is. All bars of a view share one scale, which follows the longest bar
// and seldom has to change. Pure.

import { compare } from '../shared/numbers.js';

/** @typedef {import('../shared/wire.js').Wire} Wire */

/** The longest bar fills at least this much of its track. */
const LEAST_FILL = 0.85;
/** What it fills after the scale has changed, which leaves it room to grow and to shrink. */
const NEW_FILL = 0.92;

/**
 * The end of the scale. It stays while the longest bar fits and nearly fills it. It must also shrink: the first vote of a live result
 * has a share of up to 100 %, and the leader of ten options ends near 20 %.
 * @param {number[]} shares each between 0 and 1
 * @param {number} before the end so far, 0 at first
 */
export function scaleEnd(shares, before = 0) {
  const longest = shares.reduce((most, share) => Math.max(most, share), 0);
  if (longest === 0) return before || 1;
  if (longest <= before && longest >= before * LEAST_FILL) return before;
  return Math.max(longest, Math.min(1, longest / NEW_FILL));
}

/**
 * From where to where the bars of scores reach that are no shares; zero is always in it, and it never shrinks.
 * @param {Wire[]} scores @param {{low: Wire, high: Wire}} before
 */
export function reach(scores, before) {
  return {
    low: scores.reduce((least, score) => (compare(score, least) < 0 ? score : least), before.low),
    high: scores.reduce((top, score) => (compare(score, top) > 0 ? score : top), before.high),
  };
}

/**
 * Pages of nearly equal length: 13 lines on pages of 12 are 7 and 6, not 12 and 1.
 * @template Line
 * @param {Line[]} lines
 * @param {number} most
 * @returns {Line[][]}
 */
export function pagesOf(lines, most) {
  const count = Math.max(1, Math.ceil(lines.length / most));
  const size = Math.ceil(lines.length / count);
  return Array.from({ length: count }, (_, page) => lines.slice(page * size, (page + 1) * size)).filter(
    (page, index) => page.length > 0 || index === 0,
  );
}
