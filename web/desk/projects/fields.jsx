// The inputs for a project's answers, and how an answer and its name are displayed.

import { costText, dateText } from '../../shared/answers.js';
import { el, keyed, setAttr, setText } from '../../shared/dom.js';
import { costOf } from '../../shared/projects.js';
import { LENGTH_MAX, tidy } from './changes.js';

/** @typedef {import('../../shared/i18n.js').I18n} I18n */
/** @typedef {import('../../shared/wire.js').Item} Item */
/** @typedef {{root: HTMLElement, input: HTMLElement, get: () => string, set: (value: string) => void}} Field */

const MONTHS_OFFERED = 24;
const BANDS = 'abcdefghijklmnopqrstuvwxyz';

/** @param {string} name */
export const isText = (name) => name !== 'by' && name !== 'cost';

/** @param {I18n} i18n @param {string} name */
export const answerLabel = (i18n, name) => i18n.t(name === 'what' ? 'project_what' : `plan_${name}`);

/** @param {I18n} i18n @param {Item} item @param {string} name @param {string} value */
export function answerText(i18n, item, name, value) {
  if (name === 'by' && !Number.isNaN(Date.parse(value))) return dateText(i18n, value);
  const cost = name === 'cost' && costOf(item, value);
  return cost ? costText(i18n, cost, item.params?.money) : value;
}

/** Text over the limit is marked, never cut off. @param {I18n} i18n @param {string} id @param {string} label @param {string} [lang] @returns {Field} */
export function createTextField(i18n, id, label, lang) {
  const counter = el('span', { class: 'small soft num', id: `${id}-length` });
  const input = el('textarea', {
    class: 'input',
    id,
    lang,
    rows: 2,
    'data-field': id,
    'aria-describedby': counter.id,
    oninput: count,
  });
  function count() {
    const { length } = tidy(input.value);
    setText(counter, i18n.t('project_length', { used: length, most: LENGTH_MAX }));
    setAttr(input, 'aria-invalid', length > LENGTH_MAX ? 'true' : null);
    setAttr(input, 'dir', input.value ? 'auto' : null);
  }
  return {
    root: el(
      'div',
      { class: 'field' },
      el('div', { class: 'project-field-head' }, el('label', { for: id }, label), counter),
      input,
    ),
    input,
    get: () => input.value,
    set(value) {
      input.value = value;
      count();
    },
  };
}

/** A cost band, or a month or a day. @param {I18n} i18n @param {Item} item @param {string} name @param {number} now @returns {Field} */
export function createChoiceField(i18n, item, name, now) {
  const today = new Date(now);
  const offered =
    name === 'cost'
      ? [...BANDS].slice(0, Object.keys(item.params?.costs ?? {}).length + 1)
      : Array.from({ length: MONTHS_OFFERED }, (_, at) =>
          new Date(Date.UTC(today.getFullYear(), today.getMonth() + at)).toISOString().slice(0, 7),
        );
  const input = el('select', {
    class: 'input',
    id: 'project-answer',
    'data-field': 'project-answer',
    onchange: () => set(input.value),
  });
  const day = el('input', {
    class: 'input',
    type: 'date',
    max: '9999-12-31',
    oninput: () => day.value && choose(day.value),
  });
  /** @param {string} value */
  function choose(value) {
    keyed(input, [...new Set(['', ...(offered.includes(value) ? [] : [value]), ...offered])], String, (one) =>
      el('option', { value: one }, one ? answerText(i18n, item, name, one) : i18n.t('plan_missing')),
    );
    input.value = value;
  }
  /** @param {string} value */
  function set(value) {
    choose(value);
    day.value = value.length > 7 ? value : '';
  }
  return {
    root: el(
      'div',
      { class: 'project-choices' },
      el('div', { class: 'field' }, el('label', { for: input.id }, answerLabel(i18n, name)), input),
      name === 'by' && el('label', { class: 'field' }, el('span', null, i18n.t('project_day')), day),
    ),
    input,
    get: () => input.value,
    set,
  };
}
