// The dialogs that duplicate a workshop, download its agenda and delete it.

import { el } from '../../shared/dom.js';
import { westernDigits } from '../../shared/numbers.js';
import { randomId } from '../../shared/random_id.js';
import { openActionDialog } from './action_dialog.js';
import { openWorkshop } from './admin_api.js';

/** @typedef {import('../../shared/i18n.js').I18n} I18n */
/** @typedef {import('./admin_api.js').AdminApi} AdminApi */
/** @typedef {import('./admin_api.js').Listed} Listed */

/** Asks whether options that came from participants are kept. @param {I18n} i18n */
function createCopyChoice(i18n) {
  const box = el('input', { type: 'checkbox', 'data-field': 'repeat' });
  return {
    root: el('label', { class: 'check' }, box, el('span', null, i18n.t('copy_repeat'))),
    /** @returns {import('./admin_api.js').CopyAs} */
    value: () => (box.checked ? 'repeat' : 'template'),
  };
}

/** @param {I18n} i18n @param {AdminApi} api @param {Listed} workshop */
export function openDuplicateDialog(i18n, api, workshop) {
  const id = randomId();
  const choice = createCopyChoice(i18n);
  const old_title = i18n.pick(workshop.title).text;
  const name = el('input', { class: 'input', dir: 'auto', 'data-field': 'title', value: old_title });
  async function run() {
    const typed = name.value.trim();
    const title = typed === '' || typed === old_title ? undefined : typed;
    openWorkshop(await api.copy({ copy: workshop.code, id, as: choice.value(), title }));
  }
  openActionDialog(i18n, {
    name: 'duplicate',
    title: i18n.t('duplicate'),
    body: [
      el('p', null, i18n.t('duplicate_about')),
      el('label', { class: 'field' }, el('span', null, i18n.t('start_name')), name),
      choice.root,
    ],
    actions: [{ act: 'duplicate-sure', label: i18n.t('duplicate'), tone: 'act', run }],
  });
  name.select();
}

/** @param {I18n} i18n @param {AdminApi} api @param {Listed} workshop */
export function openAgendaDialog(i18n, api, workshop) {
  const choice = createCopyChoice(i18n);
  const run = () => api.download(workshop, `agenda.json?as=${choice.value()}`, '-agenda.json');
  openActionDialog(i18n, {
    name: 'agenda-download',
    title: i18n.t('agenda_download'),
    body: [el('p', null, i18n.t('agenda_download_about')), choice.root],
    actions: [{ act: 'download-agenda-sure', label: i18n.t('agenda_download'), tone: 'act', run }],
  });
}

/** @param {I18n} i18n @param {AdminApi} api @param {Listed} workshop @param {() => void} onDeleted */
export function openDeleteDialog(i18n, api, workshop, onDeleted) {
  const { code } = workshop;
  const again = el('input', { class: 'input', inputmode: 'numeric', autocomplete: 'off', 'data-field': 'again' });
  const typedCode = () => westernDigits(again.value).replace(/\D/g, '');
  openActionDialog(i18n, {
    name: 'delete',
    title: i18n.t('delete_title', { title: i18n.pick(workshop.title).text }),
    body: [
      el('p', null, i18n.t('delete_about')),
      el('label', { class: 'field' }, el('span', null, i18n.t('delete_confirm', { code })), again),
    ],
    actions: [
      {
        act: 'download-archive',
        label: i18n.t('delete_download'),
        stays: true,
        run: () => api.download(workshop, 'hand-over.zip', '.zip'),
      },
      {
        act: 'delete-sure',
        label: i18n.t('delete'),
        tone: 'danger',
        run: () => api.remove(code, typedCode()).then(onDeleted),
      },
    ],
  });
}
