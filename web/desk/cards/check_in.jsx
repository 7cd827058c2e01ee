// The searchable table of cards and people, for checking participants in.

import { useRef, useState } from 'preact/hooks';
import { useDesk } from '../components/context.js';
import { showDialog } from '../components/dialog.jsx';
import { Checkbox, TextField } from '../components/fields.jsx';
import { Note, Status } from '../components/text.jsx';
import { attendeesOf, findAttendees, groupName, isPresent } from './attendees.js';
import { CardDialog } from './card_dialog.jsx';
import { Table, TextCells } from './table.jsx';

const ROWS_SHOWN = 100;
const HEADINGS = ['card', 'name', 'org', 'group', 'state', 'present'].map((key) => `cards_field_${key}`);

/** @param {{list: CardList, onError: (error: Error | null) => void}} props */
export function CheckIn({ list, onError }) {
  const desk = useDesk(),
    { t, dir } = desk.i18n;
  const [query, setQuery] = useState('');
  const [saving, setSaving] = useState(/** @type {Record<number, boolean | undefined>} */ ({})); // ticks, by card
  const saved = useRef(Promise.resolve());
  const found = findAttendees(attendeesOf(list), query, (id) => groupName(desk, id)),
    unlisted = found.length - ROWS_SHOWN;

  /** One save at a time, so that quick ticks do not conflict with each other. @param {number} card @param {boolean} present */
  function tick(card, present) {
    setSaving((ticks) => ({ ...ticks, [card]: present }));
    onError(null);
    saved.current = saved.current
      .then(() =>
        list.changeRows((rows) =>
          rows.map((row) => (row.card === card ? { ...row, present: present || undefined } : row)),
        ),
      )
      .catch(onError)
      .then(() => setSaving((ticks) => (ticks[card] === present ? { ...ticks, [card]: undefined } : ticks)));
  }

  return (
    <div class="field-stack">
      <TextField name="search" type="search" label={t('cards_search')} value={query} onChange={setQuery} />
      {!desk.state.workshop?.self_paced && <Note text={t('cards_leavers')} />}
      <Table headings={HEADINGS}>
        {found.slice(0, ROWS_SHOWN).map((attendee) => {
          const { card, state, row } = attendee;
          return (
            <tr key={card} data-card={card} data-state={state}>
              <td>
                <button
                  type="button"
                  class="button num"
                  data-act="open-card"
                  aria-label={t('cards_number', { card })}
                  onClick={() => showDialog(desk, () => <CardDialog list={list} card={card} />)}
                >
                  {card}
                </button>
              </td>
              <td>
                <bdi>{row?.name}</bdi>
                <bdi class="soft small" dir={/** @type {'ltr'} */ (dir)}>
                  {row?.proxy && t('cards_by_proxy', { name: row.proxy })}
                </bdi>
              </td>
              <TextCells texts={[row?.org, groupName(desk, attendee.group)]} />
              <td class="card-state">
                {t(attendee.on_paper && state !== 'revoked' ? 'card_on_paper' : `cards_state_${state}`)}
              </td>
              <td>
                <Checkbox
                  label=""
                  aria-label={t('cards_mark_present', { card })}
                  checked={saving[card] ?? isPresent(attendee)}
                  disabled={!row || attendee.on_paper || attendee.claimed_at !== undefined}
                  onChange={(present) => tick(card, present)}
                />
              </td>
            </tr>
          );
        })}
      </Table>
      <Status text={unlisted > 0 ? t('cards_more', { n: unlisted }) : found.length === 0 && t('cards_no_match')} />
    </div>
  );
}
