// The rows of a result, one for each option: its number or place, its name, what is drawn of it, a figure, and what is said
// beside it. All rows stand on the columns of one grid, so that what is drawn has one scale and nothing is cut.

import { el, keyed, setAttr, setShown, setText, setVar, setWords, svg } from '../../shared/dom.js';
import { createImage } from '../../shared/images.js';

/** @typedef {import('../../shared/dom.js').Words} Words */
/**
 * @typedef {object} Row
 * @property {string} id
 * @property {string} [mark] the option's number on the ballot paper, or its place
 * @property {Words} label
 * @property {string} [picture] the URL of the option's picture
 * @property {string} [tie] stands under the name: to whom it lost without fewer votes
 * @property {string} [figure]
 * @property {string} [beside]
 * @property {string} [before] what it had in the round before
 * @property {boolean} [lead] is adopted
 * @property {import('../../shared/wire.js').Wire|null} [count] as on the wire, for data-count
 * @property {string} [state] for the style sheet
 */
/** @typedef {{figure?: string, beside?: string, before?: string, drawn?: boolean}} Heads `drawn`: the head of what is drawn was filled by its owner */

const STAR = 'M8 1.2l2 4.3 4.7.6-3.4 3.2.9 4.7L8 11.7 3.8 14l.9-4.7L1.3 6.1 6 5.5z';

/** @param {string} name class of the rows */
export function createRows(name) {
  const drawn = el('span', { class: 'row-drawn' });
  const heads = ['figure', 'beside', 'before'].map((which) => el('span', { class: `row-${which}` }));
  const head = el('div', { class: 'rows-head' }, drawn, ...heads);
  const list = el('ol', { class: 'rows-list' });
  return {
    root: el('div', { class: `rows ${name}` }, head, list),
    list,
    /** Above what is drawn, for a scale or a line. */
    head: drawn,
    /** @param {readonly Row[]} rows @param {(place: HTMLElement, row: Row, index: number) => void} draw @param {Heads} [said] */
    draw(rows, draw, said = {}) {
      const texts = [said.figure, said.beside, said.before];
      heads.forEach((node, index) => setText(node, texts[index] ?? ''));
      setShown(head, said.drawn === true || texts.some(Boolean));
      const has = (/** @type {'figure'|'beside'|'before'} */ cell) => rows.some((row) => !!row[cell]);
      const shown = { figure: has('figure'), beside: has('beside'), before: has('before') };
      keyed(
        list,
        rows,
        ({ id }) => id,
        createRow,
        (node, row, index) => {
          const [mark, text, place, figure, beside, before, tie, picture] = node.children;
          const label = text.children[1];
          setAttr(node, 'data-lead', !!row.lead);
          setAttr(node, 'data-count', row.count ?? null);
          setAttr(node, 'data-state', row.state ?? null);
          setText(mark, row.mark ?? '');
          setWords(label, row.label);
          setAttr(picture, 'src', row.picture);
          setShown(picture, !!row.picture);
          setText(tie, row.tie ?? '');
          setShown(tie, !!row.tie);
          for (const [cell, words, is_there] of /** @type {[Element, string|undefined, boolean][]} */ ([
            [figure, row.figure, shown.figure],
            [beside, row.beside, shown.beside],
            [before, row.before, shown.before],
          ])) {
            setText(cell, words ?? '');
            setShown(cell, is_there);
          }
          draw(/** @type {HTMLElement} */ (place), row, index);
        },
      );
    },
  };
}

/** @param {Row} row */
function createRow({ id }) {
  return el(
    'li',
    { class: 'row', 'data-option': id },
    el('span', { class: 'row-mark num' }),
    // The name keeps its own direction inside a cell that starts where the page starts, beside its number.
    el(
      'span',
      { class: 'row-name' },
      svg('svg', { class: 'row-sign', viewBox: '0 0 16 16' }, svg('path', { d: STAR, fill: 'currentColor' })),
      el('bdi', { class: 'row-label' }),
    ),
    el('span', { class: 'row-drawn' }),
    el('span', { class: 'row-figure num' }),
    el('span', { class: 'row-beside num' }),
    el('span', { class: 'row-before num' }),
    el('span', { class: 'row-tie' }),
    createImage('row-picture'),
  );
}

/**
 * One part of what is drawn, made the first time.
 * @param {HTMLElement} place @param {string} name @param {boolean} [shown]
 * @returns {HTMLElement}
 */
export function partOf(place, name, shown = true) {
  let part = /** @type {HTMLElement|null} */ (
    [...place.children].find((each) => each.classList.contains(name)) ?? null
  );
  if (part === null) place.append((part = el('span', { class: name })));
  setShown(part, shown);
  return part;
}

/** Where a part begins and how long it is, as shares of the place. @param {HTMLElement} part @param {number} from @param {number} wide */
export function setSpan(part, from, wide) {
  setVar(part, '--from', from.toFixed(4));
  setVar(part, '--wide', wide.toFixed(4));
}
