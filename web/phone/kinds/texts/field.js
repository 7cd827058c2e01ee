// The field for one text. It grows with what is written, and Enter goes to the next one.

import { rewrite } from '../../../shared/caret.js';
import { el, setAttr, setShown, setText } from '../../../shared/dom.js';
import { spaceLeft } from './typed.js';

/** @typedef {import('../../kinds.js').Item} Item */
/** @typedef {import('../../kinds.js').Ballot} Ballot */

const COUNT_FROM = 20; // so near the end the letters that are left are counted

/**
 * @param {import('../../kinds.js').Hand} hand
 * @param {string|number} name for `data-word`
 * @param {(item: Item, ballot: Ballot, text: string) => Ballot} change
 */
export function createField(hand, name, change) {
  const input = el('textarea', {
    class: 'input',
    rows: 1,
    autocomplete: 'off',
    enterkeyhint: 'next',
    'data-word': name,
    oninput: () => hand.touch((ballot, item) => ({ ballot: change(item, ballot, input.value) })),
    onkeydown: (/** @type {KeyboardEvent} */ event) => {
      if (event.key !== 'Enter' || event.isComposing) return;
      event.preventDefault();
      const all = [...document.querySelectorAll('[data-word]:enabled')],
        next = all[all.indexOf(input) + 1];
      if (next instanceof HTMLElement) next.focus();
      else input.blur();
    },
  });
  return el('li', { class: 'word' }, input, el('span', { class: 'small soft num', 'aria-hidden': 'true' }));
}

/** @param {import('../../kinds.js').I18n} i18n @param {Item} item @param {Element} row @param {number} at @param {string} text */
export function showField(i18n, item, row, at, text) {
  const [input, count] = row.children,
    left = spaceLeft(item, text.replace(/\s+/gu, ' ').trim());
  rewrite(/** @type {HTMLTextAreaElement} */ (input), text);
  setAttr(row, 'data-text', text); // as high as this is the field
  setAttr(input, 'dir', text ? 'auto' : null); // an empty field would lean to the left
  setAttr(input, 'aria-label', i18n.t('word_n', { n: at + 1 }));
  setText(input, i18n.t('word_n', { n: at + 1 }));
  setAttr(input, 'aria-invalid', left < 0 ? 'true' : null);
  setText(count, left < 0 ? i18n.t('letters_over', { count: -left }) : i18n.t('letters_left', { n: left }));
  setShown(count, left < COUNT_FROM);
}
