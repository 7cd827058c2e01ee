// The texts that the strategy would print untranslated. Only the server knows what it prints, so they are looked up in its preview.

import { useEffect, useMemo, useState } from 'preact/hooks';
import { Button } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { callApi } from '../start/admin_api.js';
import { printedRows, untranslatedIn } from '../translations/printed.js';
import { fetchWritten, openTranslations } from '../translations/table.jsx';
import { usePlan } from './context.js';
import { printedTexts, writingLanguage } from './register.js';

/** A preview replays the log, so it waits for a pause in the editing. */
const PAUSE_MS = 3000;

/** @param {Desk} desk @param {string} lang */
async function fetchPrinted(desk, lang) {
  const html = await (await callApi(desk.i18n, desk.key, `/workshops/${desk.code}/strategy.html?lang=${lang}`)).text(),
    // Its only entities are punctuation, which the search ignores.
    text = html.slice(html.indexOf('<body')).replace(/<[^>]*>|&#?\w+;/gu, ' ');
  return { lang, text, written: await fetchWritten(desk) };
}

export function MissingTranslations() {
  const desk = useDesk(),
    { t, state } = desk,
    { store, register, lang } = usePlan();
  const [printed, setPrinted] = useState(/** @type {Awaited<ReturnType<typeof fetchPrinted>> | null} */ (null));
  const [content, setContent] = useState(register.content);
  useEffect(() => {
    const timer = setTimeout(setContent, PAUSE_MS, register.content);
    return () => clearTimeout(timer);
  }, [register.content]);
  useEffect(() => {
    let is_wanted = true;
    void fetchPrinted(desk, lang)
      .catch(() => null)
      .then((now) => is_wanted && setPrinted(now));
    return () => void (is_wanted = false);
  }, [desk, lang, content]);
  const count = useMemo(() => {
    if (printed?.lang !== lang) return 0;
    const written = { ...printed.written, plan: printedTexts(register), plan_language: writingLanguage(register) };
    return untranslatedIn(printed.text, printedRows(state, written), lang).length;
  }, [printed, lang, state, register]);

  async function open() {
    await store.flush();
    const now = await fetchPrinted(desk, lang).catch(() => null),
      rows = now ? untranslatedIn(now.text, printedRows(desk.state, now.written), lang) : [];
    setPrinted(now);
    openTranslations(
      desk,
      rows.length > 0 ? { only_missing: [lang], only_rows: new Set(rows.map(({ key }) => key)) } : {},
    );
  }
  return (
    <Button
      act="plan-translations"
      label={t('translations')}
      detail={count > 0 ? t('strategy_untranslated', { count }) : undefined}
      run={open}
    />
  );
}
