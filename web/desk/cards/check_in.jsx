// The searchable table of cards and people, for checking participants in.

import { el, keyed, setAttr, setText } from '../../shared/dom.js';
import { openCardDialog } from './card_dialog.jsx';
import { isPresent } from './card_list.js';
import { containsWords, nameWords } from './name_form.js';
import { groupName } from './printing.jsx';
import { buttonOf, labelled, tableOf, wholeNumber } from './widgets.jsx';

/** @typedef {{card: import('./card_list.js').Card, row: import('./card_list.js').Row | undefined}} Line */

const LINES_SHOWN = 100;

/** @param {import('../state/context.js').Desk} desk @param {import('./card_list.js').CardList} list @param {Element} problem */
export function createCheckIn(desk, list, problem) {
  const { i18n } = desk;
  const search = el('input', {
      class: 'input',
      type: 'search',
      name: 'search',
      dir: 'auto',
      autocomplete: 'off',
      oninput: () => update(),
    }),
    body = el('tbody'),
    more = el('p', { class: 'soft small', role: 'status' }),
    headings = ['card', 'name', 'org', 'group', 'state', 'present'].map((key) => i18n.t(`cards_field_${key}`));
  /** @type {Map<number, boolean>} ticks that are being saved */
  const saving = new Map();
  let saved = Promise.resolve();

  /** One save at a time, so that quick ticks do not conflict with each other. @param {number} card @param {boolean} present */
  function tick(card, present) {
    saving.set(card, present);
    setText(problem, '');
    saved = saved
      .then(() =>
        list.changeRows((rows) =>
          rows.map((row) => (row.card === card ? { ...row, present: present || undefined } : row)),
        ),
      )
      .catch((error) => setText(problem, error.message))
      .then(() => {
        if (saving.get(card) === present) saving.delete(card);
        update();
      });
  }

  /** @param {Line} line */
  function createLine({ card: { card } }) {
    const box = el('input', {
        type: 'checkbox',
        'aria-label': i18n.t('cards_mark_present', { card }),
        onchange: () => tick(card, box.checked),
      }),
      open = buttonOf('open-card', String(card), () => openCardDialog(desk, list, card));
    setAttr(open, 'aria-label', i18n.t('cards_number', { card }));
    return el(
      'tr',
      { 'data-card': card },
      el('td', null, open),
      el('td', null, el('bdi'), el('bdi', { class: 'cards-proxy soft small', dir: i18n.dir })),
      ...[1, 2, 3].map(() => el('td', null, el('bdi'))),
      el('td', null, el('label', { class: 'check' }, box)),
    );
  }

  /** @param {Element} node @param {Line} line */
  function updateLine(node, { card, row }) {
    const proxy = row?.proxy ? i18n.t('cards_by_proxy', { name: row.proxy }) : '',
      texts = [
        row?.name ?? '',
        proxy,
        row?.org ?? '',
        groupName(desk, card.group),
        i18n.t(`cards_state_${card.state}`),
      ],
      box = /** @type {HTMLInputElement} */ (node.querySelector('input'));
    node.querySelectorAll('bdi').forEach((cell, at) => setText(cell, texts[at]));
    setAttr(node, 'data-state', card.state);
    box.checked = saving.get(card.card) ?? isPresent(card, row);
    box.disabled = !row || card.claimed_at !== undefined;
  }

  function update() {
    const rows = new Map(list.rows.map((row) => [row.card, row])),
      number = wholeNumber(search.value),
      terms = nameWords(search.value);
    /** @param {Line} line */
    const matches = ({ card, row }) => {
      if (terms.length === 0 || !Number.isNaN(number)) return terms.length === 0 || card.card === number;
      return containsWords([row?.name, row?.org, row?.proxy, groupName(desk, card.group)], terms);
    };
    const lines = list.cards.map((card) => ({ card, row: rows.get(card.card) })).filter(matches);
    keyed(body, lines.slice(0, LINES_SHOWN), ({ card }) => String(card.card), createLine, updateLine);
    const hidden = lines.length - LINES_SHOWN;
    setText(
      more,
      hidden > 0 ? i18n.t('cards_more', { n: hidden }) : lines.length === 0 ? i18n.t('cards_no_match') : '',
    );
  }

  return {
    root: el('div', { class: 'cards-part' }, labelled(i18n.t('cards_search'), search), tableOf(headings, body), more),
    update,
  };
}
