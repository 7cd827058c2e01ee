// The dialogs that duplicate a workshop, download its agenda and delete it.

import { useState } from 'preact/hooks';
import { languageName } from '../../shared/language_choice.js';
import { westernDigits } from '../../shared/numbers.js';
import { randomId } from '../../shared/random_id.js';
import { ConfirmDialog, showDialog } from '../components/dialog.jsx';
import { Checkbox, TextField } from '../components/fields.jsx';
import { prepareWorkshop } from './admin_api.js';
import { PlannedField, WorkspaceField } from './details_dialogs.jsx';

/** @typedef {import('./admin_api.js').CopyAs} CopyAs */
/** @typedef {{page: StartPage, workshop: Listed}} Props */

/** @param {import('preact').FunctionComponent<Props>} Content @returns {(page: StartPage, workshop: Listed) => void} */
const opener = (Content) => (page, workshop) => void showDialog(page, () => <Content {...{ page, workshop }} />);

const COPY_KINDS = /** @type {const} */ (['same-group', 'another-group']);

export const openDuplicateDialog = opener(DuplicateDialog);
export const openAgendaDialog = opener(AgendaDialog);
export const openDeleteDialog = opener(DeleteDialog);

/** @param {Props} props */
function DuplicateDialog({ page, workshop: { code, title, workspace: own_workspace } }) {
  const { t, i18n, api } = page,
    own = i18n.pick(title).lang;
  const [id] = useState(randomId);
  const [as, setAs] = useState(/** @type {CopyAs} */ (COPY_KINDS[0]));
  const [planned, setPlanned] = useState('');
  const [workspace, setWorkspace] = useState(own_workspace);
  const [texts, setTexts] = useState(
    /** @type {Record<string, string>} */ (typeof title === 'string' ? { [own]: title } : title),
  );
  const langs = Object.keys(texts).sort((a, b) => Number(b === own) - Number(a === own));

  /** An empty field removes its language. If all are empty, the title stays. */
  function typedTitle() {
    const typed = langs.map((lang) => [lang, texts[lang].trim()]).filter(([, text]) => text !== '');
    if (typed.length === 0) return title;
    return typeof title === 'string' ? typed[0][1] : Object.fromEntries(typed);
  }
  const run = () => api.copy({ copy: code, id, as, title: typedTitle() }, { planned, workspace }).then(prepareWorkshop);
  return (
    <ConfirmDialog name="duplicate" title={t('duplicate')} run={run} submits>
      <div class="stack gap-2" role="radiogroup" aria-label={t('copy_for')}>
        {COPY_KINDS.map((kind) => (
          <Checkbox
            key={kind}
            type="radio"
            name="copy-kind"
            act={`copy-${kind}`}
            label={t(`copy_${kind.replace('-', '_')}`)}
            hint={t(`copy_${kind.replace('-', '_')}_about`)}
            checked={kind === as}
            onChange={() => setAs(kind)}
          />
        ))}
      </div>
      <div class="start-list stack">
        {langs.map((lang, at) => (
          <TextField
            key={lang}
            label={
              langs.length > 1 && lang !== ''
                ? t('duplicate_name_in', { language: languageName(lang) })
                : t('start_name')
            }
            name={at > 0 ? `title-${lang}` : 'title'}
            autofocus={at === 0}
            data-select-text
            value={texts[lang]}
            onChange={(text) => setTexts({ ...texts, [lang]: text })}
          />
        ))}
      </div>
      <div class="start-fields">
        <PlannedField value={planned} onChange={setPlanned} />
        <WorkspaceField page={page} value={workspace} onChange={setWorkspace} />
      </div>
      <p class="small soft">{t('duplicate_about')}</p>
    </ConfirmDialog>
  );
}

/** @param {Props} props */
function AgendaDialog({ page: { t, api }, workshop }) {
  const [as, setAs] = useState(/** @type {CopyAs} */ ('template'));
  const run = () => api.download(workshop, `agenda.json?as=${as}`, '-agenda.json');
  return (
    <ConfirmDialog name="agenda-download" title={t('agenda_download')} act="download-agenda-sure" run={run}>
      <p>{t('agenda_download_about')}</p>
      <Checkbox
        label={t('copy_repeat')}
        data-field="repeat"
        checked={as === 'repeat'}
        onChange={(checked) => setAs(checked ? 'repeat' : 'template')}
      />
    </ConfirmDialog>
  );
}

/** @param {Props} props */
function DeleteDialog({ page: { t, i18n, api, load }, workshop }) {
  const { code } = workshop;
  const [again, setAgain] = useState('');
  const download = () => api.download(workshop, 'hand-over.zip', '.zip').then(() => false);
  const remove = () => api.remove(code, westernDigits(again).replace(/\D/g, '')).then(load);
  return (
    <ConfirmDialog
      name="delete"
      title={t('delete_title', { title: i18n.pick(workshop.title).text })}
      actions={[{ act: 'download-archive', label: t('delete_download'), run: download }]}
      label={t('delete')}
      tone="danger"
      run={remove}
      submits
    >
      <p>{t('delete_about')}</p>
      <TextField
        label={t('delete_confirm', { code })}
        name="again"
        inputMode="numeric"
        autofocus
        value={again}
        onChange={setAgain}
      />
    </ConfirmDialog>
  );
}
