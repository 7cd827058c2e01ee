// The dialogs that save a workshop to a file, whole or as a template.

import { useState } from 'preact/hooks';
import { westernDigits } from '../../shared/numbers.js';
import { ConfirmDialog, confirmDialog, showDialog } from '../components/dialog.jsx';
import { Checkbox, TextField } from '../components/fields.jsx';

/** @param {StartPage} page @param {Listed} workshop */
export const openSaveDialog = (page, workshop) => void showDialog(page, () => <SaveDialog {...{ page, workshop }} />);

/** @param {StartPage} page @param {Listed} workshop */
export const openTemplateDialog = (page, workshop) =>
  void confirmDialog(page, {
    name: 'share-template',
    title: page.t('file_template'),
    text: page.t('file_template_about'),
    label: page.t('file_save'),
    run: () => page.api.saveToFile(workshop, { template: true }),
  });

/** @param {{page: StartPage, workshop: Listed}} props */
function SaveDialog({ page: { t, api, load }, workshop }) {
  const [passphrase, setPassphrase] = useState('');
  const [again, setAgain] = useState('');
  const [encrypts, setEncrypts] = useState(true);
  const [is_shown, setShown] = useState(false);
  const [archives, setArchives] = useState(false);
  const [is_archived, setArchived] = useState(workshop.archived);
  async function run() {
    if (encrypts && passphrase.trim() === '') throw new Error(t('file_passphrase_missing'));
    if (encrypts && westernDigits(passphrase) !== westernDigits(again)) throw new Error(t('file_passphrase_differs'));
    // Archiving is an entry in the log. After saving, it would keep the file from coming back.
    if (archives && !is_archived) {
      await api.setArchived(workshop, true);
      setArchived(true);
      await load();
    }
    await api.saveToFile(workshop, { passphrase: encrypts ? passphrase : '' });
  }
  const secret = { type: is_shown ? 'text' : 'password', autocomplete: 'new-password', spellcheck: false };
  return (
    <ConfirmDialog name="save-file" title={t('file_save')} run={run} submits>
      <p>{t('file_save_about')}</p>
      <p class="start-warning" data-part="file-reveals">
        {t('file_reveals')}
      </p>
      <Checkbox act="encrypt-file" label={t('file_encrypt')} checked={encrypts} onChange={setEncrypts} />
      {encrypts && (
        <>
          <TextField
            {...secret}
            label={t('file_passphrase')}
            hint={t('file_passphrase_about')}
            name="passphrase"
            value={passphrase}
            onChange={setPassphrase}
          />
          <TextField {...secret} label={t('file_passphrase_again')} name="again" value={again} onChange={setAgain} />
          <Checkbox act="show-passphrase" label={t('file_passphrase_show')} checked={is_shown} onChange={setShown} />
        </>
      )}
      {!is_archived && (
        <Checkbox act="archive-source" label={t('file_archive_here')} checked={archives} onChange={setArchives} />
      )}
    </ConfirmDialog>
  );
}
