// Ideas in their categories: quadrants for a SWOT, otherwise columns. The type is as large as lets every card fit. When even the
// smallest readable type does not, each category turns through its own pages.

import { byCategory, categoriesOf, isSwot } from '../../shared/categories.js';
import { el, keyed, setAttr, setClass, setShown, setText, setVar, setWords, svg } from '../../shared/dom.js';
import { QUARTERS } from '../../shared/quarters.js';
import { stacksIn } from '../../shared/stacks.js';
import { firstThatFits, holds } from '../fit.js';

/** @typedef {import('../../shared/stacks.js').Stack} Stack */

// `size` is in hundredths of the wall's height; `dense` makes the heading smaller.
const LAYOUTS = [
  ...[5.6, 4.8, 4.4, 4].map((size) => ({ size, dense: false, compact: false })),
  ...[4, 3.6, 3.3, 3].map((size) => ({ size, dense: true, compact: size === 3 })),
];

/**
 * Pages break between lines of cards. A line that is too high for a page gets a page of its own.
 * @param {{top: number, bottom: number}[]} cards laid out without a limit on the height
 * @param {number} height of a page
 * @returns {number[]} the index of each page's first card
 */
export function pageStarts(cards, height) {
  const starts = [0];
  for (const { top, bottom } of cards) {
    const first = cards[starts[starts.length - 1]];
    if (top > first.top && bottom - first.top > height) starts.push(cards.findIndex((card) => card.top === top));
  }
  return starts;
}

/** @param {string} id @param {boolean} isQuadrant */
function createCell(id, isQuadrant) {
  const d = QUARTERS[/** @type {keyof typeof QUARTERS} */ (id)];
  const sign =
    isQuadrant &&
    svg('svg', { class: 'quarter-sign', viewBox: '0 0 24 24', 'aria-hidden': 'true' }, svg('path', { d }));
  const name = el('bdi'),
    count = el('span', { class: 'category-count num' }),
    list = el('ol', { class: 'category-cards' }),
    place = el('div', { class: 'category-place' }, list);
  const root = el(
    'section',
    { class: 'category', 'data-category': id, 'data-quarter': isQuadrant && id },
    el('h2', { class: 'quarter-title' }, sign, name, count),
    place,
  );
  return { root, name, count, list, place, starts: [0] };
}

/** @param {Stack} stack */
const createCard = ({ term }) =>
  el(
    'li',
    { class: 'card', 'data-option': term },
    el('p', { class: 'card-text', dir: 'auto' }, el('span'), ' ', el('bdi', { class: 'card-count num' })),
  );

/** @param {import('../stage.js').Wall} wall @param {HTMLElement} view */
export function createCategoryBoard({ i18n, pager }, view) {
  const root = el('div', { class: 'categories' });
  /** @type {Map<string, ReturnType<typeof createCell>>} */
  const cells = new Map();
  let drawn = '';

  /** @param {ReturnType<typeof byCategory<Stack>>} columns */
  function write(columns) {
    const swot = isSwot(columns);
    for (const id of cells.keys()) if (!columns.some((column) => column.id === id)) cells.delete(id);
    setVar(root, '--columns', swot ? 2 : columns.length > 4 ? 3 : columns.length);
    for (const { id, name, stacks } of columns) {
      const cell = cells.get(id) ?? createCell(id, swot);
      cells.set(id, cell);
      setWords(cell.name, i18n.pick(name));
      setText(cell.count, i18n.number(stacks.length));
      keyed(
        cell.list,
        stacks,
        ({ term }) => term,
        createCard,
        (card, { text, count, ideas }) => {
          const [words, times] = card.children[0].children;
          setAttr(card, 'data-count', count);
          setAttr(card, 'data-pile', ideas.length > 1 ? Math.min(ideas.length, 3) : null);
          setText(words, text);
          setText(times, `×${i18n.number(count)}`);
          setShown(times, count > 1);
        },
      );
    }
    root.replaceChildren(...columns.flatMap(({ id }) => cells.get(id)?.root ?? []));
  }

  function fit() {
    const all = [...cells.values()];
    for (const card of root.querySelectorAll('.card')) setClass(card, 'visually-hidden', false);
    const { fits } = firstThatFits(
      [LAYOUTS],
      ({ size, dense }) => {
        setAttr(view, 'data-dense', dense);
        setVar(root, '--type', size);
      },
      () => all.every(({ place, list }) => holds(place, list)),
    );
    for (const cell of all) {
      const cards = fits ? [] : /** @type {HTMLElement[]} */ ([...cell.list.children]);
      const boxes = cards.map((card) => ({ top: card.offsetTop, bottom: card.offsetTop + card.offsetHeight }));
      cell.starts = pageStarts(boxes, cell.place.clientHeight);
    }
  }

  return {
    root,
    /** @param {import('./told.js').Told} told @param {boolean} refit */
    update(told, refit) {
      const columns = byCategory(categoriesOf(told.item), stacksIn(told.item, told), told.result.categories),
        content = JSON.stringify([i18n.lang, i18n.digits, columns]);
      if (content !== drawn) write(columns);
      if (content !== drawn || refit) fit();
      drawn = content;
      pager.set(Math.max(...[...cells.values()].map(({ starts }) => starts.length)));
      for (const { list, starts } of cells.values()) {
        const page = pager.page % starts.length,
          [from, to = Infinity] = starts.slice(page);
        // Cards of other pages stay available to screen readers.
        [...list.children].forEach((card, at) => setClass(card, 'visually-hidden', at < from || at >= to));
      }
    },
  };
}
