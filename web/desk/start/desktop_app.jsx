// The parts of the start page that only the desktop app has: Back up, Restore, Quit and the data folder.

import { el } from '../../shared/dom.js';
import { markElement } from '../../shared/mark.js';
import { openActionDialog } from './action_dialog.jsx';
import { createFolderPath } from './folder_path.jsx';
import { openRestoreDialog } from './restore_dialog.jsx';

/** @typedef {import('../../shared/i18n.js').I18n} I18n */
/** @typedef {import('./admin_api.js').AdminApi} AdminApi */

/** @param {I18n} i18n @param {AdminApi} api @param {{onQuit: () => void, onRestored: () => Promise<void>}} listener */
export function createAppButtons(i18n, api, { onQuit, onRestored }) {
  /** @param {string} act @param {string} label @param {() => unknown} onclick */
  const button = (act, label, onclick) =>
    el(
      'button',
      { type: 'button', class: 'button button-quiet', 'data-act': act, 'aria-haspopup': 'dialog', onclick },
      label,
    );
  return el(
    'div',
    { class: 'row start-app' },
    button('backup', i18n.t('backup'), () => openBackupDialog(i18n, api)),
    button('restore', i18n.t('restore'), () => openRestoreDialog(i18n, api, onRestored)),
    button('quit', i18n.t('app_quit'), () => openQuitDialog(i18n, api, onQuit)),
  );
}

/** @param {I18n} i18n @param {AdminApi} api */
function openBackupDialog(i18n, api) {
  openActionDialog(i18n, {
    name: 'backup',
    title: i18n.t('backup'),
    body: [el('p', null, i18n.t('backup_about')), el('p', { class: 'start-warning' }, i18n.t('backup_private'))],
    actions: [{ act: 'backup-sure', label: i18n.t('backup_download'), tone: 'act', run: api.app.downloadBackup }],
  });
}

/** @param {I18n} i18n @param {AdminApi} api @param {() => void} onQuit */
async function openQuitDialog(i18n, api, onQuit) {
  const count = (await api.app.status().catch(() => null))?.connected ?? 0;
  if (document.querySelector('dialog[open]')) return; // a double click
  openActionDialog(i18n, {
    name: 'quit',
    title: i18n.t('app_quit_title'),
    body: [
      count > 0 && el('p', { class: 'start-warning' }, i18n.t('app_connected', { count })),
      el('p', null, i18n.t('app_quit_about')),
    ],
    actions: [
      {
        act: 'quit-sure',
        label: i18n.t('app_quit'),
        tone: count > 0 ? 'danger' : 'act',
        run: () => api.app.quit().then(onQuit),
      },
    ],
  });
}

/** @param {I18n} i18n @param {import('./admin_api.js').AppStatus} app */
export function createAppFooter(i18n, app) {
  return el(
    'footer',
    { class: 'start-footer small' },
    el('p', null, i18n.t('app_keeps_running')),
    el('p', null, i18n.t('app_data')),
    createFolderPath(i18n, 'data-folder', app.data_folder),
  );
}

/** @param {I18n} i18n */
export function createStoppedPage(i18n) {
  return el(
    'main',
    { class: 'ended' },
    markElement(),
    el('h1', { tabindex: '-1' }, i18n.t('app_stopped')),
    el('p', { class: 'soft' }, i18n.t('app_stopped_about')),
  );
}
