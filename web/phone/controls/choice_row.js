// A row that is chosen as a whole. The browser's own radio button or checkbox inside it carries state, keyboard and name.

import { el } from '../../shared/dom.js';
import { iconElement } from '../paper.js';

/**
 * @param {import('../../shared/dom.js').Props} hook the row's `data-` attribute
 * @param {{type: 'radio'|'checkbox', name: string, onchange: () => void}} input
 * @param {Element[]} content
 */
export const choiceRow = (hook, input, ...content) =>
  el(
    'label',
    { class: 'option', ...hook },
    el('input', { class: 'visually-hidden', ...input }),
    el(
      'span',
      { class: 'option-box' },
      ...content,
      el('span', { class: `tick-box tick-${input.type}` }, iconElement('m6 12.5 4 4 8-9')),
    ),
  );

/** @param {Element} row @param {boolean} checked */
export function setChecked(row, checked) {
  const input = /** @type {HTMLInputElement} */ (row.firstElementChild);
  if (input.checked !== checked) input.checked = checked;
}
