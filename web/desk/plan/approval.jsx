// Records who approved which state of the plan, and when.

import { useEffect, useState } from 'preact/hooks';
import { costText, dateText } from '../../shared/answers.js';
import { Checkbox } from '../components/fields.jsx';
import { joinFacts } from '../components/format.js';
import { Note, Status } from '../components/text.jsx';
import { AnnulledWarning } from './annulled_decisions.jsx';
import { useKeptText, usePlan } from './context.js';
import { lastDownload } from './downloads.js';
import { DayField, FIRST_DAY, InlineForm, RequiredField } from './forms.jsx';
import { useOtherPlan } from './other_plan.js';
import { isProgress } from './period.js';
import { readTyped, validValue } from './typed_value.js';
import { inPageDirection, sectionTitle } from './wording.js';

/** @param {{onClose?: () => void}} props */
export function ApprovalForm({ onClose }) {
  const { t, i18n, store, register } = usePlan(),
    number = register.versions.length + 1,
    [body, setBody] = useKeptText('approving body'),
    [date, setDate] = useState(register.today),
    [day, setDay] = useState(/** @type {string | null} */ (null)),
    [picked, setPicked] = useState('');
  // The form must show the plan with the user's last edit, which may still be waiting to be saved.
  useEffect(() => {
    if (store.isSaving()) void store.flush();
  }, [store]);
  const download = lastDownload(store),
    has_changed =
      !!download && download.content !== register.content && download.entry > (register.version?.entry ?? 0),
    earlier_day = day ?? date,
    choice = picked || (has_changed ? '' : 'now');
  /** @type {Record<string, import('./other_plan.js').Loaded>} */
  const states = {
    download: useOtherPlan(has_changed ? `entry=${download.entry}` : ''),
    now: { plan: register },
    earlier: useOtherPlan(earlier_day >= FIRST_DAY && earlier_day < register.today ? `recorded_by=${earlier_day}` : ''),
  };
  if (earlier_day === register.today) states.earlier = states.now;
  /** @param {import('./other_plan.js').Loaded} state */
  function summaryOf({ plan, error }) {
    if (!plan) return error?.reason ? t('strategy_state_unknown') : error?.message;
    const { cost, projects } = plan.totals;
    return joinFacts(
      t('strategy_counts', { objectives: plan.objectives.length, projects }),
      cost && t('strategy_cost', { amount: costText(i18n, cost, plan.money) }),
    );
  }
  async function save() {
    const { plan } = states[choice],
      is_current = plan === register;
    if (!plan) throw new Error(t('strategy_state_unknown'));
    await store.flush();
    if (is_current && !store.drafts().every(isProgress)) throw new Error(t('strategy_save_first'));
    if (is_current && store.register()?.content !== plan.content) throw new Error(t('strategy_overtaken'));
    const approve = { number, date, body: validValue(readTyped(i18n, 'line', body, register)) };
    await store.perform({ approve: is_current ? approve : { ...approve, entry: plan.plan_entry } });
    onClose?.();
  }
  const is_edited_since =
    choice === 'now' && day === null && states.earlier.plan && states.earlier.plan.content !== register.content;
  const shown = states[choice]?.plan ?? register,
    overdue = shown.gaps.find(({ name }) => name === 'past_deadline')?.sections ?? [];
  return (
    <InlineForm name="approval" label={t('strategy_approve_number', { number })} onSave={save} onCancel={onClose}>
      <Note text={t('strategy_approve_about')} />
      <div class="row plan-inline">
        <RequiredField name="approval-body" label={t('strategy_body')} value={body} onChange={setBody} />
        <DayField
          name="approval-date"
          label={t('strategy_approval_date')}
          min={register.version?.date ?? FIRST_DAY}
          value={date}
          onChange={setDate}
        />
      </div>
      <fieldset class="plain field">
        <legend>{t(has_changed ? 'strategy_which_changed' : 'strategy_which')}</legend>
        {[...(has_changed ? ['download'] : []), 'now', 'earlier'].map((one) => (
          <Checkbox
            key={one}
            type="radio"
            name="approved-state"
            required
            act={`approve-${one}`}
            label={t(`strategy_state_${one}`, { date: download ? dateText(i18n, download.day) : '' })}
            hint={one === 'earlier' || (one === 'now' && store.isSaving()) ? undefined : summaryOf(states[one])}
            checked={choice === one}
            onChange={() => setPicked(one)}
          />
        ))}
      </fieldset>
      {choice === 'earlier' && (
        <div class="row plan-inline">
          <DayField name="approval-day" label={t('strategy_end_of_day')} value={earlier_day} onChange={setDay} />
          <Status data-part="earlier-plan" text={summaryOf(states.earlier)} />
        </div>
      )}
      <Note
        class="warning"
        data-part="past-deadlines"
        text={
          overdue.length > 0 &&
          t('strategy_past_deadlines', {
            projects: inPageDirection(i18n, joinFacts(...overdue.map(({ id }) => sectionTitle(i18n, shown, id)))),
          })
        }
      />
      <Note class="warning" text={is_edited_since && t('strategy_edited_since')} />
      <AnnulledWarning />
    </InlineForm>
  );
}
