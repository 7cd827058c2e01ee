// The revisions since the approval, or the corrections since the previous report.

import { dateText } from '../../shared/answers.js';
import { inDigits } from '../../shared/numbers.js';
import { joinFacts } from '../components/format.js';
import { Note } from '../components/text.jsx';
import { usePlan } from './context.js';
import { textIn } from './register.js';
import { citationText, figureText, isolated, keyOf } from './wording.js';

/** @import {Difference} from '../../shared/register_types.d.ts' */

/** The kinds that are named like their field. @type {Partial<Record<Difference['is'], string>>} */
const LABELS = {
  ...{ cost: 'plan_cost', deadline: 'plan_by', baseline: 'strategy_baseline', target: 'strategy_target' },
  ...{
    reading: 'strategy_reading',
    status: 'track_state',
    spent: 'projects_spent_total',
    committed: 'strategy_status_committed',
  },
};

/** @param {{difference: Difference}} props */
function DifferenceCard({ difference }) {
  const { t, i18n, register } = usePlan(),
    { is, number, title, indicator_name, by_room, causes } = difference,
    [before, after] = [difference.before, difference.after].map((one) => figureText(i18n, one, register.money)),
    change =
      is in LABELS || is === 'measure'
        ? t('strategy_change', { before: before || t('plan_missing'), after: after || t('plan_missing') })
        : before || after,
    reasons = causes.map(({ from, reason, review }) =>
      review
        ? citationText(i18n, review.decision)
        : joinFacts(dateText(i18n, from), isolated(reason) || t('strategy_no_reason')),
    );
  return (
    <div class="card plan-row" data-difference={is}>
      <b>{joinFacts(inDigits(number, i18n.digits), isolated(textIn(i18n, indicator_name) || textIn(i18n, title)))}</b>
      <p>{joinFacts(t(LABELS[is] ?? `strategy_is_${keyOf(is)}`), change)}</p>
      <Note text={by_room && causes.length === 0 && t('strategy_by_room')} />
      {[...new Set(reasons)].map((text) => (
        <Note key={text} text={text} />
      ))}
    </div>
  );
}

/** @param {{title: string, list: Difference[]}} props */
export const Differences = ({ title, list }) =>
  list.length > 0 && (
    <section class="stack">
      <h3>{title}</h3>
      {list.map((difference, at) => (
        <DifferenceCard key={at} difference={difference} />
      ))}
    </section>
  );
