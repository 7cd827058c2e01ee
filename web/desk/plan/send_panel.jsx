// Beside the plan: what is missing, the preview and the download.

import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { showInFrame } from '../../records/print_report.js';
import { offeredLanguages, wordingNote } from '../../records/wording_note.js';
import { Button } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { Dialog, showDialog } from '../components/dialog.jsx';
import { DocumentLanguage } from '../components/document_language.jsx';
import { Note } from '../components/text.jsx';
import { HeadCount } from '../results/head_count.jsx';
import { usePlan } from './context.js';
import { consoleDownloads } from './downloads.js';
import { FundingSummary } from './funding.jsx';
import { Gaps, LeftOutMotions, LeftOutSlides } from './gaps.jsx';
import { MissingTranslations, useDownloadWarning } from './missing_translations.jsx';
import { isProgress } from './period.js';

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
export function SendPanel({ onOpen }) {
  const desk = useDesk(),
    { t, i18n, state } = desk,
    { store, register, lang, setLang } = usePlan(),
    languages = state.workshop?.languages ?? [];
  const [is_busy, setBusy] = useState(false);
  const [untranslated, onDocument] = useDownloadWarning();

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
      <Button act="preview-strategy" label={t('strategy_preview')} off={is_busy} run={preview} />
      <Button
        act="download-strategy"
        label={t('strategy_download')}
        icon="save"
        tone="act"
        off={is_busy}
        run={() => whenSaved(({ save }) => save('plan', state, undefined, { lang, onDocument }))}
      />
      <Button
        act="download-strategy-slides"
        label={t('strategy_download_slides')}
        icon="save"
        off={is_busy}
        run={() => whenSaved(({ save }) => save('strategy-slides', state, undefined, { lang, onDocument }))}
      />
      {untranslated}
      {languages.length > 1 && <MissingTranslations />}
      <LeftOutSlides onOpen={onOpen} />
      <LeftOutMotions />
      <Gaps onOpen={onOpen} />
      <HeadCount />
      {!register.version && <Button act="open-approval" label={t('strategy_approve')} run={() => onOpen('versions')} />}
      <FundingSummary of={register.totals} />
    </section>
  );
}
