// Form controls and tables that the screens for voting cards share.

import { el, setText } from '../../shared/dom.js';
import { whileSaving } from '../widgets/dialog.js';

let fields = 0;

/** @param {string} label @param {HTMLElement} control */
export function labelled(label, control) {
  control.id = `${control.getAttribute('name') ?? 'choice'}-of-cards-${++fields}`;
  return el('div', { class: 'field' }, el('label', { for: control.id }, label), control);
}

/**
 * @param {import('../../shared/dom.js').Props} props @param {[string, string][]} options values and labels
 * @param {string} value @param {(value: string) => void} [onChange]
 */
export function selectOf(props, options, value, onChange = () => {}) {
  const select = el(
    'select',
    { class: 'input', ...props, onchange: () => onChange(select.value) },
    ...options.map(([id, label]) => el('option', { value: id }, label)),
  );
  select.value = value;
  return select;
}

/** @param {string} act @param {string} label @param {() => unknown} onclick @param {string} [tone] */
export const buttonOf = (act, label, onclick, tone = 'plain') =>
  el('button', { type: 'button', class: `button button-${tone}`, 'data-act': act, onclick }, label);

/** @param {string[]} headings @param {HTMLElement} body */
export const tableOf = (headings, body) =>
  el(
    'table',
    { class: 'cards-table' },
    el('thead', null, el('tr', null, ...headings.map((heading) => el('th', { scope: 'col' }, heading)))),
    body,
  );

/** A whole number, also in Arabic-Indic digits; NaN for anything else. @param {string} text */
export function wholeNumber(text) {
  const digits = text.trim().replace(/[\u0660-\u0669\u06f0-\u06f9]/gu, (digit) => String(digit.charCodeAt(0) & 15));
  return /^\d+$/.test(digits) ? Number(digits) : NaN;
}

/** Blocks the dialog during `work`, and shows its error in `problem`. @param {Element} problem @param {() => Promise<unknown>} work */
export async function attempt(problem, work) {
  setText(problem, '');
  try {
    await whileSaving(problem, work());
  } catch (error) {
    setText(problem, /** @type {Error} */ (error).message);
  }
}
