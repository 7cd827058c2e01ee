// The list of downloads that the console and the results page share.

import { useState } from 'preact/hooks';
import { bestMatch, languageName, nameIn } from '../shared/language_choice.js';
import { hasCheckCodes } from '../shared/purpose.js';
import { openVotes } from '../shared/store.js';
import { downloadRows } from './download_rows.js';
import { audienceOf, hasLanguage, programOf } from './downloads.js';
import { useUntranslatedWarning } from './untranslated_warning.jsx';
import { useDocumentLanguage } from './use_document_language.js';
import { usePlanHistory } from './use_plan_history.js';
import { documentLanguage, offeredLanguages, wordingNote } from './wording_note.js';

/** @typedef {import('./downloads.js').Format} Format */
/** @typedef {import('./download_progress.js').Progress} Progress */
/** @typedef {(format: Format, report: (progress: Progress) => void, listeners: {onHiddenTexts: (count: number) => void, onDocument: (file: File, lang: string) => void}) => Promise<string>} Save resolves to what went wrong */
/** @typedef {import('./untranslated_warning.jsx').Translations} Translations */

/** A quicker download shows no progress, so that the page does not move. */
const QUIET_MS = 400;

/** @param {{i18n: I18n, format: Format}} props */
const Audience = ({ i18n, format }) => (
  <span class="small" data-audience={audienceOf(format)}>
    {i18n.t(`file_for_${audienceOf(format)}`)}
  </span>
);

/**
 * A download's buttons, and below them what it is and whom it is for.
 * @param {{i18n: I18n, name: string, format?: Format, language?: string, status?: Children, children: Children}} props `children` are its buttons
 */
const Row = ({ i18n, name, format, language, status, children }) => (
  <div class="download" role="group" aria-label={i18n.t(`file_${name}`)} data-download={name}>
    <div class="download-buttons">{children}</div>
    <p>
      <span class="small soft">{i18n.t(`file_${name}_is`)}</span>
      {format && <Audience i18n={i18n} format={format} />}
      {language && (
        <span class="small soft" data-part="file-language">
          {i18n.t('file_in_language', { language })}
        </span>
      )}
    </p>
    {status}
  </div>
);

/** @param {import('./download_rows.js').Row & {i18n: I18n, language?: string, save: Save, translations: Translations}} props `language` is the name of the files' language, if there are several */
function FileRow({ i18n, name, formats, language, save, translations }) {
  const [busy, setBusy] = useState(/** @type {Format[]} */ ([]));
  const [progress, setProgress] = useState(/** @type {Progress | null} */ (null));
  const [problem, setProblem] = useState('');
  const [hidden_texts, setHiddenTexts] = useState(0);
  const [untranslated, onDocument] = useUntranslatedWarning(translations);
  /** @param {Format} format */
  async function download(format) {
    if (busy.includes(format)) return;
    const began = performance.now();
    setBusy([...busy, format]);
    setProblem('');
    const report = (/** @type {Progress} */ now) => void (performance.now() - began >= QUIET_MS && setProgress(now));
    setProblem(
      await save(format, report, { onHiddenTexts: setHiddenTexts, onDocument }).catch(() => i18n.t('download_failed')),
    );
    setBusy((now) => now.filter((other) => other !== format));
    setProgress(null);
  }
  const status = (
    <>
      {progress && (
        <label class="small" data-part="progress">
          {i18n.t(progress.phase === 'preparing' ? 'download_preparing' : 'download_receiving')}{' '}
          {progress.percent !== null && i18n.percent(String(progress.percent))}
          {progress.percent === null ? (
            <progress key="busy" />
          ) : (
            <progress key="share" max={100} value={progress.percent} />
          )}
        </label>
      )}
      {hidden_texts > 0 && (
        <p class="small note-open" role="alert" data-part="hidden-texts">
          {i18n.t('file_hidden_texts', { n: hidden_texts })}
        </p>
      )}
      {untranslated}
      <p class="wrong" role="alert">
        {problem || null}
      </p>
    </>
  );
  return (
    <Row
      i18n={i18n}
      name={name}
      format={formats[0]}
      language={formats.some(hasLanguage) ? language : undefined}
      status={status}
    >
      {formats.map((format, at) => (
        <button
          key={format}
          type="button"
          class={format === 'votes' ? 'button button-act' : 'button'}
          data-act={`download-${format}`}
          aria-busy={busy.includes(format) || undefined}
          onClick={() => download(format)}
        >
          {at === 0 ? i18n.t(`file_${name}`) : programOf(format)}
        </button>
      ))}
    </Row>
  );
}

/** @param {{act: string, label: string, checked: boolean, onChange: (checked: boolean) => void}} props */
const Option = ({ act, label, checked, onChange }) => (
  <label class="check small">
    <input type="checkbox" data-act={act} checked={checked} onChange={() => onChange(!checked)} />
    {label}
  </label>
);

/**
 * @param {{i18n: I18n, state: State, downloads: ReturnType<typeof import('./downloads.js').createDownloads>, translate?: Translations['translate'], children?: Children}} props
 *   `children` go into the folded section
 */
export function DownloadList({ i18n, state, downloads, translate, children }) {
  const [chosen, setChosen] = useDocumentLanguage(state.workshop?.code ?? '');
  const [as_adopted, setAsAdopted] = useState(false);
  const [chosen_annex, setAnnex] = useState(/** @type {boolean | null} */ (null));
  const own = state.workshop?.languages ?? [],
    languages = offeredLanguages(own),
    lang = documentLanguage(own, chosen, i18n.lang),
    language = languages.length > 1 ? (nameIn(lang, i18n.lang) ?? lang) : undefined,
    note = wordingNote(i18n, own, lang);
  const { main, more } = downloadRows(state),
    open = openVotes(state),
    has_annex = chosen_annex ?? hasCheckCodes(state),
    history = usePlanHistory(state, downloads.load),
    is_approved = history === 'approved';
  /** @type {Save} */
  const save = (format, report, listeners) =>
    downloads.save(format, state, report, {
      as_adopted: as_adopted && !!history,
      is_approved,
      has_annex,
      lang,
      ...listeners,
    });
  const translations = { source: { ...downloads.place, state }, translate };
  /** @param {import('./download_rows.js').Row} row */
  const fileRow = (row) => (
    <FileRow key={row.name} {...row} i18n={i18n} language={language} save={save} translations={translations} />
  );
  return (
    <div class="download-list">
      {open.length > 0 && <p class="small note-open">{i18n.t('open_note')}</p>}
      {languages.length > 1 && (
        <label class="row small">
          {i18n.t('file_language')}
          <select
            class="language"
            data-field="document-language"
            value={lang}
            onChange={({ currentTarget }) => setChosen(currentTarget.value)}
          >
            {languages.map((one) => (
              <option key={one} value={one}>
                {languageName(one)}
              </option>
            ))}
          </select>
        </label>
      )}
      {note && <p class="small soft">{note}</p>}
      {main.map(fileRow)}
      {!bestMatch([i18n.lang], languages) && <p class="small soft">{i18n.t('file_other_language')}</p>}
      {history && (
        <Option
          act="as-adopted"
          label={i18n.t(is_approved ? 'file_as_adopted' : 'file_without_progress')}
          checked={as_adopted}
          onChange={setAsAdopted}
        />
      )}
      <details class="more-files">
        <summary data-act="more-downloads">{i18n.t('other_downloads')}</summary>
        <div class="download-list">
          {children}
          <Option
            act="with-annex"
            label={i18n.t(hasCheckCodes(state) ? 'file_with_annex' : 'file_with_proof')}
            checked={has_annex}
            onChange={setAnnex}
          />
          {more.map(fileRow)}
          <Row i18n={i18n} name="check">
            <a class="button" href="/check" download="sawt-check.html" data-act="download-check">
              {i18n.t('file_check')}
            </a>
          </Row>
        </div>
      </details>
    </div>
  );
}
