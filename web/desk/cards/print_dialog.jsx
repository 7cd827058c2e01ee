// Asks which voting cards to print, and warns that their QR codes contain this computer's present address.

import { el, setText } from '../../shared/dom.js';
import { openDialog } from '../widgets/dialog.js';
import { printCards, removePrintout } from './printing.jsx';
import { attempt, buttonOf, labelled, wholeNumber } from './widgets.jsx';

const CARDS_PER_REQUEST = 100;

/**
 * @param {import('../state/context.js').Desk} desk @param {import('./card_list.js').CardList} list
 * @param {number} first @param {number} last the range that is offered
 */
export function openPrintDialog(desk, list, first, last) {
  const { i18n } = desk,
    { url = '', host = '', alone } = desk.state.join ?? {};
  const [from, to] = [first, last].map((value, at) =>
    el('input', { class: 'input', name: at === 0 ? 'first' : 'last', inputmode: 'numeric', value }),
  );
  const with_names = el('input', { type: 'checkbox', name: 'names', checked: true }),
    problem = el('p', { class: 'wrong', role: 'alert' }),
    progress = el('p', { class: 'soft', role: 'status' });

  async function prepare() {
    const [start, end] = [from.value, to.value].map(wholeNumber);
    if (!(start >= 1 && start <= end && end <= list.cards.length))
      throw new Error(i18n.t('cards_bad_range', { most: list.cards.length }));
    const cards = [];
    for (let at = start; at <= end && dialog.open; at += CARDS_PER_REQUEST) {
      setText(progress, i18n.t('cards_preparing', { done: at - start, all: end - start + 1 }));
      cards.push(...(await list.withQr(at, Math.min(CARDS_PER_REQUEST, end - at + 1), url)));
    }
    setText(progress, '');
    const unclaimed = cards.filter(({ state }) => state === 'unclaimed');
    if (unclaimed.length === 0) throw new Error(i18n.t('cards_none_to_print'));
    if (dialog.open) await printCards(desk, unclaimed, with_names.checked ? list.rows : [], url);
  }

  const { dialog } = openDialog(i18n, {
    name: 'print-cards',
    title: i18n.t('cards_print'),
    body: [
      el('p', { class: 'cards-warning' }, i18n.t(alone ? 'cards_no_network' : 'cards_address', { host })),
      el('div', { class: 'cards-fields' }, labelled(i18n.t('cards_from'), from), labelled(i18n.t('cards_to'), to)),
      list.rows.length > 0 && el('label', { class: 'check' }, with_names, i18n.t('cards_print_names')),
      el('p', { class: 'soft small' }, i18n.t('cards_print_hint')),
      progress,
    ],
    foot: el(
      'div',
      { class: 'row cards-foot' },
      problem,
      buttonOf('print', i18n.t('cards_print_now'), () => attempt(problem, prepare), 'act'),
    ),
  });
  dialog.addEventListener('close', removePrintout);
}
