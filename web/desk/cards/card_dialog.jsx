// One voting card: the name that goes with it, and reissuing, revoking and printing it.

import { el, setText } from '../../shared/dom.js';
import { openDialog } from '../widgets/dialog.js';
import { openPrintDialog } from './print_dialog.jsx';
import { inFours } from './printing.jsx';
import { isSurveyRunning } from './reissue.js';
import { attempt, buttonOf, labelled } from './widgets.jsx';

/** @typedef {import('./card_list.js').Row} Row */

const TEXTS = /** @type {const} */ (['name', 'org', 'proxy']);

/** Asks before a step that cannot be undone. @param {import('../../shared/i18n.js').I18n} i18n @param {string} step @param {string} text @param {() => unknown} run */
export function confirmStep(i18n, step, text, run) {
  openDialog(i18n, {
    name: `confirm-${step}`,
    title: i18n.t(`cards_${step}`),
    body: [el('p', null, text)],
    answers: [
      { act: 'cancel', label: i18n.t('cancel') },
      { act: 'confirm', label: i18n.t(`cards_${step}`), tone: 'danger', run: () => void run() },
    ],
  });
}

/** @param {import('../state/context.js').Desk} desk @param {import('./card_list.js').CardList} list @param {number} card */
export function openCardDialog(desk, list, card) {
  const { i18n } = desk,
    { state } = list.cards[card - 1],
    rowIn = (/** @type {Row[]} */ rows) => rows.find((row) => row.card === card);
  let original = rowIn(list.rows);
  const inputs = TEXTS.map((name) =>
      el('input', { class: 'input', name, dir: 'auto', autocomplete: 'off', value: original?.[name] }),
    ),
    problem = el('p', { class: 'wrong', role: 'alert' });

  /** @param {string[]} texts in the order of TEXTS; all empty erases the row */
  async function save([name, org, proxy]) {
    if (name === '' && org + proxy !== '') throw new Error(i18n.t('cards_name_needed'));
    await list.changeRows((rows) => {
      const now = rowIn(rows);
      if (TEXTS.some((field) => now?.[field] !== original?.[field])) {
        original = now; // so that saving again replaces it
        throw new Error(
          i18n.t('cards_row_changed', {
            text: TEXTS.map((field) => now?.[field])
              .filter(Boolean)
              .join(' · '),
          }),
        );
      }
      const row = {
        card,
        name,
        ...(org ? { org } : {}),
        ...(proxy ? { proxy } : {}),
        ...(now?.present ? { present: true } : {}),
      };
      return [...rows.filter((other) => other !== now), ...(name ? [row] : [])];
    });
    close();
  }

  /** @param {'reissue' | 'revoke'} step @param {() => string} warning its key */
  const stepButton = (step, warning) =>
    buttonOf(step, i18n.t(`cards_${step}`), () =>
      confirmStep(i18n, step, i18n.t(warning(), { card }), () =>
        attempt(problem, async () => {
          await list.run({ do: step, card });
          close();
          if (step === 'reissue') openPrintDialog(desk, list, card, card);
        }),
      ),
    );

  function reissueWarning() {
    if (list.cards[card - 1].claimed_at === undefined) return 'cards_reissue_unclaimed';
    return isSurveyRunning(desk.state) ? 'cards_reissue_survey' : 'cards_reissue_claimed';
  }

  const digits = el('p', { class: 'code', dir: 'ltr' });
  const { close } = openDialog(i18n, {
    name: 'card',
    title: `${i18n.t('cards_number', { card })} · ${i18n.t(`cards_state_${state}`)}`,
    body: [
      ...TEXTS.map((field, at) => labelled(i18n.t(`cards_field_${field}`), inputs[at])),
      el('p', { class: 'soft small' }, i18n.t('cards_proxy_hint')),
      el(
        'div',
        { class: 'row' },
        state === 'unclaimed' &&
          buttonOf('print-card', i18n.t('cards_print_now'), () => openPrintDialog(desk, list, card, card)),
        // Only on request, because the console may be mirrored on the projector.
        state === 'unclaimed' &&
          buttonOf('show-digits', i18n.t('cards_show_digits'), () =>
            setText(digits, inFours(list.cards[card - 1].code)),
          ),
        stepButton('reissue', reissueWarning),
        state !== 'revoked' && stepButton('revoke', () => 'cards_revoke_warning'),
      ),
      digits,
    ],
    foot: el(
      'div',
      { class: 'row cards-foot' },
      problem,
      original &&
        buttonOf('erase-name', i18n.t('cards_erase_name'), () => attempt(problem, () => save(['', '', ''])), 'quiet'),
      buttonOf(
        'save-card',
        i18n.t('cards_save'),
        () => attempt(problem, () => save(inputs.map(({ value }) => value.trim()))),
        'act',
      ),
    ),
  });
}
