// The decisions of one review, for the organisers to accept or decline.

import { useCallback, useEffect, useState } from 'preact/hooks';
import { costText } from '../../shared/answers.js';
import { Button } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { joinFacts } from '../components/format.js';
import { Chip, ErrorText, Note } from '../components/text.jsx';
import { openWorkshop } from '../start/admin_api.js';
import { useKeptText, usePlan, useTask } from './context.js';
import {
  annulledDecisions,
  canAccept,
  changesNothing,
  expectedOutcome,
  isActive,
  lacksMajority,
  projectOf,
  recordOf,
} from './decisions.js';
import { InlineForm, RequiredField } from './forms.jsx';
import { readTyped, validValue } from './typed_value.js';
import { citationText, decisionTitle, isolated, titleOf, whenText } from './wording.js';

/** @import {Decision, RecordedDecision} from '../../shared/register_types.d.ts' */

/** @param {{decision: Decision, record: (decisions: Decision[], reason?: string) => Promise<void>}} props a reason declines */
function DecisionCard({ decision, record }) {
  const { t, i18n, register } = usePlan(),
    { subject, answers, cost } = decision,
    { problem, run } = useTask(),
    [reason, setReason] = useKeptText(`declining ${decision.check} ${subject}`),
    [is_declining, setDeclining] = useState(false),
    recorded = recordOf(register, decision),
    project = projectOf(register, decision),
    is_unchanged = !recorded && changesNothing(register, decision),
    objective = register.objectives.find(({ id }) => id === decision.objective),
    outcome = recorded?.outcome ?? expectedOutcome(decision, project),
    is_superseded = register.decisions.some(
      (one) => !one.withdrawn && one.decision.subject === subject && one.decision.date > decision.date,
    ),
    state = recorded && (recorded.accepted ? 'accepted' : 'declined');
  return (
    <div class="card plan-row stack" data-decision={outcome} data-recorded={state}>
      <div>
        <b>{decisionTitle(i18n, register, decision)}</b>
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
        <Note text={is_unchanged && t('strategy_decision_unchanged')} />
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
        !is_unchanged &&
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

/** An accepted decision whose vote no longer stands, or one that was withdrawn. @param {{recorded: RecordedDecision}} props */
function AnnulledCard({ recorded: { decision, outcome, entry, withdrawn } }) {
  const { t, i18n, store, register } = usePlan(),
    [reason, setReason] = useKeptText(`withdrawing ${entry}`),
    [is_asking, setAsking] = useState(false),
    label = t('strategy_decision_withdraw');
  async function withdraw() {
    await store.perform({
      withdraw: { decision: entry },
      reason: validValue(readTyped(i18n, 'sentence', reason, register)),
    });
    setReason('');
    setAsking(false);
  }
  return (
    <div class="card plan-row stack" data-decision={outcome} data-recorded={withdrawn ? 'withdrawn' : 'annulled'}>
      <div>
        <b>{decisionTitle(i18n, register, decision)}</b>
        <p>{t(`strategy_outcome_${outcome}`)}</p>
        <Note text={citationText(i18n, decision)} />
        <Note
          class="warning"
          text={withdrawn ? t('strategy_withdrawn', { reason: withdrawn.reason }) : t('strategy_decision_annulled')}
        />
      </div>
      {!withdrawn &&
        (is_asking ? (
          <InlineForm name="withdrawal" label={label} onSave={withdraw} onCancel={() => setAsking(false)}>
            <RequiredField name="withdrawal-reason" label={t('strategy_reason')} value={reason} onChange={setReason} />
          </InlineForm>
        ) : (
          <div class="row">
            <Button act="decision-withdraw" label={label} run={() => setAsking(true)} />
          </div>
        ))}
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
  const open = decisions?.filter((one) => !recordOf(register, one) && canAccept(one)) ?? [],
    unchanged = open.filter((one) => changesNothing(register, one)),
    waiting = open.filter((one) => !unchanged.includes(one) && !lacksMajority(one)),
    only_unchanged = unchanged.length > 0 && unchanged.length === open.length;
  const annulled = [
    ...(decisions ? annulledDecisions(register, review.code, decisions) : []),
    ...register.decisions.filter(({ decision, withdrawn }) => withdrawn && decision.review === review.code),
  ];
  /** Documents also cite the decisions that change nothing, so those are recorded too. @param {Decision[]} chosen @param {string} [reason] */
  async function record(chosen, reason) {
    /** @param {Decision} decision @param {string} [why_not] */
    const send = ({ subject, check }, why_not) =>
      api.decisions.record(code, {
        review: review.code,
        subject,
        check,
        accept: why_not === undefined,
        reason: why_not,
      });
    try {
      for (const decision of chosen) await send(decision, reason);
      for (const decision of unchanged) await send(decision);
    } finally {
      await Promise.all([store.refresh(), load()]);
    }
  }
  return (
    <section class="stack" data-review={review.code}>
      <h3>{isolated(i18n.pick(review.title).text)}</h3>
      <Note text={decisions?.length === 0 && annulled.length === 0 && t('strategy_review_undecided')} />
      {annulled.map((recorded) => (
        <AnnulledCard key={recorded.entry} recorded={recorded} />
      ))}
      {decisions?.map((decision) => (
        <DecisionCard key={decision.subject} decision={decision} record={record} />
      ))}
      <ErrorText>{problem || failure}</ErrorText>
      <div class="row">
        {(waiting.length > 1 || only_unchanged) && (
          <Button
            act="decisions-accept"
            tone="act"
            label={
              only_unchanged
                ? t('strategy_decisions_record')
                : t('strategy_decisions_accept', { count: waiting.length })
            }
            run={() => run(() => record(waiting))}
          />
        )}
        <Button act="review-open" label={t('strategy_review_open')} run={() => openWorkshop(review)} />
      </div>
    </section>
  );
}
