// What a viewer can read of one workshop: its plan and its revealed results, as the projector draws them.

import { useEffect, useMemo, useState } from 'preact/hooks';
import { Dialog, showDialog } from '../components/dialog.jsx';
import { SelectField } from '../components/fields.jsx';
import { ProjectorFrame } from '../components/projector_frame.jsx';
import { ErrorText } from '../components/text.jsx';

/** @typedef {{workshop: {items: Item[], languages: string[]}, tallies: import('../../shared/wire.js').Tally[], plan: import('../../shared/wire.js').Plan}} Revealed */

/** No item's id has a slash. */
const PLAN = '/plan';

/** @param {StartPage} page @param {Listed} workshop */
export const openViewerResults = (page, workshop) => void showDialog(page, () => <Results {...{ page, workshop }} />);

/** @param {Revealed} revealed @param {string} chosen @param {string} lang */
function welcomeFor({ workshop, tallies, plan }, chosen, lang) {
  const item = workshop.items.find(({ id }) => id === chosen),
    shown = item ? { view: 'item', item: item.id, round: item.stands ?? item.round } : { view: 'plan' },
    stage = { ...shown, lang, corner: false };
  return { type: 'welcome', entry: 0, workshop: { ...workshop, self_paced: false, stage }, tallies, plan };
}

/** @param {{page: StartPage, workshop: Listed}} props */
function Results({ page: { t, i18n, api }, workshop: { code, title } }) {
  const [revealed, setRevealed] = useState(/** @type {Revealed | null} */ (null));
  const [problem, setProblem] = useState('');
  const [wanted, setWanted] = useState('');
  useEffect(() => void api.revealed(code).then(setRevealed, ({ message }) => setProblem(message)), [api, code]);
  /** @type {[string, string][]} */
  const options = (revealed?.workshop.items ?? []).map(({ id, title: question }) => [id, i18n.pick(question).text]);
  if (revealed?.plan.objectives.length) options.unshift([PLAN, t('viewer_plan')]);
  const chosen = wanted || (options[0]?.[0] ?? ''),
    { lang } = i18n,
    welcome = useMemo(() => revealed && chosen && welcomeFor(revealed, chosen, lang), [revealed, chosen, lang]);
  return (
    <Dialog name="viewer-results" title={i18n.pick(title).text} wide>
      <ErrorText>{problem}</ErrorText>
      {revealed && !welcome && <p>{t('viewer_no_results')}</p>}
      {welcome && (
        <SelectField label={t('viewer_show')} name="result" options={options} value={chosen} onChange={setWanted} />
      )}
      {welcome && <ProjectorFrame code={code} welcome={welcome} is_readable />}
    </Dialog>
  );
}
