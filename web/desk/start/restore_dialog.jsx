// Restores a backup in the desktop app: choose a file, see what it holds, confirm, and wait for the server to restart.

import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { ConfirmDialog, Dialog, showDialog, useClose } from '../components/dialog.jsx';
import { ErrorText, Note, Progress } from '../components/text.jsx';
import { PIECE_BYTES } from './file_import.js';
import { FolderPath } from './folder_path.jsx';

/** @typedef {import('./admin_api.js').AppStatus} AppStatus */
/** @typedef {{name: string, workshops: number, entries: number, connected: number}} Backup */

const RESTART_POLL_MS = 300;
const RESTART_WITHIN_MS = 120000;

/** @param {StartPage} page */
export const openRestoreDialog = (page) => showDialog(page, () => <ChooseBackup page={page} />);

/** @param {{page: StartPage}} props */
function ChooseBackup({ page }) {
  const { t, api } = page,
    close = useClose();
  // Null once the dialog has closed.
  const input = useRef(/** @type {HTMLInputElement | null} */ (null));
  const [progress, setProgress] = useState(/** @type {number | null} */ (null));
  const [problem, setProblem] = useState('');

  /** @param {File} file @returns {Promise<Backup | null>} null if the dialog was closed meanwhile */
  async function upload(file) {
    if ((await file.slice(0, 2).text()) !== 'PK') throw new Error(t('restore_not_zip'));
    for (let offset = 0; offset < file.size && input.current; offset += PIECE_BYTES) {
      setProgress(offset / file.size);
      await api.app.upload(offset, new Uint8Array(await file.slice(offset, offset + PIECE_BYTES).arrayBuffer()));
    }
    if (!input.current) return null;
    setProgress(1);
    const content = await api.app.checkUpload(),
      { connected } = await api.app.status();
    return input.current && { name: file.name, connected, ...content };
  }

  /** @param {import('preact').TargetedEvent<HTMLInputElement>} event */
  async function read({ currentTarget: field }) {
    const file = field.files?.[0];
    if (!file) return;
    setProblem('');
    try {
      const backup = await upload(file);
      close();
      if (backup) showDialog(page, () => <Confirmation page={page} backup={backup} />);
      else api.app.cancelRestore();
    } catch (error) {
      setProblem(/** @type {Error} */ (error).message);
      setProgress(null);
      field.value = ''; // so that the same file can be chosen again
    }
  }

  const choose = () => (input.current?.click(), false);
  return (
    <ConfirmDialog
      name="restore"
      title={t('restore_title')}
      act="restore-choose"
      label={t('restore_choose')}
      off={progress !== null}
      run={choose}
    >
      <p>{t('restore_about')}</p>
      <input ref={input} type="file" accept=".zip,application/zip" hidden data-field="backup" onChange={read} />
      {progress !== null && <Progress label={t('restore_reading')} share={progress} />}
      <ErrorText>{problem}</ErrorText>
    </ConfirmDialog>
  );
}

/** @param {{page: StartPage, backup: Backup}} props */
function Confirmation({ page, backup: { name, workshops, entries, connected } }) {
  const { t, api } = page,
    is_restoring = useRef(false);
  useLayoutEffect(() => () => void (is_restoring.current || api.app.cancelRestore()), [api]);
  async function run() {
    const { restores } = await api.app.status();
    await api.app.restore();
    is_restoring.current = true;
    // After this dialog has closed, so that it does not take the focus from the next one.
    setTimeout(() => showRestart(page, restores));
  }
  return (
    <ConfirmDialog
      name="restore-confirm"
      title={t('restore_title')}
      act="restore-sure"
      label={t('restore_sure')}
      tone="danger"
      run={run}
    >
      <p class="start-file strong">
        <bdi>{name}</bdi>
      </p>
      <p>{t('restore_holds', { workshops, entries })}</p>
      <p>{t('restore_replaces')}</p>
      {connected > 0 && <p class="start-warning">{t('app_connected', { count: connected })}</p>}
    </ConfirmDialog>
  );
}

/** @param {StartPage} page @param {number} restores_before @returns {Promise<AppStatus | null>} null if it takes too long */
async function waitForRestart({ api }, restores_before) {
  for (const deadline = Date.now() + RESTART_WITHIN_MS; Date.now() < deadline;) {
    await new Promise((resolve) => setTimeout(resolve, RESTART_POLL_MS));
    const status = await api.app.status().catch(() => null);
    if (status && status.restores > restores_before) return status;
  }
  return null;
}

/** @param {StartPage} page @param {number} restores_before */
async function showRestart(page, restores_before) {
  const close = showDialog(page, () => (
    <Dialog name="restore-waiting" title={page.t('restore_title')}>
      <Progress label={page.t('restore_waiting')} />
    </Dialog>
  ));
  const status = await waitForRestart(page, restores_before);
  if (status) await page.load();
  close();
  showDialog(page, () => <Outcome page={page} status={status} />);
}

/** @param {{page: StartPage, status: AppStatus | null}} props */
function Outcome({ page: { t }, status }) {
  const [name, title, text] = !status
    ? ['restore-unknown', 'restore_title', 'restore_no_answer']
    : status.replaced_data
      ? ['restore-done', 'restore_done', 'restore_kept']
      : ['restore-failed', 'restore_failed', 'restore_unchanged'];
  return (
    <Dialog name={name} title={t(title)} actions={[{ act: 'ok', label: t('app_ok'), tone: 'act' }]}>
      <p>{t(text)}</p>
      {status?.replaced_data && <FolderPath name="replaced-data" path={status.replaced_data} />}
      {!status?.replaced_data && (
        <Note class="wrong start-file strong" lang="en" dir="ltr" text={status?.restore_problem} />
      )}
    </Dialog>
  );
}
