// Opens a workshop file that was chosen or dropped on the start page, and says what became of it.

import { useEffect, useMemo, useState } from 'preact/hooks';
import { useI18n } from '../components/context.js';
import { Dialog, showDialog } from '../components/dialog.jsx';
import { Checkbox, TextField } from '../components/fields.jsx';
import { FileButton } from '../components/file_button.jsx';
import { ErrorText, Progress, UserText } from '../components/text.jsx';
import { openWorkshop, prepareWorkshop } from './admin_api.js';
import { createImport } from './file_import.js';

/** @typedef {{progress?: number, error?: import('./admin_api.js').ApiError, imported?: import('./file_import.js').Imported}} Step */

const NEEDS_PASSPHRASE = ['passphrase-needed', 'wrong-passphrase'];
const CAN_BE_COPIED = ['file-diverged', 'file-code-taken', 'file-code-deleted'];

/** @param {StartPage} page @param {File} file */
const openFile = (page, file) => showDialog(page, () => <ImportDialog page={page} file={file} />);

/** @param {{page: StartPage}} props */
export function OpenFileButton({ page }) {
  useEffect(() => {
    /** The browser would open a dropped file in place of the page. @param {DragEvent} event */
    function onDrag(event) {
      const is_field = event.target instanceof Element && event.target.matches('[type="file"]');
      if (is_field || !event.dataTransfer?.types.includes('Files')) return;
      event.preventDefault();
      const [file] = event.dataTransfer.files;
      if (event.type === 'drop' && file && !document.querySelector('dialog[open]')) openFile(page, file);
    }
    const types = /** @type {const} */ (['dragover', 'drop']);
    types.forEach((type) => document.addEventListener(type, onDrag));
    return () => types.forEach((type) => document.removeEventListener(type, onDrag));
  }, [page]);
  return (
    <FileButton
      act="open-file"
      label={page.t('file_open')}
      tone="quiet"
      name="workshop-file"
      accept=".sawt"
      onFile={(file) => openFile(page, file)}
    />
  );
}

/** @param {{page: StartPage, file: File}} props */
function ImportDialog({ page, file }) {
  const { t, api } = page,
    job = useMemo(() => createImport(api, file, page.state.place.workspace), [api, file, page]);
  const [passphrase, setPassphrase] = useState('');
  const [wanted, setWanted] = useState({ passphrase, copy: false });
  const [{ progress, error, imported }, setStep] = useState(/** @type {Step} */ ({ progress: 0 }));
  useEffect(() => job.cancel, [job]);
  useEffect(() => {
    job
      .run(wanted, (share) => setStep({ progress: share }))
      .then(async (result) => result && (await page.load(), setStep({ imported: result })))
      .catch((refusal) => setStep({ error: refusal }));
  }, [job, page, wanted]);

  const workshop = imported && page.state.workshops?.find(({ code }) => code === imported.code),
    needs_passphrase = NEEDS_PASSPHRASE.includes(error?.reason ?? ''),
    can_copy = CAN_BE_COPIED.includes(error?.reason ?? '');
  const retry = (/** @type {boolean} */ copy) => () => (setWanted({ passphrase, copy }), false);
  /** @param {Listed} listed */
  async function enter(listed) {
    if (listed.archived) await api.setArchived(listed, false);
    (listed.state === 'draft' ? prepareWorkshop : openWorkshop)(listed);
  }
  return (
    <Dialog
      name="open-file"
      title={t('file_open')}
      submit="unlock-file"
      actions={[
        { act: 'cancel', label: t(imported ? 'shut' : 'cancel') },
        needs_passphrase && { act: 'unlock-file', label: t('file_unlock'), tone: 'act', run: retry(false) },
        can_copy && { act: 'import-copy', label: t('file_copy'), tone: 'act', run: retry(true) },
        workshop && {
          act: 'enter-imported',
          label: t(workshop.archived ? 'file_unarchive' : 'file_enter'),
          tone: 'act',
          run: () => enter(workshop),
        },
      ]}
    >
      <p class="start-file strong">{workshop ? <UserText text={workshop.title} /> : <bdi>{file.name}</bdi>}</p>
      {progress !== undefined && <Progress label={t('file_reading')} share={progress} />}
      <p role="status" data-outcome={imported?.outcome}>
        {imported && t(`file_outcome_${imported.outcome}`)}
        {error?.reason === 'passphrase-needed' && error.message}
      </p>
      {imported?.new_keys && <p data-part="new-keys">{t('file_new_keys')}</p>}
      <ErrorText>{error?.reason !== 'passphrase-needed' && error?.message}</ErrorText>
      {can_copy && <p>{t('file_copy_about')}</p>}
      {needs_passphrase && <PassphraseField label={t('file_passphrase')} value={passphrase} onChange={setPassphrase} />}
    </Dialog>
  );
}

/** It appears after the dialog has opened, so it takes the focus itself. @param {Parameters<typeof TextField>[0]} props */
function PassphraseField(props) {
  const { t } = useI18n();
  const [is_shown, setShown] = useState(false);
  useEffect(() => /** @type {HTMLElement} */ (document.querySelector('[data-field="passphrase"]')).focus(), []);
  return (
    <>
      <TextField {...props} type={is_shown ? 'text' : 'password'} spellcheck={false} name="passphrase" />
      <Checkbox act="show-passphrase" label={t('file_passphrase_show')} checked={is_shown} onChange={setShown} />
    </>
  );
}
