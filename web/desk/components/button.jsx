// Buttons. Plain functions can describe them as objects, which `Buttons` and `Segmented` render.

import { useState } from 'preact/hooks';
import { PATHS, WAYS } from '../../shared/icons.js';
import { useI18n } from './context.js';
import { copyText } from './copy_text.js';

/** @typedef {import('../../shared/icons.js').Icon} IconName */
/**
 * @typedef {object} ButtonProps
 * @property {string} act for `data-act`
 * @property {string} label
 * @property {string} [id] keeps the button, and its focus, when `act` changes with the state
 * @property {IconName} [icon]
 * @property {string} [cap] the keyboard shortcut
 * @property {string} [detail] a second, smaller line
 * @property {'act'|'warn'|'quiet'|'plain'|'danger'} [tone]
 * @property {boolean} [on] whether a toggle is on
 * @property {boolean} [off] disabled, but still focusable
 * @property {boolean} [busy] the server has not answered yet
 * @property {boolean} [expanded] whether the panel that it opens is open
 * @property {() => unknown} run
 */

/** @param {{name: IconName}} props */
export const Icon = ({ name }) => (
  <svg class={WAYS.has(name) ? 'icon icon-way' : 'icon'} viewBox="0 0 24 24" aria-hidden="true">
    <path d={PATHS[name]} />
  </svg>
);

/** @param {ButtonProps} props */
export const Button = ({ act, label, icon, cap, detail, tone = 'plain', on, off, busy, expanded, run }) => (
  <button
    type="button"
    class={`button button-${tone}`}
    data-act={act}
    aria-pressed={on}
    aria-expanded={expanded}
    aria-disabled={off || undefined}
    aria-busy={busy || undefined}
    aria-keyshortcuts={off ? undefined : cap}
    onClick={() => off || run()}
  >
    {icon && <Icon name={icon} />}
    <span class="button-words">
      <span class="button-label">{label}</span>
      {detail !== undefined && <span class="button-detail">{detail}</span>}
    </span>
    {cap && (
      <kbd class="cap" aria-hidden="true">
        {cap}
      </kbd>
    )}
  </button>
);

/** @param {{act: string, label: string, icon: IconName, off?: boolean, run: () => unknown}} props */
export const IconButton = ({ act, label, icon, off, run }) => (
  <button
    type="button"
    class="icon-button"
    data-act={act}
    aria-label={label}
    title={label}
    disabled={off}
    onClick={() => run()}
  >
    <Icon name={icon} />
  </button>
);

/** @typedef {readonly (ButtonProps | false | null | undefined)[]} ButtonList */

/** Without an element around them. @param {{list: ButtonList}} props */
export const Buttons = ({ list }) => <>{list.map((each) => each && <Button key={each.id ?? each.act} {...each} />)}</>;

/** @param {{list: ButtonList, class?: string}} props */
export const ButtonRow = ({ list, class: name = 'row' }) => (
  <div class={name}>
    <Buttons list={list} />
  </div>
);

/** A choice of one, or tabs. The chosen button has `on`. @param {{label: string, list: ButtonList}} props */
export const Segmented = ({ label, list }) =>
  list.some(Boolean) && (
    <div class="segments" role="group" aria-label={label}>
      <Buttons list={list} />
    </div>
  );

/**
 * The same for a list of values. A button's `data-act` is `act` followed by its value.
 * @template {string} Value
 * @param {{label: string, act: string, labelOf: (value: Value) => string, values: readonly Value[], value?: string, onChange: (value: Value) => unknown}} props
 */
export function Choice({ label, act, labelOf, values, value, onChange }) {
  const list = values.map((each) => ({
    act: act + each,
    label: labelOf(each),
    on: each === value,
    run: () => onChange(each),
  }));
  return <Segmented label={label} list={list} />;
}

/** Opens in a new tab. @param {{act: string, label: string, href: string | null | undefined, class?: string}} props */
export const ExternalLink = ({ act, label, href, class: name = 'button' }) => (
  <a class={name} data-act={act} href={href ?? undefined} target="_blank" rel="noopener">
    {label}
    <Icon name="out" />
  </a>
);

/** @param {{name: string, text: string, label?: string, tone?: ButtonProps['tone']}} props `name` follows "copy-" in `data-act` */
export function CopyButton({ name, text, label, tone }) {
  const { t } = useI18n();
  const [outcome, setOutcome] = useState('');
  const copy = async () => setOutcome((await copyText(text)) ? 'copied' : 'not_copied');
  return (
    <Button
      act={`copy-${name}`}
      label={outcome ? t(outcome) : (label ?? t('copy'))}
      icon="copy"
      tone={tone}
      run={copy}
    />
  );
}
