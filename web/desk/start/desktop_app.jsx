// The parts of the start page for the server's own computer: Back up, and the desktop app's Restore, Quit and data folder.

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
    <Button act="backup" label={page.t('backup')} tone="quiet" run={() => openBackupDialog(page)} />
    {page.state.app && (
      <>
        <Button act="restore" label={page.t('restore')} tone="quiet" run={() => openRestoreDialog(page)} />
        <Button act="quit" label={page.t('app_quit')} tone="quiet" run={() => openQuitDialog(page)} />
      </>
    )}
  </div>
);

/** @param {StartPage} page */
function openBackupDialog(page) {
  const { t, api } = page;
  showDialog(page, () => (
    <ConfirmDialog name="backup" title={t('backup')} label={t('backup_download')} run={api.app.downloadBackup}>
      <p>{t('backup_about')}</p>
      <p class="start-warning">{t('backup_private')}</p>
    </ConfirmDialog>
  ));
}

/** @param {StartPage} page */
async function openQuitDialog(page) {
  const { t, api } = page,
    count = (await api.app.status().catch(() => null))?.connected ?? 0,
    tone = count > 0 ? 'danger' : 'act';
  if (document.querySelector('dialog[open]')) return; // a double click
  showDialog(page, () => (
    <ConfirmDialog name="quit" title={t('app_quit_title')} label={t('app_quit')} tone={tone} run={page.quit}>
      {count > 0 && <p class="start-warning">{t('app_connected', { count })}</p>}
      <p>{t('app_quit_about')}</p>
    </ConfirmDialog>
  ));
}

/** @param {{app: import('./admin_api.js').AppStatus}} props */
export function AppFooter({ app }) {
  const { t } = useI18n();
  return (
    <footer class="start-list small stack">
      <p>{t('app_keeps_running')}</p>
      <p>{t('app_data')}</p>
      <FolderPath name="data-folder" path={app.data_folder} />
    </footer>
  );
}

export function StoppedPage() {
  const { t } = useI18n(),
    heading = useRef(/** @type {HTMLHeadingElement | null} */ (null));
  // Once the dialog has closed, so that a screen reader announces the heading.
  useEffect(() => heading.current?.focus(), []);
  return (
    <main class="ended">
      <Mark />
      <h1 tabIndex={-1} ref={heading}>
        {t('app_stopped')}
      </h1>
      <p class="soft">{t('app_stopped_about')}</p>
    </main>
  );
}
