// The two ways to end a rehearsal: copy its agenda to the original workshop, or discard it.

import { el } from '../../shared/dom.js';
import { isEqual } from '../editor/merge_edit.js';
import { createImageStore } from '../images/image_store.js';
import { openActionDialog } from '../start/action_dialog.jsx';
import { ApiError, openWorkshop } from '../start/admin_api.js';
import { keptAgenda, overwrittenEdits } from './kept_agenda.js';

/** @typedef {import('../../shared/i18n.js').I18n} I18n */
/** @typedef {import('../start/admin_api.js').AdminApi} AdminApi */
/** @typedef {import('../start/admin_api.js').Access} Access */
/** @typedef {import('./kept_agenda.js').AgendaFile} AgendaFile */

/** @type {import('./kept_agenda.js').Overwritten} */
const NOTHING_OVERWRITTEN = { items: [], settings: false };

/** @param {AdminApi} api @param {Access} workshop @returns {Promise<{type: string, agenda: AgendaFile}[]>} */
const entriesOf = async (api, workshop) =>
  (await api.log(workshop))
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));

/** @param {I18n} i18n @param {AdminApi} api @param {string} code of the rehearsal */
async function loadEdits(i18n, api, code) {
  const all = await api.list();
  const copy = all.find((one) => one.code === code);
  if (!copy) throw new ApiError(i18n.t('ended_unknown_workshop'));
  const rehearsal = await api.agenda(copy);
  const target = all.find((one) => one.code === copy.rehearsal_of);
  if (!target) return { agenda: keptAgenda(rehearsal), overwritten: NOTHING_OVERWRITTEN };
  const [original, entries] = await Promise.all([api.agenda(target), entriesOf(api, copy)]);
  const first = entries.find(({ type }) => type === 'workshop')?.agenda ?? rehearsal;
  return {
    target,
    agenda: keptAgenda(rehearsal, original),
    overwritten: overwrittenEdits({ first, rehearsal, original }),
  };
}

/** The server gives one reason for every agenda that it cannot take. @param {I18n} i18n @param {AdminApi} api @param {Access} target @param {ApiError} error */
async function explainRefusal(i18n, api, target, error) {
  if (error.reason !== 'bad-act') return error;
  const has_started = (await entriesOf(api, target)).some(({ type }) => type === 'join' || type === 'open');
  return has_started ? new ApiError(i18n.t('keep_original_started')) : error;
}

/** @param {I18n} i18n @param {Awaited<ReturnType<typeof loadEdits>>} edits */
function createNotes(i18n, { target, agenda, overwritten }) {
  const has_cards = agenda.settings?.admission === 'cards';
  const lost = overwritten.items.map(({ title }) => i18n.pick(title).text);
  if (overwritten.settings) lost.push(i18n.t('keep_overwritten_settings'));
  return [
    target && has_cards && el('p', null, i18n.t('keep_cards')),
    !target && !has_cards && el('p', null, i18n.t('keep_without_cards')),
    lost.length > 0 &&
      el(
        'div',
        { class: 'keep-overwritten', 'data-fact': 'overwritten' },
        el('p', null, el('b', null, i18n.t('keep_overwritten'))),
        el('ul', null, ...lost.map((text) => el('li', null, el('bdi', null, text)))),
      ),
  ].flatMap((note) => note || []);
}

/** @param {I18n} i18n @param {AdminApi} api @param {string} code of the rehearsal */
export function openKeepEditsDialog(i18n, api, code) {
  const notes = el('div', { class: 'keep-notes', 'aria-live': 'polite' });
  let shown = NOTHING_OVERWRITTEN;

  async function load() {
    const edits = await loadEdits(i18n, api, code);
    notes.replaceChildren(...createNotes(i18n, edits));
    shown = edits.overwritten;
    return edits;
  }

  /** An agenda names its images, and each workshop stores its own. @param {Access} target @param {object} agenda */
  const copyImages = (target, agenda) =>
    createImageStore(i18n, { code: target.code, key: target.keys.facilitator }).copyFrom(code, agenda);

  /** Kept, so that a retry after a failed copy does not create another one. @type {Access | undefined} */
  let created;

  async function updateOriginal() {
    const accepted = shown;
    const { target, agenda, overwritten } = await load();
    if (!target) throw new ApiError(i18n.t('keep_original_deleted'));
    if (!isEqual(overwritten, accepted)) throw new ApiError(i18n.t('keep_check_again'));
    await copyImages(target, agenda);
    await api.replaceAgenda(target, agenda).catch(async (/** @type {ApiError} */ error) => {
      throw await explainRefusal(i18n, api, target, error);
    });
    openWorkshop(target);
  }

  async function saveAsNew() {
    const { agenda } = await load();
    created ??= await api.create(JSON.stringify(agenda));
    await copyImages(created, agenda);
    openWorkshop(created);
  }

  openActionDialog(i18n, {
    name: 'keep-edits',
    title: i18n.t('keep_edits'),
    body: [el('p', null, i18n.t('keep_about')), notes],
    actions: [
      { act: 'keep-as-new', label: i18n.t('keep_as_new'), run: saveAsNew },
      { act: 'keep-edits-sure', label: i18n.t('keep_update'), tone: 'act', run: updateOriginal },
    ],
  });
  load().catch(() => {}); // either button loads again, and shows the error
}

/** @param {I18n} i18n @param {AdminApi} api @param {string} code of the rehearsal @param {() => void} onDeleted */
export function openDiscardDialog(i18n, api, code, onDeleted) {
  const run = () => api.remove(code, code).then(onDeleted);
  openActionDialog(i18n, {
    name: 'discard-rehearsal',
    title: i18n.t('rehearsal_discard'),
    body: [el('p', null, i18n.t('rehearsal_discard_about'))],
    actions: [{ act: 'discard-rehearsal-sure', label: i18n.t('rehearsal_discard'), tone: 'danger', run }],
  });
}
