// Who pays for a project, and what is still needed.

import { costText } from '../../shared/answers.js';
import { toNumber } from '../../shared/numbers.js';
import { useDesk } from '../components/context.js';
import { SelectField } from '../components/fields.jsx';
import { joinFacts } from '../components/format.js';
import { usePlan } from './context.js';
import { PlanField, Rows } from './fields.jsx';
import { rowIds } from './outline.js';

/** @param {{of: {cost?: import('./outline.js').Cost, funding: import('./outline.js').Funding}}} props a project, or the whole plan */
export function FundingSummary({ of: { cost, funding } }) {
  const { t, i18n } = useDesk(),
    { money } = usePlan().outline,
    exact = (/** @type {import('./outline.js').Wire} */ amount) =>
      costText(i18n, { above: toNumber(amount), upto: toNumber(amount) }, money),
    is_known = funding.needed.upto !== undefined || toNumber(funding.needed.above) > 0;
  return (
    <p data-part="funding-summary">
      {joinFacts(
        cost ? t('strategy_cost', { amount: costText(i18n, cost, money) }) : t('strategy_no_cost'),
        t('strategy_committed_sum', { amount: exact(funding.committed) }),
        is_known && t('strategy_needed', { amount: costText(i18n, funding.needed, money) }),
        toNumber(funding.requested) > 0 && t('strategy_requested_sum', { amount: exact(funding.requested) }),
        toNumber(funding.surplus) > 0 && t('strategy_surplus', { amount: exact(funding.surplus) }),
      )}
    </p>
  );
}

/** @param {{project: import('./outline.js').Project}} props */
export function Funding({ project }) {
  const { t } = useDesk(),
    { store, outline, values } = usePlan(),
    list = `${project.target}:funding`;
  return (
    <section class="stack">
      <h3>{t('strategy_funding')}</h3>
      <FundingSummary of={project} />
      <Rows name="funding" list={list} ids={rowIds(values, list)}>
        {(row) => (
          <div class="plan-grid">
            <PlanField at={`${row}/source`} label={t('strategy_funder')} />
            <PlanField at={`${row}/amount`} type="amount" label={joinFacts(t('strategy_amount'), outline.money)} />
            <SelectField
              name="plan-status"
              label={t('track_state')}
              value={values[`${row}/status`] ?? 'requested'}
              options={['requested', 'committed'].map((status) => [status, t(`strategy_status_${status}`)])}
              onChange={(status) => store.set({ [`${row}/status`]: status })}
            />
          </div>
        )}
      </Rows>
    </section>
  );
}
