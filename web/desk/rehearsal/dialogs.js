// The two ways to end a rehearsal: copy its agenda to the original workshop, or discard it.

import { el } from '../../shared/dom.js';
import { createImageStore } from '../images/image_store.js';
import { openActionDialog } from '../start/action_dialog.js';
import { ApiError, openWorkshop } from '../start/admin_api.js';

/** @typedef {import('../../shared/i18n.js').I18n} I18n */
/** @typedef {import('../start/admin_api.js').AdminApi} AdminApi */

/** @param {I18n} i18n @param {AdminApi} api @param {string} code of the rehearsal */
export function openKeepEditsDialog(i18n, api, code) {
  async function load() {
    const all = await api.list();
    const rehearsal = all.find((one) => one.code === code);
    if (!rehearsal) throw new ApiError(i18n.t('ended_unknown_workshop'));
    const original = all.find((one) => one.code === rehearsal.rehearsal_of);
    return { original, agenda: { ...(await api.agenda(rehearsal)), sample: original?.sample ?? false } };
  }

  /** An agenda names its images, and each workshop stores its own. @param {import('../start/admin_api.js').Access} target @param {object} agenda */
  const copyImages = (target, agenda) =>
    createImageStore(i18n, { code: target.code, key: target.keys.facilitator }).copyFrom(code, agenda);

  /** Kept, so that a retry after a failed copy does not create another one. @type {import('../start/admin_api.js').Access | undefined} */
  let created;

  async function updateOriginal() {
    const { original, agenda } = await load();
    if (!original) throw new ApiError(i18n.t('keep_original_deleted'));
    await copyImages(original, agenda);
    await api.replaceAgenda(original, agenda).catch((/** @type {ApiError} */ error) => {
      throw error.reason === 'bad-act' ? new ApiError(i18n.t('keep_original_started')) : error;
    });
    openWorkshop(original);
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
    body: [el('p', null, i18n.t('keep_about'))],
    actions: [
      { act: 'keep-as-new', label: i18n.t('keep_as_new'), run: saveAsNew },
      { act: 'keep-edits-sure', label: i18n.t('keep_update'), tone: 'act', run: updateOriginal },
    ],
  });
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
