// Who pays for a project, and what is still needed.

import { useState } from 'preact/hooks';
import { costText, dateText } from '../../shared/answers.js';
import { Button } from '../components/button.jsx';
import { joinFacts } from '../components/format.js';
import { Status } from '../components/text.jsx';
import { usePlan } from './context.js';
import { PlanField, PlanSelect } from './fields.jsx';
import { DayField, InlineForm } from './forms.jsx';
import { Rows } from './rows.jsx';

/** @import {Project, Totals} from '../../shared/register_types.d.ts' */

/** @param {{of: Pick<Totals, 'cost' | 'approved_cost' | 'funding'>}} props a project, or the whole plan */
export function FundingSummary({ of: { cost, approved_cost, funding } }) {
  const { t, i18n, register } = usePlan(),
    [now, approved, needed] = [cost, approved_cost, funding.needed].map((one) =>
      one ? costText(i18n, one, register.money) : '',
    ),
    exact = (/** @type {string} */ amount) => costText(i18n, { above: amount, upto: amount }, register.money),
    is_known = funding.needed.upto !== undefined || Number(funding.needed.above) > 0;
  return (
    <p data-part="funding-summary">
      {joinFacts(
        now ? t('strategy_cost', { amount: now }) : t('strategy_no_cost'),
        approved && approved !== now && t('strategy_approved', { value: approved }),
        t('strategy_committed_sum', { amount: exact(funding.committed) }),
        is_known && t('strategy_needed', { amount: needed }),
        Number(funding.requested) > 0 && t('strategy_requested_sum', { amount: exact(funding.requested) }),
        Number(funding.surplus) > 0 && t('strategy_surplus', { amount: exact(funding.surplus) }),
      )}
    </p>
  );
}

/** Funding counts from the day on which it is typed, unless it is dated here. @param {{row: import('./register.js').Row, saved?: string}} props */
function Backdate({ row, saved = '' }) {
  const { t, i18n, store } = usePlan(),
    [from, setFrom] = useState(/** @type {string | null} */ (null));
  if (from === null)
    return (
      <div class="row">
        <Button act="date-funding" label={t('strategy_date_funding')} tone="quiet" run={() => setFrom(saved)} />
        <Status text={saved && t('strategy_funding_dated', { date: dateText(i18n, saved) })} />
      </div>
    );
  const save = async () => {
    await store.flush();
    const fields = /** @type {const} */ (['name', 'amount', 'committed']);
    await store.perform({
      from,
      changes: fields.map((field) => ({ ...row, field, value: store.savedAt({ ...row, field }) })),
    });
    setFrom(null);
  };
  return (
    <InlineForm name="funding-date" label={t('save')} onSave={save} onCancel={() => setFrom(null)}>
      <DayField name="funding-from" label={t('strategy_committed_on')} value={from} onChange={setFrom} />
    </InlineForm>
  );
}

/** @param {{project: Project}} props */
export function Funding({ project }) {
  const { t, store, register } = usePlan();
  return (
    <section class="stack">
      <h3>{t('strategy_funding')}</h3>
      <FundingSummary of={project} />
      <Rows name="funding" subject={project.id} listed={project.sources}>
        {(row) => (
          <>
            <div class="plan-grid">
              <PlanField at={{ ...row, field: 'name' }} name="plan-funder" label={t('strategy_funder')} />
              <PlanField
                at={{ ...row, field: 'amount' }}
                type="amount"
                label={joinFacts(t('strategy_amount'), register.money)}
              />
              <PlanSelect
                at={{ ...row, field: 'committed' }}
                label={t('track_state')}
                fallback="off"
                options={[
                  ['off', t('strategy_status_requested')],
                  ['on', t('strategy_status_committed')],
                ]}
              />
            </div>
            {store.valueAt({ ...row, field: 'committed' }) === 'on' && (
              <Backdate row={row} saved={project.sources.find(({ id }) => id === row.funding)?.committed_on} />
            )}
          </>
        )}
      </Rows>
    </section>
  );
}
