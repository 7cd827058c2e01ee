// Rows of a picture in the largest type that fits, on one page if they can be read, and else on several.

import { setAttr, setVar } from '../shared/dom.js';
import { firstThatFits, holds, linesIn } from './fit.js';

const SMALLEST = 2.6;
const FULL = 4; // a twenty-fifth of the height: what an option should have
const FAIR = 3.5; // what an option may have before the question above it gives way
const LEAST = 3; // below this, two pages are read more easily than one long one
const WHOLE = 10; // so many options are worth smaller type yet, to be compared at one glance
const SIZES = [4.8, 4.4, FULL, 3.8, 3.6, 3.4, 3.2, LEAST, 2.8, SMALLEST]; // of an option's text, in hundredths of the wall's height
const LINES = 2; // a name of more is better in smaller type
const PER_PAGE = [12, 10, 8, 6, 5, 4, 3, 2, 1];

/** @typedef {{per: number, size: number, dense: boolean, whole: boolean, compact: boolean}} Candidate */

/**
 * Large type with each name on one line is best; then large type with names that wrap; then a little smaller; then under a smaller
 * question; then smaller still, down to what the last row reads well; then pages.
 * @param {number} count @param {number} wanted the least size while there is another page to go to @returns {Candidate[][]}
 */
export function candidatesFor(count, wanted = LEAST) {
  const blocks = PER_PAGE.filter((per) => per === 12 || per < count);
  return blocks.map((per, block) => {
    // A whole list, and one line alone that is too long, may be as small as can be read.
    const least = per >= count || per >= WHOLE || block === blocks.length - 1 ? SMALLEST : wanted;
    const sizes = SIZES.filter((size) => size >= least),
      smallest = sizes[sizes.length - 1];
    const one = (/** @type {number} */ size, /** @type {boolean} */ dense, /** @type {boolean} */ whole) => ({
      per,
      size,
      dense,
      whole,
      compact: dense && size === smallest,
    });
    const large = sizes.filter((size) => size >= FULL),
      fair = sizes.filter((size) => size < FULL && size >= FAIR),
      small = sizes.filter((size) => size < FAIR);
    return [
      ...large.map((size) => one(size, false, true)),
      ...large.map((size) => one(size, false, false)),
      ...fair.map((size) => one(size, false, false)),
      ...[FULL, ...fair].map((size) => one(size, true, false)),
      ...small.flatMap((size) => [one(size, false, false), one(size, true, false)]),
    ];
  });
}

/**
 * @param {object} rows
 * @param {HTMLElement} rows.view gets data-dense
 * @param {import('./pager.js').Pager} [rows.pager] where the list is paged: what fits must fit on each page
 * @param {HTMLElement} rows.place holds the list
 * @param {HTMLElement} rows.list gets --type
 * @param {number} rows.count
 * @param {number} [rows.least] see candidatesFor
 * @param {(per_page: number) => void} rows.draw
 */
export function fitRows({ view, pager, place, list, count, least = LEAST, draw }) {
  const held = (/** @type {Candidate} */ { whole, compact }) =>
    holds(place, list) && (compact || linesOf(list) <= (whole ? 1 : LINES));
  firstThatFits(
    candidatesFor(count, least),
    ({ per, size, dense }) => {
      setAttr(view, 'data-dense', dense);
      setVar(list, '--type', size);
      draw(per);
    },
    (candidate) => {
      if (!held(candidate)) return false;
      if (!pager || pager.pages < 2) return true;
      const all = pager.every(() => {
        draw(candidate.per);
        return held(candidate);
      });
      draw(candidate.per);
      return all;
    },
  );
}

/** How many lines the longest name takes. @param {HTMLElement} list */
function linesOf(list) {
  return Math.max(0, ...[...list.querySelectorAll('.row-label')].map(linesIn));
}
