// One voting card: the name that goes with it, and reissuing, revoking and printing it.

import { useRef, useState } from 'preact/hooks';
import { ButtonRow } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { Dialog, confirmDialog, useClose } from '../components/dialog.jsx';
import { Checkbox, TextField } from '../components/fields.jsx';
import { ErrorText } from '../components/text.jsx';
import { inFours } from './attendees.js';
import { openPrintDialog } from './print_dialog.jsx';
import { isSurveyRunning } from './reissue.js';

const FIELDS = /** @type {const} */ (['name', 'org', 'proxy']);

/**
 * Asks before a step that cannot be undone.
 * @param {Desk} desk @param {string} step @param {string} text @param {() => Promise<unknown>} work
 * @param {() => unknown} [then] once the question has closed
 */
export function confirmStep(desk, step, text, work, then = () => {}) {
  const title = desk.t(`cards_${step}`),
    run = () => work().then(() => setTimeout(then));
  confirmDialog(desk, { name: `confirm-${step}`, title, text, act: 'confirm', tone: 'danger', run });
}

/** @param {{list: CardList, card: number}} props */
export function CardDialog({ list, card }) {
  const desk = useDesk(),
    { t } = desk,
    close = useClose();
  const { state, code, claimed_at, on_paper = false } = list.cards[card - 1];
  const rowIn = (/** @type {typeof list.rows} */ rows) => rows.find((row) => row.card === card);
  const seen = useRef(rowIn(list.rows));
  const [texts, setTexts] = useState(FIELDS.map((field) => seen.current?.[field] ?? ''));
  // Only on request, because the console may be mirrored on the projector.
  const [shows_digits, showDigits] = useState(false);

  /** @param {string[]} fields in the order of FIELDS; all empty erases the row */
  async function save([name, org, proxy]) {
    if (!name && (org || proxy)) throw new Error(t('cards_name_needed'));
    await list.changeRows((rows) => {
      const now = rowIn(rows);
      if (FIELDS.some((field) => now?.[field] !== seen.current?.[field])) {
        seen.current = now; // so that saving again replaces it
        throw new Error(t('cards_row_changed', { text: FIELDS.flatMap((field) => now?.[field] ?? []).join(' · ') }));
      }
      const row = { card, name, ...(org && { org }), ...(proxy && { proxy }), ...(now?.present && { present: true }) };
      return [...rows.filter((other) => other !== now), ...(name ? [row] : [])];
    });
  }
  const [mode_error, setModeError] = useState({ message: '' });
  const setOnPaper = (/** @type {boolean} */ on) =>
    list
      .run({ do: 'card_mode', card, mode: on ? 'paper' : 'phone' })
      .then(() => setModeError({ message: '' }), setModeError);
  const print = () => openPrintDialog(desk, list, card, card);
  /** @param {'reissue' | 'revoke'} step @param {string} warning its key */
  function stepButton(step, warning) {
    const then = () => [close(), step === 'reissue' && print()],
      run = () => confirmStep(desk, step, t(warning, { card }), () => list.run({ do: step, card }), then);
    return { act: step, label: t(`cards_${step}`), run };
  }
  const reissued = claimed_at === undefined ? 'unclaimed' : isSurveyRunning(desk.state) ? 'survey' : 'claimed';

  return (
    <Dialog
      name="card"
      title={`${t('cards_number', { card })} · ${t(`cards_state_${state}`)}`}
      submit="save-card"
      actions={[
        seen.current && { act: 'erase-name', label: t('cards_erase_name'), tone: 'quiet', run: () => save([]) },
        { act: 'save-card', label: t('cards_save'), tone: 'act', run: () => save(texts.map((text) => text.trim())) },
      ]}
    >
      {FIELDS.map((field, at) => (
        <TextField
          key={field}
          name={field}
          label={t(`cards_field_${field}`)}
          hint={field === 'proxy' && t('cards_proxy_hint')}
          value={texts[at]}
          onChange={(typed) => setTexts(texts.map((text, other) => (other === at ? typed : text)))}
        />
      ))}
      {state !== 'revoked' && !desk.state.workshop?.self_paced && (
        <Checkbox
          act="card-on-paper"
          label={t('card_on_paper')}
          hint={t('card_on_paper_is')}
          checked={on_paper}
          onChange={setOnPaper}
        />
      )}
      <ErrorText>{mode_error.message}</ErrorText>
      <ButtonRow
        list={[
          state === 'unclaimed' && { act: 'print-card', label: t('cards_print_now'), run: print },
          state === 'unclaimed' && { act: 'show-digits', label: t('cards_show_digits'), run: () => showDigits(true) },
          stepButton('reissue', `cards_reissue_${reissued}`),
          state !== 'revoked' && stepButton('revoke', 'cards_revoke_warning'),
        ]}
      />
      {shows_digits && <p class="code">{inFours(code)}</p>}
    </Dialog>
  );
}
