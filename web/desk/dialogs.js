// The dialogs that only ask or tell: the list of keys, the addresses, and the two questions before something goes away.

import { el } from '../shared/dom.js';
import { icon } from '../shared/icons.js';
import { inDigits } from '../shared/numbers.js';
import { nearby } from '../shared/page_keys.js';
import { qrElement } from '../shared/qr.js';
import { reopen } from './live/actions.js';
import { openAnnulForm } from './live/annul_form.js';
import { openImportDialog } from './deck/deck_dialogs.jsx';
import { wouldOrphan } from './projects/progress.js';
import { openRepeatDialog } from './projects/repeat_dialog.jsx';
import { copyButton } from './widgets/copy.js';
import { openDialog } from './widgets/dialog.js';
import { createHostChoice } from './access/host_choice.js';
import { openLatecomersForm } from './access/latecomers_form.js';
import { createMenu } from './widgets/menu.js';
import { openNewKeys } from './access/new_keys.js';
import { openTabletDialog } from './access/tablet_dialog.js';
import { openAmendForm } from './editor/amend_form.jsx';
import { addSlide, addVote, editCosts, editItem } from './prepare/commands.js';
import { canReopen, isWritten } from './state/ui.js';
import { verbOf } from './state/verbs.js';
import { openEndDialog, openStartDialog } from './survey/survey_dialogs.js';
import { openUseDialog } from './survey/use_dialog.js';
import { openWorkshopForm } from './editor/workshop_form.jsx';

/** @typedef {import('./state/context.js').Desk} Desk */
/** @typedef {import('../shared/wire.js').Item} Item */

/** @param {Desk} desk @param {string} key of this page @param {(on: boolean) => void} setSingles @returns {import('./state/context.js').Dialogs} */
export function createDialogs(desk, key, setSingles) {
  const { i18n } = desk;
  return {
    keys() {
      if (document.querySelector('dialog[open]')) return;
      const [onward, back] = i18n.dir === 'rtl' ? ['←', '→'] : ['→', '←'];
      /** @type {[string[], string][]} */
      const rows = [
        [['Space', onward, '↓', 'PgDn'], 'key_step'],
        [[back, '↑', 'PgUp'], 'key_previous'],
        [['C'], 'key_close'],
        [['R'], 'key_reveal'],
        [['Z'], 'key_freeze'],
        [['L'], 'key_lock'],
        [['J'], 'key_sort'],
        [['Q'], 'key_qr'],
        [['P'], 'key_plan'],
        [['B', '.'], 'key_black'],
        [['F'], 'key_full'],
        [['?'], 'key_keys'],
      ];
      const singles = el('input', {
        type: 'checkbox',
        checked: desk.ui.singles,
        'data-act': 'toggle-singles',
        onchange: () => setSingles(singles.checked),
      });
      openDialog(i18n, {
        name: 'keys',
        title: i18n.t('keys_title'),
        body: [
          el(
            'table',
            { class: 'keys' },
            el(
              'tbody',
              null,
              ...rows.map(([caps, words]) =>
                el(
                  'tr',
                  null,
                  el('td', null, ...caps.map((cap) => el('kbd', { class: 'cap' }, cap))),
                  el('th', { scope: 'row' }, i18n.t(words)),
                ),
              ),
            ),
          ),
          el('label', { class: 'check' }, singles, el('span', null, i18n.t('letters_on'))),
          el('p', { class: 'soft small' }, i18n.t('keys_note')),
        ],
      });
    },
    addresses() {
      const { join, pages, workshop } = desk.state;
      if (!join) return;
      const code = inDigits((workshop?.code ?? '').replace(/(\d{3})(\d{3})/, '$1\u00a0$2'), i18n.digits);
      /** @type {[string, string][]} */
      const rows = [
        ['phone', pages?.phone ?? join.url],
        ...(pages
          ? /** @type {[string, string][]} */ ([
              ['stage', pages.stage],
              ['records', pages.records],
              ['desk', pages.desk],
            ])
          : []),
        ['check', new URL('/check', join.url).href],
      ];
      const menu = createMenu();
      menu.update(i18n.t('keys_menu'), [
        {
          act: 'new-keys',
          label: i18n.t('new_keys'),
          detail: i18n.t('new_keys_is'),
          icon: 'lock',
          tone: 'quiet',
          run: () => {
            close();
            openNewKeys(desk, key);
          },
        },
      ]);
      const { close } = openDialog(i18n, {
        name: 'addresses',
        wide: true,
        foot: menu.root,
        title: i18n.t('addresses'),
        body: [
          el(
            'div',
            { class: 'addresses' },
            el(
              'figure',
              { class: 'address-qr' },
              qrElement(join.qr, i18n.t('qr_join')),
              el('figcaption', null, el('bdi', { class: 'code' }, code), el('bdi', { dir: 'ltr' }, join.host)),
              createHostChoice(desk, () => close()),
            ),
            el('dl', { class: 'address-list' }, ...rows.map(([name, url]) => addressRow(name, url))),
          ),
          el('p', { class: 'soft small' }, i18n.t('keys_copied')),
        ],
      });
    },
    startSurvey: () => openStartDialog(desk),
    endSurvey: () => openEndDialog(desk),
    useSurvey: () => void openUseDialog(desk),
    tablet: () => openTabletDialog(desk),
    cards: () =>
      void import('./cards/cards.jsx').then(
        ({ openCards }) => openCards(desk, key),
        () => desk.notices.refuse(i18n.t('no_answer')),
      ),
    newVote: () => addVote(desk),
    newSlide: () => addSlide(desk),
    importDeck: () => openImportDialog(desk),
    workshop: () => openWorkshopForm(desk),
    edit: (item) => editItem(desk, item),
    costs: (what, after) => editCosts(desk, what, after),
    amend: (item) => openAmendForm(desk, item),
    annul: (item) => openAnnulForm(desk, item),
    latecomers: (item) => void openLatecomersForm(desk, item),
    remove: (item) =>
      void openDialog(i18n, {
        name: 'remove',
        title: i18n.t('remove_title'),
        body: [el('p', null, i18n.t('remove_text', { title: i18n.pick(item.title).text }))],
        answers: [
          { act: 'cancel', label: i18n.t('cancel') },
          {
            act: 'remove-sure',
            label: i18n.t('remove_sure'),
            tone: 'danger',
            run: () => {
              desk.perform({ do: 'remove', item: item.id });
              desk.change({ selected: null });
            },
          },
        ],
      }),
    reopen: keepingPlan(
      (item) =>
        void openDialog(i18n, {
          name: 'reopen',
          title: i18n.t('reopen_title'),
          body: [el('p', null, i18n.t('reopen_text'))],
          answers: [
            { act: 'cancel', label: i18n.t('cancel') },
            {
              act: 'reopen-sure',
              label: i18n.t('reopen_sure'),
              tone: 'danger',
              run: () => void desk.commands.reopen(item),
            },
            { act: 'round-sure', label: i18n.t('act_round'), tone: 'act', run: () => newRound(item) },
          ],
        }),
    ),
    round: keepingPlan(
      (item) =>
        void openDialog(i18n, {
          name: 'round',
          title: i18n.t('round_title', { n: item.round + 1 }),
          body: [el('p', null, i18n.t(isWritten(item) ? 'round_text_written' : 'round_text', { n: item.round }))],
          answers: [
            { act: 'cancel', label: i18n.t('cancel') },
            {
              act: 'round-sure',
              label: i18n.t('round_sure'),
              tone: isWritten(item) ? 'plain' : 'act',
              run: () => newRound(item),
            },
            ...(isWritten(item) && canReopen(item) ? [continuing(item)] : []),
          ],
        }),
    ),
  };

  /** Warns first if another result would separate tracked projects from the plan. @param {(item: Item) => void} repeat */
  function keepingPlan(repeat) {
    return (/** @type {Item} */ item) =>
      wouldOrphan(desk.state, item) ? openRepeatDialog(desk, key, () => repeat(item)) : repeat(item);
  }

  /** The choice that keeps what was written. @param {Item} item @returns {import('./widgets/dialog.js').Answer} */
  function continuing(item) {
    const label = i18n.t(verbOf(item, 'open_again'));
    return { act: 'reopen-sure', label, tone: 'act', run: () => void reopen(desk, item) };
  }

  /** @param {Item} item */
  function newRound(item) {
    desk.perform({ do: 'round', item: item.id });
    desk.change({ round: null });
  }

  /** @param {string} name @param {string} url */
  function addressRow(name, url) {
    return el(
      'div',
      { class: 'address' },
      el('dt', null, i18n.t(`page_${name}`), el('span', { class: 'small soft' }, i18n.t(`page_${name}_is`))),
      el('dd', null, el('bdi', { class: 'address-url', dir: 'ltr' }, url.split('#')[0])),
      el(
        'dd',
        { class: 'row' },
        copyButton(i18n, name, url),
        el(
          'a',
          { class: 'button', href: nearby(url), target: '_blank', rel: 'noopener', 'data-act': `visit-${name}` },
          i18n.t('visit'),
          icon('out'),
        ),
      ),
    );
  }
}
