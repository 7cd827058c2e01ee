// What a question is answered with: a large field, a month or a day, or a cost.

import { rewrite } from '../../../shared/caret.js';
import { el, keyed, setAttr, setText } from '../../../shared/dom.js';
import { createAmountField } from './amount_field.js';
import { said } from './answer_text.js';

/** @typedef {import('../../../shared/i18n.js').I18n} I18n */
/** @typedef {import('../../../shared/wire.js').Item} Item */

export const LETTERS_MAX = 120;
const MONTHS = 12;
const BANDS = 'abcdef';

/**
 * @param {I18n} i18n @param {Item} item @param {string} name of the question
 * @param {{now: number, type: (text: string) => void, next: () => void}} hand
 */
export function createField(i18n, item, name, { now, type, next }) {
  if (name === 'by' || name === 'cost') return createChoices(i18n, item, name, now, type);
  const root = el('textarea', {
    class: 'input write-field',
    rows: 4,
    maxlength: LETTERS_MAX,
    autocomplete: 'off',
    enterkeyhint: 'next',
    'data-field': name,
    oninput: () => type(root.value.replace(/[\r\n]+/g, ' ')),
    onkeydown: (/** @type {KeyboardEvent} */ event) => {
      if (event.key !== 'Enter' || event.isComposing) return;
      event.preventDefault();
      next();
    },
  });
  return {
    root,
    focus: () => root.focus({ preventScroll: true }),
    /** @param {string} text @param {string} label */
    update(text, label) {
      rewrite(root, text);
      setAttr(root, 'dir', text ? 'auto' : null); // an empty field would lean to the left
      setAttr(root, 'aria-label', label);
    },
  };
}

/** The next twelve months, or a day; or the cost ranges, or an amount. A second touch takes an answer back. @param {I18n} i18n @param {Item} item @param {'by'|'cost'} name @param {number} now @param {(text: string) => void} type */
function createChoices(i18n, item, name, now, type) {
  const today = new Date(now),
    months = Array.from({ length: MONTHS }, (_, i) =>
      new Date(Date.UTC(today.getFullYear(), today.getMonth() + i)).toISOString().slice(0, 7),
    ),
    all = name === 'by' ? months : [...BANDS].slice(0, Object.values(item.params?.costs ?? {}).length + 1);
  const list = el('div', { class: `write-choices write-${name}`, role: 'group' }),
    day = el('input', { class: 'input', type: 'date', oninput: () => type(day.value) }),
    day_name = el('span'),
    amount = name === 'cost' ? createAmountField(i18n, item.params?.money, type) : null,
    root = el('div', { class: 'stack' }, list, amount?.root ?? el('label', { class: 'stack' }, day_name, day));
  let chosen = '';
  return {
    root,
    focus: undefined,
    /** @param {string} text @param {string} label */
    update(text, label) {
      chosen = text;
      setAttr(list, 'aria-label', label);
      keyed(
        list,
        all,
        String,
        (one) =>
          el('button', {
            class: 'button group',
            type: 'button',
            'data-value': one,
            onclick: () => type(one === chosen ? '' : one),
          }),
        (node, one) => {
          setText(node, said(i18n, item, name, one));
          setAttr(node, 'aria-pressed', String(one === chosen));
        },
      );
      if (amount) return amount.update(text);
      setText(day_name, i18n.t('write_day'));
      const whole = text.length > 7 ? text : '';
      if (day.value !== whole && document.activeElement !== day) day.value = whole;
    },
  };
}
