// Chooses workshops on the start page, and hands their logs to the comparison on the check page.

import { useState } from 'preact/hooks';
import { inDigits } from '../../shared/numbers.js';
import { ConfirmDialog, showDialog } from '../components/dialog.jsx';
import { Checkbox } from '../components/fields.jsx';
import { timeoutSignal } from '../components/old_browsers.js';
import { Note, UserText } from '../components/text.jsx';

export const COMPARED = { least: 2, most: 10 };
const READY_WITHIN_MS = 60_000;

/** @param {Window} page @returns {Promise<boolean>} whether it asks for the logs in time */
function whenReady(page) {
  const signal = timeoutSignal(READY_WITHIN_MS);
  return new Promise((resolve) => {
    /** @param {MessageEvent} event */
    function hear({ source, origin, data }) {
      if (source === page && origin === location.origin && data?.type === 'sawt-compare-ready') resolve(true);
    }
    addEventListener('message', hear, { signal });
    signal.addEventListener('abort', () => resolve(false));
  });
}

/** The log key as this server states it, in the checkpoint that ends the log. @param {string} log */
const logKeyIn = (log) => JSON.parse(log.slice(log.trimEnd().lastIndexOf('\n') + 1)).key;

/** @param {StartPage} page @param {Listed[]} workshops newest first */
export const openCompareDialog = (page, workshops) =>
  showDialog(page, () => <CompareDialog {...{ page, workshops }} />);

/** @param {{page: StartPage, workshops: Listed[]}} props */
function CompareDialog({ page: { t, i18n, api }, workshops }) {
  const [ticked, setTicked] = useState(/** @type {Record<string, boolean>} */ ({}));

  /** The page recounts the log, but has the plan and the attendance from the server. @param {Listed} workshop */
  async function load(workshop) {
    const { voters, plan } = await api.comparison(workshop),
      text = await api.log(workshop);
    return { name: i18n.pick(workshop.title).text, text, key: logKeyIn(text), served: { voters, plan } };
  }

  async function run() {
    const chosen = workshops.filter(({ code }) => ticked[code]).reverse();
    if (chosen.length < COMPARED.least || chosen.length > COMPARED.most) throw new Error(t('compare_choose', COMPARED));
    // Opened before any request, while the browser still counts it as the user's click.
    const page = window.open('/check#compare');
    if (!page) throw new Error(t('compare_blocked'));
    try {
      const ready = await whenReady(page);
      if (!ready) throw new Error(t('compare_blocked'));
      const logs = await Promise.all(chosen.map(load));
      page.postMessage({ type: 'sawt-compare', logs }, location.origin);
    } catch (error) {
      page.close();
      throw error;
    }
  }

  return (
    <ConfirmDialog name="compare" title={t('compare_workshops')} label={t('compare_open')} run={run}>
      <p>{t('compare_about', COMPARED)}</p>
      <Note text={t('compare_joint_report')} />
      <div class="field">
        {workshops.map(({ title, code, created, held }) => (
          <Checkbox
            key={code}
            data-compare={code}
            checked={ticked[code] ?? false}
            onChange={(checked) => setTicked({ ...ticked, [code]: checked })}
            label={
              <>
                <UserText text={title} />{' '}
                <span class="small soft">
                  {inDigits(`${new Date(held ?? created).getFullYear()} · ${code}`, i18n.digits)}
                </span>
              </>
            }
          />
        ))}
      </div>
    </ConfirmDialog>
  );
}
