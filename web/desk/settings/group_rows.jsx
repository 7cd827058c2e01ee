// The stakeholder groups, one a row. An empty row is always there for the next one, and a pasted list fills a row for each line.

import { useLayoutEffect, useRef } from 'preact/hooks';
import { IconButton } from '../components/button.jsx';
import { useI18n } from '../components/context.js';
import { linesIn } from '../paste/cells.js';

/** @typedef {import('../editor/head_draft.js').GroupDraft} Group */

/** @returns {Group} */
const newGroup = (name = '') => ({ id: '', name, weight: '' });

/** @param {import('./workshop_fields.jsx').Props} props */
export function GroupRows({ draft: { groups, weigh }, onChange, invalid, occupied = [] }) {
  const { t } = useI18n(),
    names = useRef(/** @type {(HTMLInputElement | null)[]} */ ([])),
    next_focus = useRef(-1);
  const rows = groups[groups.length - 1]?.name === '' ? groups : [...groups, newGroup()];
  useLayoutEffect(() => {
    names.current[next_focus.current]?.focus();
    next_focus.current = -1;
  });
  /** @param {number} at @param {Group[]} instead @param {number} [focus] the row to continue in */
  function replace(at, instead, focus = -1) {
    next_focus.current = focus;
    onChange({ groups: [...rows.slice(0, at), ...instead, ...rows.slice(at + 1)] });
  }
  /** @param {ClipboardEvent} event @param {number} at */
  function paste(event, at) {
    const pasted = linesIn(event.clipboardData?.getData('text') ?? '').flatMap((line) =>
      line.trim() ? [newGroup(line.trim())] : [],
    );
    if (pasted.length < 2 || occupied.includes(rows[at].id)) return;
    event.preventDefault();
    replace(at, rows[at].name === '' ? pasted : [...pasted, rows[at]], at + pasted.length);
  }
  /** @param {KeyboardEvent} event @param {number} at */
  function nextOnEnter(event, at) {
    if (event.key !== 'Enter' || event.ctrlKey || event.metaKey || rows[at].name === '') return;
    event.preventDefault();
    event.stopPropagation();
    names.current[at + 1]?.focus();
  }

  return (
    <ol class="group-rows field">
      {rows.map((group, at) => {
        const label = t('group_n', { n: at + 1 }),
          is_fixed = occupied.includes(group.id);
        return (
          <li key={at} data-group={group.id || undefined}>
            <input
              ref={(node) => void (names.current[at] = node)}
              class="input"
              dir="auto"
              autocomplete="off"
              data-field="group"
              aria-label={label}
              aria-invalid={invalid === 'group' && group.name !== ''}
              placeholder={label}
              title={is_fixed ? t('group_chosen') : undefined}
              readOnly={is_fixed}
              value={group.name}
              onInput={({ currentTarget }) => replace(at, [{ ...group, name: currentTarget.value }])}
              onKeyDown={(event) => nextOnEnter(event, at)}
              onPaste={(event) => paste(event, at)}
            />
            {weigh && group.name !== '' && (
              <input
                class="input"
                dir="ltr"
                autocomplete="off"
                inputmode="decimal"
                data-field="weight"
                aria-label={t('group_weight', { group: group.name })}
                aria-invalid={invalid === 'weight' && group.weight !== ''}
                placeholder="1"
                value={group.weight}
                onInput={({ currentTarget }) => replace(at, [{ ...group, weight: currentTarget.value }])}
              />
            )}
            {group.name !== '' && !is_fixed && (
              <IconButton
                act="remove-group"
                icon="cross"
                label={`${t('act_remove')}: ${group.name}`}
                run={() => replace(at, [], at)}
              />
            )}
          </li>
        );
      })}
    </ol>
  );
}
