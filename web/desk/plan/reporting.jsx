// Previews and issues the report for the period of the Progress form.

import { useState } from 'preact/hooks';
import { offeredLanguages, wordingNote } from '../../records/wording_note.js';
import { dateText } from '../../shared/answers.js';
import { Buttons } from '../components/button.jsx';
import { confirmDialog } from '../components/dialog.jsx';
import { DocumentLanguage } from '../components/document_language.jsx';
import { joinFacts } from '../components/format.js';
import { ErrorText, Note } from '../components/text.jsx';
import { isTranslatable } from '../translations/untranslated.js';
import { AnnulledWarning, fetchAnnulledWarning } from './annulled_decisions.jsx';
import { usePlan, useTask } from './context.js';
import { Differences } from './differences.jsx';
import { DayField, FIRST_DAY } from './forms.jsx';
import { IssuedList } from './issued.jsx';
import { UntranslatedReport, useUntranslated } from './missing_translations.jsx';
import { missingFromReport, reportToReplace, unknownTimings } from './period.js';
import { plannedProjects, textIn } from './register.js';
import { isolated, titleOf } from './wording.js';

/** @import {Register} from '../../shared/register_types.d.ts' */

/** @param {string} date */
const previewPath = (date, from = '') => `progress.docx?date=${date}${from && `&from=${from}`}`;

/** @param {I18n} i18n @param {Register} today @param {Register} dated */
const omissions = (i18n, today, dated) =>
  Object.entries(missingFromReport(plannedProjects(today), plannedProjects(dated)))
    .filter(([, projects]) => projects.length > 0)
    .map(
      ([kind, projects]) =>
        `${i18n.t(`strategy_later_${kind}`)} ${joinFacts(...projects.map((one) => titleOf(i18n, one)))}.`,
    );

/** @param {I18n} i18n @param {Register} dated @returns {string} '' if every timing is known */
function timingWarning(i18n, dated) {
  const { projects, indicators } = unknownTimings(dated),
    names = {
      projects: projects.map((one) => titleOf(i18n, one)),
      indicators: indicators.map(({ name }) => isolated(textIn(i18n, name))),
    };
  return Object.entries(names)
    .filter(([, list]) => list.length > 0)
    .map(([kind, list]) => `${i18n.t(`strategy_timing_${kind}`)} ${joinFacts(...list)}.`)
    .join(' ');
}

/** @param {{date: string, dated?: Register, save: () => Promise<void>, proposeDate: (day: string) => void}} props `save` saves the form */
export function Reporting({ date, dated, save, proposeDate }) {
  const { t, i18n, store, register, lang, setLang, download } = usePlan(),
    { busy, problem, run } = useTask(),
    [typed_from, setFrom] = useState(/** @type {string | null} */ (null)),
    chosen_from = typed_from ?? reportToReplace(register.reports, date)?.from,
    period = dated?.period,
    number = register.reports.length + 1,
    languages = offeredLanguages(register.languages);
  const can_translate = isTranslatable(register.languages, lang),
    untranslated = useUntranslated(
      can_translate ? `${previewPath(date, chosen_from)}&lang=${lang}` : '',
      register.plan_entry,
    );

  /** @param {boolean} is_required @returns {Promise<string>} the first day of the period */
  async function prepare(is_required) {
    await save();
    const from = chosen_from ?? (period ?? (await store.read(`date=${date}`)).period)?.from ?? '';
    if ((is_required || from) && (from < FIRST_DAY || from > date)) throw new Error(t('strategy_wrong_from'));
    return from;
  }
  async function preview() {
    const from = await prepare(false);
    await download(previewPath(date, from), `progress-${date}`);
  }
  async function issue() {
    const from = await prepare(true),
      twin = register.reports.find(({ to, withdrawn }) => to === date && !withdrawn);
    if (store.drafts().some(({ hold }) => hold === 'revision')) throw new Error(t('strategy_save_first'));
    const count = (await untranslated.refresh()).length,
      reported = await store.read(`date=${date}`);
    const sentences = [
      t('strategy_issue_about', { from: dateText(i18n, from), to: dateText(i18n, date) }),
      twin && t('strategy_issue_twice', { number: twin.number }),
      !register.version && t('strategy_issue_unapproved'),
      ...omissions(i18n, store.register() ?? register, reported),
      timingWarning(i18n, reported),
      await fetchAnnulledWarning(i18n, register),
      count > 0 && t('strategy_report_untranslated', { count }),
    ];
    confirmDialog(
      { i18n },
      {
        name: 'issue-report',
        title: t('strategy_issue', { number }),
        text: sentences.filter(Boolean).join(' '),
        actions: [
          count > 0 && { act: 'report-translations', label: t('translations'), run: () => void untranslated.open() },
        ],
        run: () => run(() => store.perform({ issue: { number, from, to: date } }).then(() => setFrom(null))),
      },
    );
  }
  return (
    <>
      <h3>{t('strategy_report')}</h3>
      {dated && omissions(i18n, register, dated).map((text) => <Note key={text} class="warning" text={text} />)}
      {dated && <Note class="warning" data-part="unknown-timing" text={timingWarning(i18n, dated)} />}
      <div class="row plan-inline">
        <DayField
          name="report-from"
          label={t('strategy_period_from')}
          max={date}
          value={chosen_from ?? period?.from ?? ''}
          onChange={setFrom}
        />
        {languages.length > 1 && <DocumentLanguage languages={languages} value={lang} onChange={setLang} />}
        <Buttons
          list={[
            { act: 'download-progress', label: t('strategy_preview'), icon: 'save', busy, run: () => run(preview) },
            { act: 'issue-report', label: t('strategy_issue', { number }), tone: 'act', busy, run: () => run(issue) },
          ]}
        />
      </div>
      <AnnulledWarning />
      <UntranslatedReport {...untranslated} />
      <Note text={wordingNote(i18n, register.languages, lang)} />
      <ErrorText>{problem}</ErrorText>
      <Differences title={t('strategy_corrections')} list={period?.corrections ?? []} />
      <IssuedList title={t('strategy_reports')} list={register.reports} onWithdrawn={({ to }) => proposeDate(to)} />
    </>
  );
}
