// The parts of the start page that only the desktop app has: Back up, Restore, Quit and the data folder.

import { useEffect, useRef } from 'preact/hooks';
import { Button } from '../components/button.jsx';
import { useI18n } from '../components/context.js';
import { ConfirmDialog, showDialog } from '../components/dialog.jsx';
import { Mark } from '../components/mark.jsx';
import { FolderPath } from './folder_path.jsx';
import { openRestoreDialog } from './restore_dialog.jsx';

/** @param {{page: StartPage}} props */
export const AppButtons = ({ page }) => (
  <div class="row start-app">
    <Button act="backup" label={page.i18n.t('backup')} tone="quiet" run={() => openBackupDialog(page)} />
    <Button act="restore" label={page.i18n.t('restore')} tone="quiet" run={() => openRestoreDialog(page)} />
    <Button act="quit" label={page.i18n.t('app_quit')} tone="quiet" run={() => openQuitDialog(page)} />
  </div>
);

/** @param {StartPage} page */
function openBackupDialog(page) {
  const { i18n, api } = page;
  showDialog(page, () => (
    <ConfirmDialog
      name="backup"
      title={i18n.t('backup')}
      label={i18n.t('backup_download')}
      run={api.app.downloadBackup}
    >
      <p>{i18n.t('backup_about')}</p>
      <p class="start-warning">{i18n.t('backup_private')}</p>
    </ConfirmDialog>
  ));
}

/** @param {StartPage} page */
async function openQuitDialog(page) {
  const { i18n, api } = page,
    count = (await api.app.status().catch(() => null))?.connected ?? 0,
    tone = count > 0 ? 'danger' : 'act';
  if (document.querySelector('dialog[open]')) return; // a double click
  showDialog(page, () => (
    <ConfirmDialog name="quit" title={i18n.t('app_quit_title')} label={i18n.t('app_quit')} tone={tone} run={page.quit}>
      {count > 0 && <p class="start-warning">{i18n.t('app_connected', { count })}</p>}
      <p>{i18n.t('app_quit_about')}</p>
    </ConfirmDialog>
  ));
}

/** @param {{app: import('./admin_api.js').AppStatus}} props */
export function AppFooter({ app }) {
  const i18n = useI18n();
  return (
    <footer class="start-list small">
      <p>{i18n.t('app_keeps_running')}</p>
      <p>{i18n.t('app_data')}</p>
      <FolderPath name="data-folder" path={app.data_folder} />
    </footer>
  );
}

export function StoppedPage() {
  const i18n = useI18n(),
    heading = useRef(/** @type {HTMLHeadingElement | null} */ (null));
  // Once the dialog has closed, so that a screen reader announces the heading.
  useEffect(() => heading.current?.focus(), []);
  return (
    <main class="ended">
      <Mark />
      <h1 tabIndex={-1} ref={heading}>
        {i18n.t('app_stopped')}
      </h1>
      <p class="soft">{i18n.t('app_stopped_about')}</p>
    </main>
  );
}
