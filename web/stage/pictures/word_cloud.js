// Words by size, as real text in lines: the most frequent first, the same votes always the same picture, no word over another,
// Arabic and Latin words side by side.

import { el, keyed, setAttr, setShown, setText, setVar } from '../../shared/dom.js';
import { stacksIn } from '../../shared/stacks.js';
import { firstThatFits, holds } from '../fit.js';
import { pagesOf } from '../scale.js';

/** @typedef {import('./told.js').Told} Told */
/** @typedef {{term: string, text: string, count: number, size: number}} Word */

const LARGEST = 3.2,
  STEPS = 7; // times the smallest; in steps, so that equal-looking counts are equal
const PER_PAGE = [60, 45, 32, 22, 14, 8];
const ALIKE = [20, 16, 12.8]; // where no word is larger than another, as in the first seconds
const SIZES = [9.6, 8.8, 8, 7, 6.2, 5.4, 4.6, 4, 3.4, 3, 2.7];

/**
 * Words in the order of their count; the area of a word grows with it. Those that were joined are one.
 * @param {import('../../shared/stacks.js').Stack[]} stacks @returns {Word[]}
 */
export function wordsOf(stacks) {
  const said = stacks.filter(({ count }) => count > 0),
    counts = said.map(({ count }) => count);
  const most = Math.max(...counts, 1),
    least = Math.min(...counts, most);
  const root = (/** @type {number} */ count) =>
    most > least ? (Math.sqrt(count) - Math.sqrt(least)) / (Math.sqrt(most) - Math.sqrt(least)) : 0;
  return said.map(({ term, text, count }) => ({
    term,
    text,
    count,
    // Seven against six is no giant beside a dwarf.
    size: 1 + (Math.round(root(count) * STEPS) / STEPS) * (Math.min(LARGEST, most / least) - 1),
  }));
}

/** @param {import('../stage.js').Wall} wall */
export function createWordsPicture({ i18n, pager }) {
  const list = el('ol', { class: 'cloud', 'aria-hidden': 'true' });
  const place = el('div', { class: 'picture-rows' }, list);
  const root = el('div', { class: 'picture' }, place);
  let per_page = 60,
    fitted = '';

  /** @param {Told} told */
  const wordsIn = (told) => wordsOf(stacksIn(told.item, told));

  /** @param {Told} told */
  function draw(told) {
    const pages = pagesOf(wordsIn(told), per_page);
    pager.set(pages.length);
    const shown = pages[pager.page];
    keyed(
      list,
      shown,
      ({ term }) => term,
      () => el('li', { class: 'cloud-word' }, el('bdi'), el('span', { class: 'cloud-count num' })),
      (node, { term, text, count, size }, index) => {
        setAttr(node, 'data-option', term);
        setAttr(node, 'data-count', count);
        setVar(node, '--size', size.toFixed(3));
        setText(node.children[0], text);
        setText(node.children[1], i18n.number(count));
        setShown(node.children[1], size > 1.6 || index === 0);
      },
    );
  }

  return {
    root,
    /** @param {Told} told @param {boolean} refit */
    update(told, refit) {
      const words = wordsIn(told),
        content = JSON.stringify(words.map(({ text, size, count }) => [text, size, String(count).length]));
      if (!refit && content === fitted) return draw(told);
      fitted = content;
      const total = words.length,
        sizes = words.every(({ size }) => size === 1) ? [...ALIKE, ...SIZES] : SIZES;
      const blocks = PER_PAGE.filter((per, index) => index === 0 || per < total).map((per) =>
        sizes.map((size) => ({ per, size, compact: size === sizes[sizes.length - 1] })),
      );
      firstThatFits(
        blocks,
        ({ per, size }) => {
          per_page = per;
          draw(told);
          setVar(list, '--type', size);
        },
        () =>
          pager.every(() => {
            draw(told);
            return holds(place, list);
          }),
      );
      draw(told);
    },
  };
}
