// The categories of an ideas vote in the vote form: none, the SWOT preset, or two to six with names of one's own.

import { isSwot } from '../../shared/categories.js';
import { iconButton } from '../../shared/controls.js';
import { el, setShown } from '../../shared/dom.js';
import { icon } from '../../shared/icons.js';
import { setButtons } from '../widgets/button.js';
import { CATEGORIES, SWOT_CATEGORIES } from './catalogue.js';

/** @typedef {{id: string, name: string}} CategoryRow `id` is empty for a new one */

/**
 * @param {import('../../shared/i18n.js').I18n} i18n
 * @param {CategoryRow[]} first
 * @param {(rows: CategoryRow[]) => void} onChange
 * @returns {HTMLElement}
 */
export function createCategoryFields(i18n, first, onChange) {
  let rows = first;
  const blank = () => ({ id: '', name: '' });
  const presets = el('div', { class: 'segments' });
  const list = el('ol', { class: 'category-rows' });
  const add = el(
    'button',
    {
      type: 'button',
      class: 'button button-quiet',
      'data-act': 'category-add',
      onclick() {
        replace([...rows, blank()]);
        list.lastElementChild?.querySelector('input')?.focus();
      },
    },
    icon('plus'),
    i18n.t('category_add'),
  );
  /** What was typed under each preset, so that trying another one loses nothing. @type {Record<string, CategoryRow[]>} */
  const typed = {
    none: [],
    swot: SWOT_CATEGORIES.map(({ id, name }) => ({ id, name: i18n.pick(name).text })),
    custom: [blank(), blank()],
  };
  const preset = () => (rows.length === 0 ? 'none' : isSwot(rows) ? 'swot' : 'custom');

  /** @param {CategoryRow[]} next */
  function replace(next) {
    typed[preset()] = rows;
    rows = next;
    draw();
    onChange(rows);
  }

  /** @param {CategoryRow} row @param {number} at */
  function createRow(row, at) {
    const input = el('input', {
      class: 'input',
      dir: 'auto',
      autocomplete: 'off',
      maxlength: 60,
      value: row.name,
      placeholder: ' ',
      'aria-label': i18n.t('category_number', { number: at + 1 }),
      'data-field': 'categories',
      oninput() {
        rows = rows.map((old, index) => (index === at ? { ...old, name: input.value } : old));
        onChange(rows);
      },
    });
    const remove = iconButton(
      'category-remove',
      () => {
        replace(rows.filter((_, index) => index !== at));
        add.focus();
      },
      i18n.t('category_remove', { number: at + 1 }),
    );
    remove.append(icon('cross'));
    remove.disabled = rows.length <= CATEGORIES.least;
    return el('li', null, input, remove);
  }

  function draw() {
    setButtons(
      presets,
      Object.keys(typed).map((name) => ({
        act: `categories-${name}`,
        label: i18n.t(`categories_${name}`),
        on: preset() === name,
        run: () => preset() !== name && replace(typed[name]),
      })),
    );
    list.replaceChildren(...rows.map(createRow));
    setShown(add, rows.length > 0 && rows.length < CATEGORIES.most);
  }

  draw();
  return el(
    'fieldset',
    { class: 'field plain category-fields' },
    el('legend', null, i18n.t('field_categories')),
    presets,
    list,
    add,
  );
}
