// The rows of a ballot paper: each option with its number and text, and beside or under them what its kind of ballot puts
// there. A touch is shown before anything travels. The paper keeps no state of its own.

import { el, keyed, setAttr, setClass, setShown, setText, setWords } from '../shared/dom.js';
import { shownOptions } from './order.js';

/** @typedef {import('./kinds.js').I18n} I18n */
/** @typedef {import('./kinds.js').Item} Item */
/** @typedef {import('./kinds.js').Ballot} Ballot */
/** @typedef {{option: import('./kinds.js').Option, number: number}} Row */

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
    el('div', { class: 'option-box' }, badgeElement(), textElements(), ...controls),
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
export function showText(i18n, node, { option, number }) {
  const text = /** @type {HTMLElement} */ (node.querySelector('.option-text')),
    [name, detail] = text.children;
  setAttr(text, 'data-image', !!option.image);
  setText(/** @type {Element} */ (node.querySelector('.badge')), i18n.number(number));
  setWords(name, i18n.pick(option.text));
  setWords(detail, i18n.pick(option.detail));
  setShown(detail, !!option.detail);
}

/** A badge with the number that the option has on the wall. */
export function badgeElement() {
  return el('span', { class: 'badge num' });
}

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

/** The options a ballot names, with their numbers. @param {import('./kinds.js').I18n} i18n @param {Item} item @param {(id: string) => string|boolean|undefined} mark false leaves an option out */
export function linesOf(i18n, item, mark) {
  return (item.options ?? []).flatMap(({ id, text }, i) => {
    const said = mark(id);
    return said || said === '' ? [{ id, number: i + 1, text: i18n.pick(text), mark: said === true ? '' : said }] : [];
  });
}
