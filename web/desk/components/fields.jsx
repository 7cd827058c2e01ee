// Labelled form fields. `name` becomes `data-field`, and other attributes go to the input.

import { useMemo } from 'preact/hooks';
import { randomId } from '../../shared/random_id.js';
import { Icon } from './button.jsx';
import { ErrorText } from './text.jsx';

/** @typedef {{label: Children, name?: string, hint?: Children, error?: string | false | null}} FieldProps */

/** @param {FieldProps & {children: (attributes: Record<string, unknown>) => Children}} props `children` renders the input */
export function Field({ label, name, hint, error, children }) {
  // useId is unique within one root only, and dialogs are roots of their own.
  const id = useMemo(() => `field-${randomId().slice(0, 8)}`, []);
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {children({
        id,
        class: 'input',
        'data-field': name,
        'aria-invalid': error ? 'true' : undefined,
        'aria-describedby': hint ? `${id}-hint` : undefined,
      })}
      {hint && (
        <p id={`${id}-hint`} class="soft small">
          {hint}
        </p>
      )}
      {error && <ErrorText>{error}</ErrorText>}
    </div>
  );
}

/** With `rows`, a text area. @param {FieldProps & {value: string, onChange: (value: string) => unknown, rows?: number} & Record<string, any>} props */
export function TextField({ label, name, hint, error, onChange, ...rest }) {
  const Input = rest.rows ? 'textarea' : 'input';
  const onInput = (/** @type {Event} */ { target }) => onChange(/** @type {HTMLInputElement} */ (target).value);
  return (
    <Field {...{ label, name, hint, error }}>
      {(own) => <Input dir="auto" autocomplete="off" {...own} {...rest} onInput={onInput} />}
    </Field>
  );
}

/** @typedef {[value: string, label: string] | [group: string, options: [value: string, label: string][]]} SelectOption */
/** @typedef {{value: string, onChange: (value: string) => unknown, options: SelectOption[]} & Record<string, any>} SelectProps */

/** @param {SelectOption} option @returns {Children} */
const renderOption = ([value, content]) =>
  Array.isArray(content) ? (
    <optgroup key={value} label={value}>
      {content.map(renderOption)}
    </optgroup>
  ) : (
    <option key={value} value={value}>
      {content}
    </option>
  );

/**
 * A list without a visible label. `children` come before the options. A list of `commands` gives up its choice and the focus at
 * once, or a clicker's keys would change it.
 * @param {SelectProps & {commands?: boolean}} props
 */
export function Select({ options, onChange, commands, children, ...rest }) {
  /** @param {HTMLSelectElement} list */
  function choose(list) {
    onChange(list.value);
    if (commands) Object.assign(list, { value: '' }).blur();
  }
  return (
    <select {...rest} onChange={({ currentTarget }) => choose(currentTarget)}>
      {children}
      {options.map(renderOption)}
    </select>
  );
}

/** @param {FieldProps & SelectProps} props */
export const SelectField = ({ label, name, hint, error, ...rest }) => (
  <Field {...{ label, name, hint, error }}>{(own) => <Select {...own} {...rest} />}</Field>
);

/** With `type="radio"` and a `name`, a radio button. @param {{label: Children, hint?: string, act?: string, checked: boolean, onChange: (checked: boolean) => unknown} & Record<string, any>} props */
export const Checkbox = ({ label, hint, act, onChange, ...rest }) => (
  <label class="check">
    <input type="checkbox" data-act={act} {...rest} onChange={({ currentTarget }) => onChange(currentTarget.checked)} />
    <span>
      {label}
      {hint && <span class="check-hint small soft">{hint}</span>}
    </span>
  </label>
);

/** A folded setting with its value showing. @param {{label: string, value?: Children, act?: string, open?: boolean, children: Children}} props */
export const Disclosure = ({ label, value, act, open, children }) => (
  <details class="disclosure" open={open}>
    <summary data-act={act}>
      <b>{label}</b>
      <span class="soft ellipsis">{value}</span>
      <Icon name="down" />
    </summary>
    <div class="disclosure-body stack">{children}</div>
  </details>
);
