// The texts that a document would print untranslated. Only the server knows what it prints, so they are looked up in its preview.

import { useCallback, useContext, useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { Button } from '../components/button.jsx';
import { HostContext, useDesk } from '../components/context.js';
import { callApi, createAdminApi, pageAddress } from '../start/admin_api.js';
import { commandsToReuse } from '../translations/edits.js';
import { printedRows, untranslatedIn } from '../translations/printed.js';
import { openTranslations } from '../translations/table.jsx';
import { fetchPlanTexts, fetchWritten } from '../translations/written.js';
import { usePlan } from './context.js';
import { textOfPage, textOfWordFile } from './document_text.js';
import { partsOf, printedTexts, writingLanguage } from './register.js';

/** @import {Access} from '../start/admin_api.js' */
/** @import {Written} from '../translations/printed.js' */
/** @typedef {{path: string, text: string, state: State, written: Written}} Printed a document, and the texts that it may have */

/** A preview replays the log, so it waits for a pause in the editing. */
const PAUSE_MS = 3000;
/** With this parameter in its address, the console opens the translations of the report. */
const REQUEST = 'translate';
const NOTHING_WRITTEN = { tallies: [], questions: [] };

/**
 * The projects page has no console, so the room's texts come from the register, and the translations from the results.
 * @param {I18n} i18n @param {Access} access @returns {Promise<Pick<Printed, 'state' | 'written'>>}
 */
async function fetchTextsWithoutConsole(i18n, access) {
  const { code, keys } = access,
    api = createAdminApi(i18n, keys.facilitator),
    register = await api.register.read(code),
    { workshop } = /** @type {Pick<State, 'workshop'>} */ (await api.comparison(access)),
    texts = await fetchPlanTexts({ i18n, code, key: keys.facilitator }),
    of_room = partsOf(register).flatMap((one) =>
      'text' in one ? [one.text] : [one.what, one.lead, one.with, one.step, one.sign],
    );
  return {
    state: /** @type {any} */ ({ workshop, items: {}, order: [], room: {} }),
    written: { ...NOTHING_WRITTEN, ...texts, plan: [...texts.plan, ...of_room] },
  };
}

/** @param {I18n} i18n @param {Desk | undefined} desk @param {Access} access @param {string} path @returns {Promise<Printed>} */
async function fetchPrinted(i18n, desk, access, path) {
  const answer = await callApi(i18n, access.keys.facilitator, `/workshops/${access.code}/${path}`),
    text = path.includes('.docx')
      ? textOfWordFile(new Uint8Array(await answer.arrayBuffer()))
      : textOfPage(await answer.text());
  if (!desk) return { path, text, ...(await fetchTextsWithoutConsole(i18n, access)) };
  return { path, text, written: await fetchWritten(desk), state: desk.state };
}

/**
 * @param {string} path of the download in the chosen language; '' counts nothing
 * @param {unknown} edition changes when the document does
 */
export function useUntranslated(path, edition) {
  const host = useContext(HostContext),
    desk = 'state' in host ? /** @type {Desk} */ (host) : undefined,
    { i18n, store, access, lang } = usePlan(),
    { code, keys } = access;
  const [printed, setPrinted] = useState(/** @type {Printed | null} */ (null));
  const [settled_edition, setSettledEdition] = useState(edition);
  const load = useCallback(
    async () =>
      path ? fetchPrinted(i18n, desk, { code, keys: { facilitator: keys.facilitator } }, path).catch(() => null) : null,
    [i18n, desk, code, keys.facilitator, path],
  );
  useEffect(() => {
    const timer = setTimeout(setSettledEdition, PAUSE_MS, edition);
    return () => clearTimeout(timer);
  }, [edition]);
  useEffect(() => {
    let is_wanted = true;
    void load().then((now) => is_wanted && setPrinted(now));
    return () => void (is_wanted = false);
  }, [load, settled_edition]);
  // The console's state has each translation as soon as it is saved.
  const state = desk?.state,
    count = useMemo(
      () => (printed?.path === path ? untranslatedRows({ ...printed, state: state ?? printed.state }, lang).length : 0),
      [printed, path, lang, state],
    );

  /** The untranslated texts of the document as it is now. */
  async function refresh() {
    const now = await load();
    setPrinted(now);
    return now ? untranslatedRows(now, lang) : [];
  }
  async function open() {
    await store.flush();
    if (!desk)
      return location.assign(pageAddress('desk', access).replace(/#|$/u, `?mode=plan&section=progress&${REQUEST}$&`));
    const only_rows = new Set((await refresh()).map(({ key }) => key));
    return openTranslations(desk, only_rows.size > 0 ? { only_missing: [lang], only_rows } : {});
  }
  return { count, refresh, open };
}

/** @param {Printed} printed @param {string} lang */
const untranslatedRows = ({ text, state, written }, lang) => untranslatedIn(text, printedRows(state, written), lang);

/** The button for the texts of the strategy. */
export function MissingTranslations() {
  const { t, register, lang } = usePlan(),
    { count, open } = useUntranslated(`strategy.html?lang=${lang}`, register.content);
  return (
    <Button
      act="plan-translations"
      label={t('translations')}
      detail={count > 0 ? t('strategy_untranslated', { count }) : undefined}
      run={open}
    />
  );
}

/** The warning about the texts of a report. @param {Pick<ReturnType<typeof useUntranslated>, 'count' | 'open'>} props */
export function UntranslatedReport({ count, open }) {
  const { t } = usePlan(),
    { current: openFirst } = useRef(open);
  useEffect(() => {
    const url = new URL(location.href);
    if (!url.searchParams.has(REQUEST)) return;
    url.searchParams.delete(REQUEST);
    history.replaceState(history.state, '', url);
    void openFirst();
  }, [openFirst]);
  return (
    count > 0 && (
      <div class="warning row" data-part="untranslated">
        <p class="plan-wide">{t('strategy_report_untranslated', { count })}</p>
        <Button act="report-translations" label={t('translations')} run={open} />
      </div>
    )
  );
}

/** Whenever the plan changes, its texts take the translations that the same words already have. */
export function useKnownTranslations() {
  const desk = useDesk(),
    { register } = usePlan(),
    texts = JSON.stringify(printedTexts(register)),
    plan_language = writingLanguage(register) || desk.i18n.lang;
  useEffect(() => {
    const { state } = desk,
      rows = printedRows(state, { ...NOTHING_WRITTEN, plan: JSON.parse(texts), plan_language });
    // After a refusal, Translations asks for the text.
    if (!state.workshop?.archived) for (const command of commandsToReuse(state, rows)) void desk.ask(command);
  }, [desk, texts, plan_language]);
}
