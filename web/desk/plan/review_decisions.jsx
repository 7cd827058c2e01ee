// The decisions of one review, for the organisers to accept or decline.

import { useCallback, useEffect, useState } from 'preact/hooks';
import { costText } from '../../shared/answers.js';
import { Button } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { joinFacts } from '../components/format.js';
import { Chip, ErrorText, Note } from '../components/text.jsx';
import { openWorkshop } from '../start/admin_api.js';
import { useKeptText, usePlan, useTask } from './context.js';
import { InlineForm, RequiredField } from './forms.jsx';
import { citationText, isolated, titleOf, whenText } from './wording.js';

/** @import {Decision, Project, Register} from '../../shared/register_types.d.ts' */

/** @param {Register} register @param {Decision} wanted */
const recordOf = ({ decisions }, { review, subject, check }) =>
  decisions.find(
    ({ decision }) => decision.review === review && decision.subject === subject && decision.check === check,
  );

/** A working group that was added to the review by hand belongs to no objective. @param {Decision} decision */
const canAccept = ({ answers, objective }) => !answers || !!objective;

/** A new project can win a place with few votes. The organisers accept such a one by itself. @param {Decision} decision */
const lacksMajority = ({ goes_ahead, votes, ballots }) => goes_ahead && ballots > 0 && 2 * votes <= ballots;

/** @param {Project} [project] */
const isActive = (project) => !!project?.planned && project.status !== 'dropped';

/** What accepting it would mean today. @param {Decision} decision @param {Project} [project] */
function expectedOutcome({ answers, goes_ahead }, project) {
  if (answers && goes_ahead) return 'joins';
  if (isActive(project)) return goes_ahead ? 'continues' : 'stops';
  return goes_ahead ? 'starts' : 'waits';
}

/** @param {{decision: Decision, record: (decisions: Decision[], reason?: string) => Promise<void>}} props a reason declines */
function DecisionCard({ decision, record }) {
  const { t, i18n, register } = usePlan(),
    { subject, answers, cost } = decision,
    { problem, run } = useTask(),
    [reason, setReason] = useKeptText(`declining ${decision.check} ${subject}`),
    [is_declining, setDeclining] = useState(false),
    recorded = recordOf(register, decision),
    project = register.objectives.flatMap(({ projects }) => projects).find(({ id }) => id === subject),
    objective = register.objectives.find(({ id }) => id === decision.objective),
    outcome = recorded?.outcome ?? expectedOutcome(decision, project),
    is_superseded = register.decisions.some(
      (one) => one.decision.subject === subject && one.decision.date > decision.date,
    ),
    state = recorded && (recorded.accepted ? 'accepted' : 'declined');
  return (
    <div class="card plan-row stack" data-decision={outcome} data-recorded={state}>
      <div>
        <b>{project ? titleOf(i18n, project) : isolated(answers?.what ?? t('strategy_section_unattached'))}</b>
        <p>
          {t(`strategy_outcome_${outcome}`)}{' '}
          {state && (
            <Chip class={recorded.accepted ? 'chip-counted' : 'chip-kept'} text={t(`strategy_decision_${state}`)} />
          )}
        </p>
        <Note
          text={
            answers &&
            joinFacts(
              objective && titleOf(i18n, objective),
              isolated(answers.lead),
              whenText(i18n, answers.by),
              cost && costText(i18n, cost, register.money),
            )
          }
        />
        <Note text={joinFacts(citationText(i18n, decision), isolated(recorded?.reason ?? ''))} />
        <Note class="warning" text={!canAccept(decision) && t('strategy_decision_no_objective')} />
        <Note class="warning" text={!recorded && lacksMajority(decision) && t('strategy_decision_minority')} />
        <Note
          class="warning"
          text={state === 'accepted' && isActive(project) !== decision.goes_ahead && t('strategy_decision_reversed')}
        />
        <Note class="warning" text={recorded && project?.overdue && t('strategy_decision_overdue')} />
        <ErrorText>{problem}</ErrorText>
      </div>
      {is_declining && !recorded ? (
        <InlineForm
          name="decline"
          label={t('strategy_decision_decline')}
          onSave={() => record([decision], reason)}
          onCancel={() => setDeclining(false)}
        >
          <RequiredField name="decline-reason" label={t('strategy_reason')} value={reason} onChange={setReason} />
        </InlineForm>
      ) : (
        state !== 'accepted' &&
        !is_superseded && (
          <div class="row">
            {canAccept(decision) && (
              <Button
                act="decision-accept"
                label={t('strategy_decision_accept')}
                run={() => run(() => record([decision]))}
              />
            )}
            {!recorded && (
              <Button
                act="decision-decline"
                tone="quiet"
                label={t('strategy_decision_decline')}
                run={() => setDeclining(true)}
              />
            )}
          </div>
        )
      )}
    </div>
  );
}

/** @param {{api: import('../start/admin_api.js').AdminApi, review: import('../start/admin_api.js').Listed}} props */
export function ReviewDecisions({ api, review }) {
  const { t, i18n, code } = useDesk(),
    { store, register } = usePlan(),
    { problem, run } = useTask(),
    [{ decisions, failure }, setLoaded] = useState(/** @type {{decisions?: Decision[], failure?: string}} */ ({}));
  const load = useCallback(
    () =>
      api.decisions
        .list(review.code)
        .then(setLoaded, (error) => setLoaded((old) => ({ ...old, failure: error.message }))),
    [api, review.code],
  );
  // The review is usually held in another tab.
  useEffect(() => {
    void load();
    addEventListener('focus', load);
    return () => removeEventListener('focus', load);
  }, [load]);
  /** @param {Decision[]} chosen @param {string} [reason] */
  async function record(chosen, reason) {
    try {
      for (const { subject, check } of chosen)
        await api.decisions.record(code, { review: review.code, subject, check, accept: reason === undefined, reason });
    } finally {
      await Promise.all([store.refresh(), load()]);
    }
  }
  const waiting = decisions?.filter((one) => !recordOf(register, one) && canAccept(one) && !lacksMajority(one)) ?? [];
  return (
    <section class="stack" data-review={review.code}>
      <h3>{isolated(i18n.pick(review.title).text)}</h3>
      <Note text={decisions?.length === 0 && t('strategy_review_undecided')} />
      {decisions?.map((decision) => (
        <DecisionCard key={decision.subject} decision={decision} record={record} />
      ))}
      <ErrorText>{problem || failure}</ErrorText>
      <div class="row">
        {waiting.length > 1 && (
          <Button
            act="decisions-accept"
            tone="act"
            label={t('strategy_decisions_accept', { count: waiting.length })}
            run={() => run(() => record(waiting))}
          />
        )}
        <Button act="review-open" label={t('strategy_review_open')} run={() => openWorkshop(review)} />
      </div>
    </section>
  );
}
