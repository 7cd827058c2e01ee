// The dialogs that duplicate a workshop, download its agenda and delete it.

import { el } from '../../shared/dom.js';
import { LANGUAGES } from '../../shared/i18n.js';
import { westernDigits } from '../../shared/numbers.js';
import { randomId } from '../../shared/random_id.js';
import { openActionDialog } from './action_dialog.jsx';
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

/** One field for each language of a title, the reader's first. @param {I18n} i18n @param {Listed['title']} old */
function createTitleFields(i18n, old) {
  const own = i18n.pick(old).lang;
  const texts = typeof old === 'string' ? { [own]: old } : /** @type {Record<string, string>} */ (old);
  const langs = Object.keys(texts).sort((a, b) => Number(b === own) - Number(a === own));
  const inputs = langs.map((lang, at) =>
    el('input', { class: 'input', dir: 'auto', 'data-field': at > 0 ? `title-${lang}` : 'title', value: texts[lang] }),
  );
  /** @param {string} lang */
  const label = (lang) =>
    langs.length > 1 && lang in LANGUAGES
      ? i18n.t('duplicate_name_in', { language: LANGUAGES[lang].name })
      : i18n.t('start_name');
  return {
    fields: inputs.map((input, at) => el('label', { class: 'field' }, el('span', null, label(langs[at])), input)),
    select: () => inputs[0].select(),
    /** An empty field removes its language. If all are empty, the title stays. @returns {Listed['title']} */
    value() {
      const typed = langs.map((lang, at) => [lang, inputs[at].value.trim()]).filter(([, text]) => text !== '');
      if (typed.length === 0) return old;
      return typeof old === 'string' ? typed[0][1] : Object.fromEntries(typed);
    },
  };
}

/** @param {I18n} i18n @param {AdminApi} api @param {Listed} workshop */
export function openDuplicateDialog(i18n, api, workshop) {
  const id = randomId();
  const choice = createCopyChoice(i18n);
  const title = createTitleFields(i18n, workshop.title);
  const run = () => api.copy({ copy: workshop.code, id, as: choice.value(), title: title.value() }).then(openWorkshop);
  openActionDialog(i18n, {
    name: 'duplicate',
    title: i18n.t('duplicate'),
    body: [el('p', null, i18n.t('duplicate_about')), ...title.fields, choice.root],
    actions: [{ act: 'duplicate-sure', label: i18n.t('duplicate'), tone: 'act', run }],
  });
  title.select();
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
