// Beside the plan: what is missing, the preview and the download.

import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { showInFrame } from '../../records/print_report.js';
import { offeredLanguages, wordingNote } from '../../records/wording_note.js';
import { languageName } from '../../shared/language_choice.js';
import { inDigits } from '../../shared/numbers.js';
import { Button } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { Dialog, showDialog } from '../components/dialog.jsx';
import { DocumentLanguage } from '../components/document_language.jsx';
import { SelectField } from '../components/fields.jsx';
import { Note } from '../components/text.jsx';
import { lacks, planRows, printedRows } from '../translations/printed.js';
import { openTranslations } from '../translations/table.jsx';
import { usePlan } from './context.js';
import { consoleDownloads } from './downloads.js';
import { FundingSummary } from './funding.jsx';
import { gapsOf } from './gaps.js';
import { isProgress } from './period.js';
import { STRATEGY, printedTexts, writingLanguage } from './register.js';

/** @param {{html: string}} props */
function PreviewDialog({ html }) {
  const { t } = useDesk(),
    place = useRef(/** @type {HTMLDivElement | null} */ (null));
  useLayoutEffect(() => {
    const frame = Object.assign(document.createElement('iframe'), {
      className: 'plan-preview',
      title: t('strategy_preview'),
    });
    if (place.current) void showInFrame(frame, html, place.current);
  }, [html, t]);
  return (
    <Dialog
      name="strategy-preview"
      title={t('strategy_preview')}
      wide
      footer={<Note text={t('strategy_preview_about')} />}
    >
      <div class="fills-dialog" ref={place} />
    </Dialog>
  );
}

/** @param {{onOpen: (target: string) => void}} props */
function Gaps({ onOpen }) {
  const { t, i18n } = useDesk(),
    gaps = gapsOf(usePlan().register);
  return (
    <>
      <Note text={t(gaps.length > 0 ? 'strategy_gaps_about' : 'strategy_no_gaps')} />
      <ul class="plan-gaps">
        {gaps.map(({ name, sections }) => (
          <li key={name} data-gap={name}>
            {t(`strategy_gap_${name}`)}{' '}
            {sections.map(({ id, number }) => (
              <button key={id} type="button" data-act="open-gap" onClick={() => onOpen(id)}>
                {number ? inDigits(number, i18n.digits) : t('strategy_open')}
              </button>
            ))}
          </li>
        ))}
      </ul>
    </>
  );
}

/** @param {{onOpen: (target: string) => void}} props */
export function SendPanel({ onOpen }) {
  const desk = useDesk(),
    { t, i18n, state } = desk,
    { store, register, lang, setLang } = usePlan(),
    languages = state.workshop?.languages ?? [];
  const [is_busy, setBusy] = useState(false);
  const rows = [...printedRows(state), ...planRows(state, printedTexts(register), writingLanguage(register))],
    untranslated = rows.filter((row) => row.path !== 'speaker_note' && !row.is_copy && lacks(row, lang)).length;

  /** @param {(downloads: ReturnType<typeof consoleDownloads>) => Promise<string>} task says what went wrong */
  async function whenSaved(task) {
    setBusy(true);
    await store.flush();
    const is_unsaved = !store.drafts().every(isProgress),
      problem = is_unsaved ? t('strategy_save_first') : await task(consoleDownloads(desk));
    setBusy(false);
    if (problem) desk.notices.refuse(problem);
  }
  const preview = () =>
    whenSaved(async ({ load }) => {
      const file = await load(`strategy.html?lang=${lang}`);
      if (typeof file === 'string') return file;
      const html = await file.text();
      showDialog(desk, () => <PreviewDialog html={html} />);
      return '';
    });
  return (
    <section class="plan-send stack" aria-labelledby="plan-send">
      <h2 id="plan-send" class="side-title">
        {t('strategy_before_sending')}
      </h2>
      <DocumentLanguage
        languages={offeredLanguages(languages)}
        hint={t('strategy_more_languages')}
        value={lang}
        onChange={setLang}
      />
      <Note text={wordingNote(i18n, languages, lang)} />
      {languages.length > 1 && (
        <SelectField
          name="plan-language"
          label={t('strategy_language')}
          value={store.valueAt({ subject: STRATEGY, field: 'language' }) ?? ''}
          options={['', ...languages].map((one) => [one, one ? languageName(one) : t('strategy_language_unset')])}
          onChange={(one) => store.set({ subject: STRATEGY, field: 'language', value: one })}
        />
      )}
      {languages.length > 1 && (
        <Button
          act="plan-translations"
          label={t('translations')}
          detail={untranslated > 0 ? t('strategy_untranslated', { count: untranslated }) : undefined}
          run={() => store.flush().then(() => openTranslations(desk, untranslated > 0 ? { only_missing: [lang] } : {}))}
        />
      )}
      <Button act="preview-strategy" label={t('strategy_preview')} off={is_busy} run={preview} />
      <Button
        act="download-strategy"
        label={t('strategy_download')}
        icon="save"
        tone="act"
        off={is_busy}
        run={() => whenSaved(({ save }) => save('plan', state, undefined, { lang }))}
      />
      {!register.version && <Button act="open-approval" label={t('strategy_approve')} run={() => onOpen('versions')} />}
      <Button act="plan-progress" label={t('track_plan')} icon="clock" tone="quiet" run={() => onOpen('progress')} />
      <FundingSummary of={register.totals} />
      <Gaps onOpen={onOpen} />
    </section>
  );
}
