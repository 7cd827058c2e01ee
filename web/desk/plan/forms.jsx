// The small forms that Plan shows in place.

import { useLayoutEffect, useRef } from 'preact/hooks';
import { Button } from '../components/button.jsx';
import { TextField } from '../components/fields.jsx';
import { ErrorText } from '../components/text.jsx';
import { usePlan, useTask } from './context.js';

export const FIRST_DAY = '1970-01-01';

/** A day that is not in the future. @param {Parameters<typeof TextField>[0]} props */
export function DayField(props) {
  return <TextField type="date" dir="ltr" required min={FIRST_DAY} max={usePlan().register.today} {...props} />;
}

/** Must have more than spaces. @param {Parameters<typeof TextField>[0]} props */
export const RequiredField = (props) => (
  <div class="plan-wide">
    <TextField required pattern=".*\S.*" {...props} />
  </div>
);

/**
 * It scrolls into view, and shows the message of an error that `onSave` throws.
 * @param {{name: string, label: string, onSave: () => unknown, onCancel?: () => void, cancel_label?: string, children: Children}} props
 */
export function InlineForm({ name, label, onSave, onCancel, cancel_label, children }) {
  const { t } = usePlan(),
    { busy, problem, run } = useTask(),
    form = useRef(/** @type {HTMLFormElement | null} */ (null));
  useLayoutEffect(() => {
    // The field in which the user is typing stays in view.
    for (const node of [form.current, document.querySelector(':is(input, textarea):focus')])
      node?.scrollIntoView({ block: 'nearest' });
  }, []);
  /** @param {Event} event */
  function submit(event) {
    event.preventDefault();
    void run(onSave);
  }
  return (
    <form class="card plan-row plan-revision stack" data-form={name} ref={form} onSubmit={submit}>
      {children}
      <ErrorText>{problem}</ErrorText>
      <div class="row">
        <button class="button button-act" type="submit" data-act={`${name}-save`} aria-busy={busy || undefined}>
          {label}
        </button>
        {onCancel && <Button act={`${name}-cancel`} label={cancel_label ?? t('cancel')} run={onCancel} />}
      </div>
    </form>
  );
}
