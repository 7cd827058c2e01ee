// The workshops on this server, each with its links and actions. Archived ones are in a collapsed section.

import { el, setText } from '../../shared/dom.js';
import { icon } from '../../shared/icons.js';
import { inDigits } from '../../shared/numbers.js';
import { randomId } from '../../shared/random_id.js';
import { openDiscardDialog, openKeepEditsDialog } from '../rehearsal/dialogs.jsx';
import { openWorkshop, pageAddress } from './admin_api.js';
import { COMPARED, openCompareDialog } from './compare_dialog.jsx';
import { openAgendaDialog, openDeleteDialog, openDuplicateDialog } from './lifecycle_dialogs.jsx';

/** @typedef {import('./admin_api.js').Listed} Listed */
/** @typedef {{i18n: import('../../shared/i18n.js').I18n, api: import('./admin_api.js').AdminApi, reload: () => void}} Page */
/** @typedef {[act: string, label: string, run: () => unknown]} Action */

/** @param {Page} page @param {Listed[]} workshops @param {boolean} shows_archived the section starts open */
export function createWorkshopList(page, workshops, shows_archived) {
  const { i18n } = page;
  /** @param {Listed[]} some */
  const list = (some) => el('ul', { class: 'lobby-list' }, ...some.map((one) => createRow(page, one)));
  const current = workshops.filter(({ archived }) => !archived),
    archived = workshops.filter((one) => one.archived);
  const comparable = workshops.filter((one) => !one.rehearsal_of);
  const onclick = () => openCompareDialog(i18n, page.api, comparable);
  return el(
    'section',
    { class: 'start-workshops' },
    current.length > 0 && el('h2', null, i18n.t('lobby_list')),
    current.length > 0 && list(current),
    archived.length > 0 &&
      el(
        'details',
        { class: 'rule-more', 'data-part': 'archived', open: shows_archived },
        el('summary', { 'data-act': 'show-archived' }, i18n.t('archived_list', { count: archived.length })),
        list(archived),
      ),
    comparable.length >= COMPARED.least &&
      el(
        'p',
        null,
        el('button', { type: 'button', class: 'button', 'data-act': 'compare', onclick }, i18n.t('compare_workshops')),
      ),
  );
}

/** @param {Page} page @param {Listed} workshop @returns {Action[]} */
function actionsFor({ i18n, api, reload }, workshop) {
  const { code, archived, sample } = workshop;
  /** @type {Action} */
  const download = ['download-agenda', i18n.t('agenda_download'), () => openAgendaDialog(i18n, api, workshop)];
  if (workshop.rehearsal_of)
    return [
      ['keep-edits', i18n.t('keep_edits'), () => openKeepEditsDialog(i18n, api, code)],
      ['discard-rehearsal', i18n.t('rehearsal_discard'), () => openDiscardDialog(i18n, api, code, reload)],
    ];
  const id = randomId(); // one for this row, so that a double click creates one rehearsal
  /** @type {Action[]} */
  const actions = [
    ['rehearse', i18n.t('rehearse'), () => api.copy({ copy: code, id, rehearsal: true }).then(openWorkshop)],
    ['duplicate', i18n.t('duplicate'), () => openDuplicateDialog(i18n, api, workshop)],
    download,
    archived
      ? ['unarchive', i18n.t('unarchive'), () => api.setArchived(workshop, false).then(reload)]
      : ['archive', i18n.t('archive'), () => api.setArchived(workshop, true).then(reload)],
  ];
  if (archived || sample)
    actions.push(['delete', i18n.t('delete'), () => openDeleteDialog(i18n, api, workshop, reload)]);
  return actions;
}

/** @param {Page} page @param {Listed} workshop */
function createRow(page, workshop) {
  const { i18n } = page;
  const title = i18n.pick(workshop.title);
  const problem = el('p', { class: 'wrong', role: 'alert' });
  const created = new Intl.DateTimeFormat(`${i18n.lang === 'ar' ? 'ar-PS' : i18n.lang}-u-nu-${i18n.digits}`, {
    dateStyle: 'medium',
    timeStyle: 'short',
  }).format(workshop.created);

  /** @param {Action} action */
  function button([act, label, run]) {
    async function onclick() {
      setText(problem, '');
      try {
        await run();
      } catch (error) {
        setText(problem, /** @type {Error} */ (error).message);
      }
    }
    return el('button', { type: 'button', class: 'button button-quiet', 'data-act': act, onclick }, label);
  }

  /** @param {'stage' | 'records'} name */
  const link = (name) =>
    el(
      'a',
      {
        class: 'head-link',
        href: pageAddress(name, workshop),
        target: '_blank',
        rel: 'noopener',
        'data-act': `open-${name}`,
      },
      i18n.t(`page_${name}`),
      icon('out'),
    );

  return el(
    'li',
    { class: 'card lobby-workshop', 'data-code': workshop.code },
    el(
      'div',
      { class: 'row' },
      el(
        'h3',
        null,
        el(
          'a',
          { href: pageAddress('desk', workshop), lang: title.lang || null, dir: title.dir, 'data-act': 'enter' },
          title.text,
        ),
      ),
      workshop.sample &&
        el('span', { class: 'chip chip-sample' }, i18n.t(workshop.rehearsal_of ? 'rehearsal' : 'sample')),
      el('bdi', { class: 'code' }, inDigits(workshop.code.replace(/(\d{3})(\d{3})/, '$1\u00a0$2'), i18n.digits)),
      el('span', { class: 'small soft' }, created),
    ),
    el(
      'div',
      { class: 'row start-row-actions' },
      el('div', { class: 'row' }, ...actionsFor(page, workshop).map(button)),
      el('div', { class: 'row' }, link('stage'), link('records')),
    ),
    problem,
  );
}
