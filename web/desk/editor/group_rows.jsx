// The stakeholder groups, one a row: an empty row is always there for the next one, and a pasted list fills as many as it has lines.

import { el, setAttr, setShown } from '../../shared/dom.js';
import { icon } from '../../shared/icons.js';
import { linesIn } from '../paste/cells.js';

/** @typedef {import('./head_draft.js').GroupDraft} GroupDraft */

/** @returns {GroupDraft} */
const blank = () => ({ id: '', name: '', weight: '' });

/**
 * @param {import('../../shared/i18n.js').I18n} i18n @param {import('./head_draft.js').HeadDraft} draft
 * @param {(id: string) => boolean} isChosen people are in it, so it stays with its name
 * @param {() => void} onChange
 */
export function createGroupRows(i18n, draft, isChosen, onChange) {
  const root = el('ol', { class: 'group-rows' });

  /** @param {number} [focus] the row to go on in */
  function draw(focus) {
    if (draft.groups[draft.groups.length - 1]?.name !== '') draft.groups.push(blank());
    root.replaceChildren(...draft.groups.map(row));
    if (focus !== undefined) root.children[focus]?.querySelector('input')?.focus();
  }

  /** @param {GroupDraft} group @param {number} index */
  function row(group, index) {
    const chosen = group.id !== '' && isChosen(group.id);
    const name = el('input', {
      class: 'input',
      dir: 'auto',
      autocomplete: 'off',
      'data-field': 'group',
      value: group.name,
      placeholder: i18n.t('group_n', { n: index + 1 }),
      'aria-label': i18n.t('group_n', { n: index + 1 }),
      readonly: chosen,
      title: chosen ? i18n.t('group_chosen') : null,
      oninput: () => {
        group.name = name.value;
        setShown(away, group.name !== '' && !chosen);
        if (index === draft.groups.length - 1 && group.name !== '') {
          const next = blank();
          draft.groups.push(next);
          root.append(row(next, index + 1));
        }
        onChange();
      },
      onkeydown: (/** @type {KeyboardEvent} */ event) => {
        if (event.key !== 'Enter' || event.ctrlKey || event.metaKey || group.name === '') return;
        event.preventDefault();
        root.children[index + 1]?.querySelector('input')?.focus();
      },
      onpaste: (/** @type {ClipboardEvent} */ event) => {
        const lines = linesIn(event.clipboardData?.getData('text') ?? '').map((line) => line.trim());
        const names = lines.filter((line) => line !== '');
        if (names.length < 2 || chosen) return;
        event.preventDefault();
        const fresh = names.map((name_now) => ({ ...blank(), name: name_now }));
        draft.groups.splice(index, group.name === '' ? 1 : 0, ...fresh);
        draw(index + names.length);
        onChange();
      },
    });
    const weight = el('input', {
      class: 'input input-number num',
      inputmode: 'decimal',
      autocomplete: 'off',
      size: 3,
      dir: 'ltr',
      'data-field': 'weight',
      value: group.weight,
      placeholder: '1',
      'aria-label': i18n.t('group_weight', { group: group.name || i18n.t('group_n', { n: index + 1 }) }),
      oninput: () => {
        group.weight = weight.value;
        onChange();
      },
    });
    const away = el(
      'button',
      {
        type: 'button',
        class: 'icon-button',
        'data-act': 'remove-group',
        'aria-label': `${i18n.t('act_remove')}: ${group.name}`,
        onclick: () => {
          draft.groups.splice(draft.groups.indexOf(group), 1);
          draw(Math.min(index, draft.groups.length - 1));
          onChange();
        },
      },
      icon('cross'),
    );
    setShown(away, group.name !== '' && !chosen);
    return el('li', { 'data-group': group.id || null }, name, weight, away);
  }

  draw();
  return {
    root,
    update: () => setAttr(root, 'data-weigh', draft.weigh),
  };
}
