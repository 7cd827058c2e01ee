// Restores a backup in the desktop app: choose a file, see what it holds, confirm, and wait for the server to restart.

import { el, setAttr, setShown, setText } from '../../shared/dom.js';
import { openDialog } from '../widgets/dialog.js';
import { openActionDialog } from './action_dialog.jsx';
import { createFolderPath } from './folder_path.jsx';

/** @typedef {import('../../shared/i18n.js').I18n} I18n */
/** @typedef {import('./admin_api.js').AdminApi} AdminApi */
/** @typedef {import('./admin_api.js').AppStatus} AppStatus */

/** The server's limit for one request. */
const PIECE_BYTES = 1024 * 1024;
const RESTART_POLL_MS = 300;
const RESTART_WITHIN_MS = 120000;

/** @param {I18n} i18n @param {AdminApi} api @param {() => Promise<void>} onRestored */
export function openRestoreDialog(i18n, api, onRestored) {
  const input = el('input', {
    type: 'file',
    accept: '.zip,application/zip',
    hidden: true,
    'data-field': 'backup',
    onchange,
  });
  const progress = el('progress');
  const working = el('label', { class: 'field', hidden: true }, i18n.t('restore_reading'), progress);
  const problem = el('p', { class: 'wrong', role: 'alert' });
  const { dialog, close } = openDialog(i18n, {
    name: 'restore',
    title: i18n.t('restore_title'),
    body: [el('p', null, i18n.t('restore_about')), input, working, problem],
    answers: [
      { act: 'cancel', label: i18n.t('cancel') },
      {
        act: 'restore-choose',
        label: i18n.t('restore_choose'),
        tone: 'act',
        run() {
          if (working.hidden) input.click();
          return false;
        },
      },
    ],
  });

  /** Stops early if the dialog is closed. @param {File} file */
  async function upload(file) {
    if ((await file.slice(0, 2).text()) !== 'PK') throw new Error(i18n.t('restore_not_zip'));
    for (let offset = 0; offset < file.size && dialog.open; offset += PIECE_BYTES) {
      progress.value = offset / file.size;
      await api.app.upload(offset, new Uint8Array(await file.slice(offset, offset + PIECE_BYTES).arrayBuffer()));
    }
    setAttr(progress, 'value', null);
  }

  async function onchange() {
    const file = input.files?.[0];
    if (!file) return;
    setText(problem, '');
    setShown(working, true);
    try {
      await upload(file);
      if (!dialog.open) return api.app.cancelRestore();
      const content = await api.app.checkUpload();
      const { connected } = await api.app.status();
      if (!dialog.open) return api.app.cancelRestore();
      close();
      openConfirmation(i18n, api, { name: file.name, connected, ...content }, onRestored);
    } catch (error) {
      setText(problem, /** @type {Error} */ (error).message);
      setShown(working, false);
      input.value = ''; // so that the same file can be chosen again
    }
  }
}

/**
 * @param {I18n} i18n @param {AdminApi} api
 * @param {{name: string, workshops: number, entries: number, connected: number}} facts
 * @param {() => Promise<void>} onRestored
 */
function openConfirmation(i18n, api, { name, workshops, entries, connected }, onRestored) {
  let is_restoring = false;
  async function run() {
    const { restores } = await api.app.status();
    await api.app.restore();
    is_restoring = true;
    // After this dialog has closed, so that it does not take the focus from the next one.
    setTimeout(() => showRestart(i18n, api, restores, onRestored));
  }
  const dialog = openActionDialog(i18n, {
    name: 'restore-confirm',
    title: i18n.t('restore_title'),
    body: [
      el('p', { class: 'start-file' }, el('bdi', null, name)),
      el('p', null, i18n.t('restore_holds', { workshops, entries })),
      el('p', null, i18n.t('restore_replaces')),
      connected > 0 && el('p', { class: 'start-warning' }, i18n.t('app_connected', { count: connected })),
    ],
    actions: [{ act: 'restore-sure', label: i18n.t('restore_sure'), tone: 'danger', run }],
  });
  dialog.addEventListener('close', () => {
    if (!is_restoring) api.app.cancelRestore();
  });
}

/** @param {AdminApi} api @param {number} restores_before @returns {Promise<AppStatus | null>} null if it takes too long */
async function waitForRestart(api, restores_before) {
  for (const deadline = Date.now() + RESTART_WITHIN_MS; Date.now() < deadline;) {
    await new Promise((resolve) => setTimeout(resolve, RESTART_POLL_MS));
    const status = await api.app.status().catch(() => null);
    if (status && status.restores > restores_before) return status;
  }
  return null;
}

/** @param {I18n} i18n @param {AdminApi} api @param {number} restores_before @param {() => Promise<void>} onRestored */
async function showRestart(i18n, api, restores_before, onRestored) {
  const waiting = openDialog(i18n, {
    name: 'restore-waiting',
    title: i18n.t('restore_title'),
    body: [el('label', { class: 'field' }, i18n.t('restore_waiting'), el('progress'))],
  });
  const status = await waitForRestart(api, restores_before);
  if (status) await onRestored();
  waiting.close();
  openDialog(i18n, { ...outcomeOf(i18n, status), answers: [{ act: 'ok', label: i18n.t('app_ok'), tone: 'act' }] });
}

/** @param {I18n} i18n @param {AppStatus | null} status */
function outcomeOf(i18n, status) {
  if (!status)
    return {
      name: 'restore-unknown',
      title: i18n.t('restore_title'),
      body: [el('p', null, i18n.t('restore_no_answer'))],
    };
  if (status.replaced_data)
    return {
      name: 'restore-done',
      title: i18n.t('restore_done'),
      body: [el('p', null, i18n.t('restore_kept')), createFolderPath(i18n, 'replaced-data', status.replaced_data)],
    };
  return {
    name: 'restore-failed',
    title: i18n.t('restore_failed'),
    body: [
      el('p', null, i18n.t('restore_unchanged')),
      el('p', { class: 'wrong start-file', lang: 'en', dir: 'ltr' }, status.restore_problem),
    ],
  };
}
