// The rows of a ballot paper: each option with its text, and beside or under them what its kind of ballot puts
// there. A touch is shown before anything travels. The paper keeps no state of its own.

import { el, keyed, setAttr, setClass, setShown, setText, setWords, svg } from '../shared/dom.js';
import { shownOptions } from './order.js';

/** @typedef {import('./kinds.js').I18n} I18n */
/** @typedef {import('./kinds.js').Item} Item */
/** @typedef {import('./kinds.js').Ballot} Ballot */
/** @typedef {import('./order.js').Row} Row */

const LONG_TEXT = 64; // characters: more would take four lines beside a stepper

/**
 * @param {I18n} i18n @param {'ol'|'div'} tag @param {(id: string) => Element} create
 * @param {(node: Element, row: Row, item: Item, ballot: Ballot, former: import('./kinds.js').Former) => boolean} show true marks it as mine
 * @returns {import('./kinds.js').Paper}
 */
export function createRows(i18n, tag, create, show) {
  const legend = el('legend', { class: 'visually-hidden' }),
    list = el(tag, { class: 'options' });
  return {
    root: el('fieldset', { class: 'paper' }, legend, list),
    update(item, ballot, seed, former) {
      setWords(legend, i18n.pick(item.title));
      keyed(
        list,
        shownOptions(item, seed),
        ({ option }) => option.id,
        ({ option }) => create(option.id),
        (node, row) => {
          showText(i18n, node, row);
          setClass(node, 'mine', show(node, row, item, ballot, former));
        },
      );
    },
  };
}

/** A row that is not pressed as a whole. @param {string} id @param {...(Node|false)} controls */
export function rowElement(id, ...controls) {
  return el(
    'li',
    { class: 'option', 'data-option': id },
    el('div', { class: 'option-box' }, numberElement(), textElements(), ...controls),
  );
}

export function textElements() {
  return el(
    'span',
    { class: 'option-text' },
    el('bdi', { class: 'option-name' }),
    el('bdi', { class: 'option-detail small soft' }),
  );
}

/** @param {I18n} i18n @param {Element} node @param {Row} row */
export function showText(i18n, node, { option, number, is_hidden }) {
  const text = /** @type {HTMLElement} */ (node.querySelector('.option-text')),
    [name, detail] = text.children,
    more = is_hidden ? i18n.t('write_hidden') : option.detail;
  setAttr(text, 'data-image', !!option.image);
  for (const badge of node.querySelectorAll('.ballot-number')) setText(badge, i18n.number(number));
  setWords(name, i18n.pick(option.text));
  setWords(detail, i18n.pick(more));
  setShown(detail, !!more);
  setAttr(node, 'data-long', i18n.pick(option.text).text.length + i18n.pick(more).text.length > LONG_TEXT);
}

export function badgeElement() {
  return el('span', { class: 'badge num' });
}

/** The option's number on the projector and on paper ballots, which `showText` fills in. */
export const numberElement = () => el('span', { class: 'badge ballot-number num' });

/** @param {string} d a path on a 24 by 24 grid */
export const iconElement = (d) =>
  svg('svg', { class: 'icon', viewBox: '0 0 24 24', 'aria-hidden': 'true' }, svg('path', { d }));

/** The question as heading, with its note. @param {I18n} i18n */
export function createQuestion(i18n) {
  const title = el('h1', { tabindex: -1 }),
    note = el('p', { class: 'soft note' });
  const root = el('div', { class: 'question' }, title, note);
  return {
    root,
    focus: () => title.focus({ preventScroll: true }),
    /** @param {Item} item */
    update(item) {
      setWords(title, i18n.pick(item.title));
      setWords(note, i18n.pick(item.note));
      setShown(note, !!item.note);
    },
  };
}

/** The options a ballot names. @param {import('./kinds.js').I18n} i18n @param {Item} item @param {(id: string) => string|boolean|undefined} mark false leaves an option out */
export function linesOf(i18n, item, mark) {
  return (item.options ?? []).flatMap(({ id, text }) => {
    const said = mark(id);
    return said || said === '' ? [{ id, text: i18n.pick(text), mark: said === true ? '' : said }] : [];
  });
}
