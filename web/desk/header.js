// The head of the desk: which workshop, how one joins it, where its other pages are, and the switches of this page.

import { languageSelect } from '../shared/controls.js';
import { el, setAttr, setShown, setText, setWords } from '../shared/dom.js';
import { icon } from '../shared/icons.js';
import { markElement } from '../shared/mark.js';
import { inDigits } from '../shared/numbers.js';
import { nearby, savedAdminKey } from '../shared/page_keys.js';
import { showSampleLabel } from '../shared/sample_label.js';
import { createDoorStrip } from './access/door.js';
import { createMenu } from './widgets/menu.js';
import { labelWithPending } from './questions/questions_pane.js';
import { QUESTIONS_PANE } from './state/ui.js';

/** Not earlier: a short gap is nobody's business. */
const LOST_MS = 3000;

/** @param {import('./state/context.js').Desk} desk @returns {import('./state/context.js').Part} */
export function createHeader(desk) {
  const { i18n, theme } = desk;
  const title = el('bdi'),
    sample = el('span', { class: 'chip chip-sample' });
  const link = el('span', { class: 'chip chip-kept', role: 'status' });
  const pending = el('button', {
    type: 'button',
    class: 'chip chip-kept head-pending',
    onclick() {
      desk.change(QUESTIONS_PANE);
      document.querySelector('.agenda')?.scrollIntoView();
    },
  });
  const code = el('bdi', { class: 'code join-code' }),
    host = el('bdi', { class: 'join-host', dir: 'ltr' });
  const join = el(
    'button',
    {
      type: 'button',
      class: 'join',
      'data-act': 'addresses',
      title: i18n.t('addresses'),
      'aria-haspopup': 'dialog',
      onclick: desk.dialogs.addresses,
    },
    el('span', { class: 'join-label' }, i18n.t('join_code')),
    code,
    host,
  );
  const links = el(
    'button',
    {
      type: 'button',
      class: 'button button-quiet head-links',
      'data-act': 'links',
      'aria-haspopup': 'dialog',
      onclick: desk.dialogs.addresses,
    },
    i18n.t('addresses'),
  );
  const stage = pageLink('stage', i18n.t('page_stage')),
    records = pageLink('records', i18n.t('page_records'));
  const language = languageSelect(i18n);
  const view = createMenu();
  const door = createDoorStrip(desk);
  const root = el(
    'header',
    { class: 'head' },
    markElement(),
    savedAdminKey() !== '' &&
      el(
        'a',
        {
          class: 'head-link head-home',
          href: '/desk',
          'data-act': 'all-workshops',
          'aria-label': i18n.t('all_workshops'),
        },
        icon('back'),
        el('span', null, i18n.t('all_workshops')),
      ),
    el('h1', { class: 'head-title' }, title),
    sample,
    link,
    pending,
    el('div', { class: 'head-end' }, join, links, stage, records, language, view.root),
    door.root,
  );

  function update() {
    const { workshop, join: way, pages } = desk.state;
    setWords(title, i18n.pick(workshop?.title));
    showSampleLabel(sample, i18n, workshop, 'sample');
    const { phase, lost_ms } = desk.ui.link;
    setText(link, phase !== 'open' && lost_ms >= LOST_MS ? i18n.t('reconnecting') : '');
    setShown(link, phase !== 'open' && lost_ms >= LOST_MS);
    setText(code, inDigits((workshop?.code ?? '').replace(/(\d{3})(\d{3})/, '$1\u00a0$2'), i18n.digits));
    setText(pending, labelWithPending(desk, 'qa_short'));
    setText(host, way?.host ?? '');
    setAttr(stage, 'href', nearby(pages?.stage));
    setAttr(records, 'href', nearby(pages?.records));
    const is_dark = theme.current === 'dark';
    view.update(i18n.t('console_menu'), [
      {
        act: 'theme',
        label: i18n.t(is_dark ? 'theme_light' : 'theme_dark'),
        icon: is_dark ? 'sun' : 'moon',
        tone: 'quiet',
        run() {
          theme.toggle();
          update();
        },
      },
      { act: 'full', label: i18n.t('key_full'), icon: 'full', tone: 'quiet', run: () => desk.commands.run('full') },
      { act: 'keys', label: i18n.t('keys_title'), icon: 'keys', tone: 'quiet', run: desk.dialogs.keys },
    ]);
    door.update();
  }
  return { root, update };
}

/** @param {string} name @param {string} label */
function pageLink(name, label) {
  return el(
    'a',
    { class: 'head-link', 'data-act': `open-${name}`, target: '_blank', rel: 'noopener' },
    label,
    icon('out'),
  );
}
