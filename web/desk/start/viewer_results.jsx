// What a viewer can read of one workshop: its plan and its revealed results, as the projector draws them.

import { useEffect, useMemo, useState } from 'preact/hooks';
import { Button } from '../components/button.jsx';
import { Dialog, showDialog } from '../components/dialog.jsx';
import { SelectField } from '../components/fields.jsx';
import { ProjectorFrame } from '../components/projector_frame.jsx';
import { ErrorText } from '../components/text.jsx';

/** @typedef {{workshop: {items: Item[], languages: string[]}, tallies: import('../../shared/wire.js').Tally[], plan: import('../../shared/wire.js').Plan}} Revealed */

/** No item's id has a slash. */
const PLAN = '/plan';

/** @param {StartPage} page @param {Listed} workshop */
export const openViewerResults = (page, workshop) => void showDialog(page, () => <Results {...{ page, workshop }} />);

/** @param {Revealed} revealed @param {string} chosen @param {string} lang @param {number} page from 1 */
function welcomeFor({ workshop, tallies, plan }, chosen, lang, page) {
  const item = workshop.items.find(({ id }) => id === chosen),
    shown = item ? { view: 'item', item: item.id, round: item.stands ?? item.round } : { view: 'plan' },
    stage = { ...shown, page, lang, corner: false };
  return { type: 'welcome', entry: 0, workshop: { ...workshop, self_paced: false, stage }, tallies, plan };
}

/** Only the frame knows how many pages it has drawn. */
function usePageCount() {
  const [pages, setPages] = useState(1);
  useEffect(() => {
    const listen = (/** @type {MessageEvent} */ { origin, data }) =>
      void (origin === location.origin && data?.seen && setPages(data.seen.pages));
    addEventListener('message', listen);
    return () => removeEventListener('message', listen);
  }, []);
  return pages;
}

/** @param {{page: StartPage, workshop: Listed}} props */
function Results({ page: { t, i18n, api }, workshop: { code, title } }) {
  const [revealed, setRevealed] = useState(/** @type {Revealed | null} */ (null));
  const [problem, setProblem] = useState('');
  const [{ wanted, page }, setShown] = useState({ wanted: '', page: 1 });
  const pages = usePageCount();
  useEffect(() => void api.revealed(code).then(setRevealed, ({ message }) => setProblem(message)), [api, code]);
  /** @type {[string, string][]} */
  const options = (revealed?.workshop.items ?? []).map(({ id, title: question }) => [id, i18n.pick(question).text]);
  if (revealed?.plan.objectives.length) options.unshift([PLAN, t('viewer_plan')]);
  const chosen = wanted || (options[0]?.[0] ?? ''),
    { lang } = i18n,
    welcome = useMemo(
      () => revealed && chosen && welcomeFor(revealed, chosen, lang, page),
      [revealed, chosen, lang, page],
    );
  const turnBy = (/** @type {number} */ step) => () => setShown({ wanted, page: page + step });
  return (
    <Dialog name="viewer-results" title={i18n.pick(title).text} wide>
      <ErrorText>{problem}</ErrorText>
      {revealed && !welcome && <p>{t('viewer_no_results')}</p>}
      {welcome && (
        <SelectField
          label={t('viewer_show')}
          name="result"
          options={options}
          value={chosen}
          onChange={(id) => setShown({ wanted: id, page: 1 })}
        />
      )}
      {pages > 1 && (
        <div class="row">
          <Button act="previous-page" label={t('viewer_previous')} off={page <= 1} run={turnBy(-1)} />
          <Button act="next-page" label={t('viewer_next')} off={page >= pages} run={turnBy(1)} />
        </div>
      )}
      {welcome && <ProjectorFrame code={code} welcome={welcome} is_readable />}
    </Dialog>
  );
}
