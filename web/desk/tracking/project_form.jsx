// The form in a project's row: its status, spending, deadline and news, or the translations of its latest news. If somebody else
// has updated the project meanwhile, the form shows their update and keeps what was typed; saving again goes ahead.

import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { typedAmount } from '../../shared/typed_amount.js';
import { Button } from '../components/button.jsx';
import { useI18n } from '../components/context.js';
import { Checkbox, TextField } from '../components/fields.jsx';
import { ErrorText } from '../components/text.jsx';
import { oneLine } from '../editor/revision.js';
import { LimitedText, ProjectText, TranslationFields, checkLengths, scrollIntoView } from '../projects/form_parts.jsx';
import { STATUSES, statusText } from '../projects/progress.js';
import { Timeline } from './timeline.jsx';

/** @typedef {import('./project_rows.js').Project} Project */
/** @typedef {import('./updates.js').Changes} Changes */
/**
 * @typedef {object} Draft a field that was not touched is absent, so that it cannot undo somebody else's update
 * @property {'progress' | 'news'} mode
 * @property {number | undefined} base the version of the project that the user has seen
 * @property {string} [status]
 * @property {string} [spent]
 * @property {string} [by]
 * @property {string} news
 * @property {Record<string, string>} translations
 */
/** @typedef {{row: import('./project_rows.js').Row, draft: Draft, onChange: (draft: Draft) => void}} FieldProps */

/** @param {Project} project */
const lastWithNews = ({ timeline }) => timeline.filter(({ news }) => news !== undefined).pop();

/** @param {Project} project @returns {Draft} */
export const draftFor = ({ base }) => ({ mode: 'progress', base, news: '', translations: {} });

/** Throws if something cannot be saved. @param {I18n} i18n @param {FieldProps['row']} row @param {Draft} draft @returns {Changes} */
function changesOf(i18n, { project, workshop }, { mode, status, spent, by, news, translations }) {
  if (mode === 'news') {
    const typed = Object.entries(translations).map(([lang, text]) => [lang, oneLine(text)]);
    checkLengths(
      i18n,
      typed.map(([, text]) => text),
    );
    return typed.length > 0 ? { news: Object.fromEntries(typed) } : {};
  }
  checkLengths(i18n, [oneLine(news)]);
  const { amount, problem } = readSpent(i18n, spent ?? '', workshop);
  if (problem) throw new Error(problem);
  // A deadline that comes with a status is moved. Alone, it would correct the adopted plan.
  const is_moved = !!by && by !== project.by,
    current = project.timeline.length === 0 || is_moved ? project.status : undefined;
  return {
    ...((status ?? current) && { status: status ?? current }),
    ...(spent !== undefined && { spent: amount || null }),
    ...(is_moved && { by }),
    ...(oneLine(news) && { news: oneLine(news) }),
  };
}

/** @param {FieldProps & {update: import('./updates.js').Update, onClose: (has_saved: boolean) => void}} props */
export function ProjectForm({ row, draft, update, onChange, onClose }) {
  const i18n = useI18n(),
    { t } = i18n,
    { project } = row,
    form = useRef(/** @type {HTMLFormElement | null} */ (null));
  const [problem, setProblem] = useState('');
  const [has_conflict, setConflict] = useState(false);
  const [busy, setBusy] = useState(false);
  const [is_sure, setSure] = useState(false);
  useLayoutEffect(() => {
    // Not when a filter has brought the row back while the user types there.
    if (form.current?.closest('tbody')?.contains(document.activeElement))
      /** @type {HTMLElement | null} */ (form.current.querySelector(':checked, textarea'))?.focus();
  }, []);

  /** @param {() => Changes} changes */
  async function save(changes) {
    if (busy) return;
    setBusy(true);
    setProblem('');
    try {
      const set = changes();
      if (Object.keys(set).length === 0) return onClose(false);
      if (await update(row, has_conflict ? project.base : draft.base, set)) return onClose(true);
      setConflict(true);
    } catch (error) {
      setProblem(/** @type {Error} */ (error).message);
    } finally {
      setBusy(false);
    }
  }
  /** @param {Event} event */
  function submit(event) {
    event.preventDefault();
    void save(() => changesOf(i18n, row, draft));
  }
  /** @param {KeyboardEvent} event */
  function submitOnEnter(event) {
    if (event.key === 'Enter' && !event.isComposing && event.target instanceof HTMLTextAreaElement) submit(event);
  }
  /** The first press only asks. */
  const withdraw = () => (is_sure ? save(() => ({ news: null })) : setSure(true));

  const Fields = draft.mode === 'news' ? NewsFields : ProgressFields;
  return (
    <form class="stack" data-form={draft.mode} ref={form} noValidate onSubmit={submit} onKeyDown={submitOnEnter}>
      <Fields {...{ row, draft, onChange }} />
      <p class="small soft">{t('track_public')}</p>
      {has_conflict && (
        <p class="warning" role="alert" data-part="conflict" ref={scrollIntoView}>
          {t('track_conflict')}
        </p>
      )}
      <ErrorText>{problem}</ErrorText>
      <div class="row">
        <button class="button button-act" type="submit" data-act={`${draft.mode}-save`} aria-busy={busy || undefined}>
          {t('save')}
        </button>
        <Button act="cancel" label={t('cancel')} run={() => onClose(false)} />
        {draft.mode === 'news' && (
          <Button
            act="news-withdraw"
            label={t(is_sure ? 'track_withdraw_sure' : 'track_withdraw')}
            tone="danger"
            run={withdraw}
          />
        )}
      </div>
      {project.timeline.length > 0 && <Timeline project={project} open={has_conflict} />}
    </form>
  );
}

/** @param {I18n} i18n @param {string} typed @param {{money?: string}} workshop */
const readSpent = (i18n, typed, { money }) => typedAmount(i18n, typed, money, i18n.t('projects_spent_wrong'));

/** @param {FieldProps} props */
function ProgressFields({ row: { project, workshop }, draft, onChange }) {
  const i18n = useI18n(),
    { t } = i18n,
    isStartedBy = (/** @type {string} */ spent) =>
      project.status === 'not-started' && Number(readSpent(i18n, spent, workshop).amount) > 0;
  return (
    <>
      <div class="row check-row" role="radiogroup" aria-label={t('track_state')}>
        {STATUSES.map((status) => (
          <Checkbox
            key={status}
            type="radio"
            name="project-status"
            act={`status-${status}`}
            label={statusText(i18n, status)}
            checked={status === (draft.status ?? project.status)}
            onChange={() => onChange({ ...draft, status })}
          />
        ))}
      </div>
      <div class="start-fields">
        <TextField
          name="project-spent"
          inputmode="numeric"
          dir="ltr"
          label={workshop.money ? t('projects_spent_in', { money: workshop.money }) : t('projects_spent_total')}
          hint={readSpent(i18n, draft.spent ?? '', workshop).understood || t('projects_spent_hint')}
          value={draft.spent ?? String(project.spent ?? '')}
          onChange={(spent) => onChange({ ...(isStartedBy(spent) && { status: 'in-progress' }), ...draft, spent })}
        />
        <TextField
          name="project-deadline"
          type="date"
          min="2000-01-01"
          max="9999-12-31"
          label={t('projects_new_deadline')}
          value={draft.by ?? ''}
          onChange={(by) => onChange({ ...draft, by })}
        />
      </div>
      <LimitedText
        name="project-news"
        label={t('track_news')}
        value={draft.news}
        onChange={(news) => onChange({ ...draft, news })}
      />
    </>
  );
}

/** @param {FieldProps} props */
function NewsFields({ row: { project, workshop }, draft, onChange }) {
  const { t } = useI18n(),
    { news = '', translations = {} } = lastWithNews(project) ?? {},
    { languages = [] } = workshop;
  /** @param {Record<string, string>} typed */
  const keepChanged = (typed) =>
    onChange({
      ...draft,
      translations: Object.fromEntries(
        Object.entries(typed).filter(([lang, text]) => text !== (translations[lang] ?? '')),
      ),
    });
  return (
    <>
      <ProjectText class="project-original" text={news} />
      {languages.length > 1 && (
        <>
          <h3 class="side-title">{t('project_translations')}</h3>
          <TranslationFields
            name="news"
            languages={languages}
            value={{ ...translations, ...draft.translations }}
            onChange={keepChanged}
          />
        </>
      )}
    </>
  );
}
