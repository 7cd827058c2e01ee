// After approval, a change to what was approved asks once for its reason and date.

import { useState } from 'preact/hooks';
import { ButtonRow } from '../components/button.jsx';
import { Checkbox } from '../components/fields.jsx';
import { isSecondClick } from '../components/second_click.js';
import { ErrorText } from '../components/text.jsx';
import { isCommitment } from './commitments.js';
import { useKeptText, usePlan, useTask } from './context.js';
import { DecidedByField, useDecidedBy } from './decided_by.jsx';
import { DayField, FIRST_DAY, InlineForm, RequiredField } from './forms.jsx';
import { isSameRow } from './register.js';
import { changesOf } from './store.js';
import { readTyped, validValue } from './typed_value.js';
import { changeText, isolated } from './wording.js';

/** @import {Change, Command, FieldName} from '../../shared/register_types.d.ts' */

/**
 * @param {object} props
 * @param {string} props.id under which the browser keeps the reason
 * @param {boolean} props.is_revision if not, the form asks for neither reason nor date
 * @param {string} [props.earliest] day
 * @param {(cause: Pick<Command, 'from' | 'reason' | 'decided_by'>) => Promise<unknown>} props.onSave
 * @param {() => void} props.onCancel
 * @param {string} [props.cancel_label]
 * @param {Children} props.children
 */
export function RevisionForm({ id, is_revision, earliest = FIRST_DAY, onSave, onCancel, cancel_label, children }) {
  const { t, i18n, register } = usePlan(),
    [reason, setReason] = useKeptText(`reason ${id}`),
    decided_by = useDecidedBy(id),
    [from, setFrom] = useState(register.today);
  async function save() {
    await onSave(
      is_revision
        ? { from, reason: validValue(readTyped(i18n, 'sentence', reason, register)), decided_by: decided_by.read() }
        : {},
    );
    setReason('');
    decided_by.remember();
  }
  function cancel() {
    setReason('');
    decided_by.setText('');
    onCancel();
  }
  return (
    <InlineForm
      name="revision"
      label={t(is_revision ? 'strategy_save_revision' : 'save')}
      onSave={save}
      onCancel={cancel}
      cancel_label={cancel_label}
    >
      {children}
      {is_revision && (
        <div class="row plan-inline">
          <RequiredField name="revision-reason" label={t('strategy_reason')} value={reason} onChange={setReason} />
          <DayField name="revision-from" label={t('strategy_from')} min={earliest} value={from} onChange={setFrom} />
          <DecidedByField {...decided_by} />
        </div>
      )}
    </InlineForm>
  );
}

/**
 * Saves the held drafts of a row as one change.
 * @param {{row: import('./register.js').Row, fields?: FieldName[], readings?: number}} props `fields` are those that stand above the form, if the row has others
 */
export function HeldChanges({ row, fields, readings = 0 }) {
  const { t, i18n, store, register } = usePlan(),
    [answer, setAnswer] = useState('');
  const isHeld = (/** @type {import('./store.js').Draft} */ { at, hold }) =>
      hold === 'revision' && isSameRow(at, row) && (fields?.includes(at.field) ?? true),
    drafts = store.drafts().filter(isHeld),
    is_revision = drafts.some(({ at }) => isCommitment(register, at)),
    asks = readings > 0 && changesOf(drafts).some(({ field }) => field === 'unit' || field === 'kind');
  if (drafts.length === 0) return null;
  /** @param {Command} cause */
  async function onSave(cause) {
    /** @type {Change[]} */
    const changes = asks && answer === 'clear' ? [{ ...row, field: 'readings_cleared', value: 'on' }] : [];
    if (!(await store.confirm(isHeld, { ...cause, changes }))) throw new Error(t('strategy_stuck'));
    setAnswer('');
  }
  const onCancel = () => drafts.forEach((draft) => store.replace(draft));
  return (
    <RevisionForm
      id={JSON.stringify({ ...row, fields })}
      cancel_label={t('strategy_discard_change')}
      {...{ is_revision, onSave, onCancel }}
    >
      {drafts.map(({ id, label = '', typed, summary: [before, after] = ['', typed] }) => (
        <b key={id} class="plan-change">
          {label}: {before ? changeText(i18n, isolated(before), isolated(after)) : isolated(after) || t('plan_missing')}
        </b>
      ))}
      {asks && (
        <fieldset class="plain field">
          <legend>{t('strategy_readings_question', { count: readings })}</legend>
          {['keep', 'clear'].map((one) => (
            <Checkbox
              key={one}
              type="radio"
              name="readings"
              required
              act={`readings-${one}`}
              label={t(`strategy_readings_${one}`)}
              checked={answer === one}
              onChange={() => setAnswer(one)}
            />
          ))}
        </fieldset>
      )}
    </RevisionForm>
  );
}

/** The second click would press whichever button has taken the place of the first. @param {MouseEvent} event */
const ignoreDoubleClick = (event) => isSecondClick(event) && event.stopPropagation();

/**
 * A button that changes the plan at once, or first asks for a reason.
 * @param {{act: string, label: string, is_revision?: boolean, earliest?: string, changes: (day: string) => Change[]}} props
 */
export function ChangeButton({ act, label, is_revision, earliest, changes }) {
  const { store, register } = usePlan(),
    { busy, problem, run } = useTask(),
    [is_asking, setAsking] = useState(false);
  /** @param {Command} cause */
  async function onSave(cause) {
    await store.perform({ ...cause, changes: changes(cause.from ?? register.today) });
    setAsking(false);
  }
  if (is_asking)
    return (
      <RevisionForm
        id={JSON.stringify(changes(''))}
        is_revision
        {...{ earliest, onSave }}
        onCancel={() => setAsking(false)}
      >
        <b>{label}</b>
      </RevisionForm>
    );
  return (
    <div onClickCapture={ignoreDoubleClick}>
      <ButtonRow
        list={[{ act, label, busy, tone: 'quiet', run: () => (is_revision ? setAsking(true) : run(() => onSave({}))) }]}
      />
      <ErrorText>{problem}</ErrorText>
    </div>
  );
}
