// Modal dialogs. Each is a Preact root of its own, so commands and on-demand bundles can open one.

import { createContext, render } from 'preact';
import { useContext, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Buttons, IconButton } from './button.jsx';
import { HostContext, useI18n } from './context.js';
import { keyboardFocus, showModal } from './old_browsers.js';
import { ErrorText } from './text.jsx';

const CloseContext = createContext(() => {});

/** Closes the dialog that the component is in. */
export const useClose = () => useContext(CloseContext);

/**
 * Opens a dialog, and renders it again whenever the page does.
 * @param {import('./context.js').Host} host
 * @param {(close: () => void) => Children} content renders a `Dialog`; hooks belong in a component inside it
 * @returns {() => void} closes it
 */
export function showDialog(host, content) {
  const root = document.body.appendChild(document.createElement('div'));
  const draw = () =>
    root.isConnected &&
    render(
      <HostContext.Provider value={host}>
        <CloseContext.Provider value={close}>{content(close)}</CloseContext.Provider>
      </HostContext.Provider>,
      root,
    );
  const unsubscribe = host.subscribe?.(draw);
  function remove() {
    unsubscribe?.();
    render(null, root);
    root.remove();
  }
  // After an action, the next Space is for the next step, not for the button that opened the dialog.
  function close() {
    if (!root.isConnected) return;
    root.querySelector('dialog')?.close();
    blur();
    remove();
  }
  // Escape and the close button leave the focus where the browser returns it.
  root.addEventListener('close', remove, true);
  // The browser would also return the focus to a button that was clicked.
  if (!keyboardFocus()) blur();
  draw();
  return close;
}

const blur = () => document.activeElement instanceof HTMLElement && document.activeElement.blur();

/**
 * @typedef {Omit<ButtonProps, 'run'> & {run?: () => unknown}} DialogAction
 *   The dialog closes after `run`, unless that returns false. While a returned promise is pending, the dialog takes no input;
 *   if it is rejected, the dialog stays open and shows the error's message.
 */

/**
 * @typedef {object} DialogProps
 * @property {string} name for `data-dialog`
 * @property {string} title
 * @property {boolean} [wide]
 * @property {(DialogAction | false | null | undefined)[]} [actions] at the foot
 * @property {string} [submit] the `act` of the action that Enter in a field runs
 * @property {Children} [footer] before the actions
 * @property {Children} children the element with `autofocus` gets the focus; if it has `data-select-text` too, typing replaces its text
 */

/** @param {DialogProps} props */
export function Dialog({ name, title, wide, actions = [], submit, footer, children }) {
  const { t } = useI18n(),
    close = useClose(),
    dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState('');
  useLayoutEffect(() => {
    const element = /** @type {HTMLDialogElement} */ (dialog.current);
    showModal(element);
    // WebKit discards a selection that the field's own focus handler makes.
    /** @type {HTMLInputElement | null} */ (element.querySelector('[autofocus][data-select-text]'))?.select();
  }, []);

  /** @param {DialogAction} action */
  async function perform({ run, off }) {
    if (off || busy) return;
    let result = run?.();
    if (result instanceof Promise) {
      const focused = document.activeElement;
      setBusy(true);
      setError('');
      result = await result.catch(({ message }) => (setError(message), false));
      setBusy(false);
      // An action may have moved the focus to a field that needs correcting.
      requestAnimationFrame(
        () =>
          result === false && document.activeElement === document.body && /** @type {HTMLElement} */ (focused)?.focus(),
      );
    }
    if (result !== false) close();
  }
  /** @param {KeyboardEvent} event */
  function submitOnEnter(event) {
    const action = actions.find((each) => each && each.act === submit);
    const is_one_line = /** @type {Element} */ (event.target).matches('input, [enterkeyhint="done"]');
    if (!action || event.key !== 'Enter' || event.isComposing || !is_one_line) return;
    event.preventDefault();
    void perform(action);
  }

  return (
    <dialog
      ref={dialog}
      class={wide ? 'dialog dialog-wide' : 'dialog'}
      data-dialog={name}
      aria-labelledby={`dialog-${name}`}
    >
      <header class="dialog-head">
        <h2 id={`dialog-${name}`} class="dialog-title">
          {title}
        </h2>
        <IconButton act="close-dialog" label={t('shut')} icon="cross" run={() => dialog.current?.close()} />
      </header>
      <div class="dialog-body" inert={busy} onKeyDown={submitOnEnter}>
        {children}
      </div>
      {(footer || actions.length > 0) && (
        <footer class="dialog-foot row">
          <ErrorText>{error}</ErrorText>
          {footer}
          <Buttons
            list={actions.map((each) => each && { ...each, busy: busy || each.busy, run: () => perform(each) })}
          />
        </footer>
      )}
    </dialog>
  );
}

/** @typedef {Omit<DialogProps, 'submit'> & Partial<Pick<DialogAction, 'act' | 'label' | 'tone' | 'off' | 'run'>> & {submits?: boolean}} ConfirmProps */

/**
 * A dialog with Cancel, then any `actions`, then the button that does `run`. That button is named after the dialog unless it has
 * an `act` and a `label` of its own. With `submits`, Enter in a field presses it.
 * @param {ConfirmProps} props
 */
export function ConfirmDialog({ act, label, tone = 'act', off, run, submits, actions = [], ...dialog }) {
  const cancel = { act: 'cancel', label: useI18n().t('cancel') },
    confirm = { act: act ?? `${dialog.name}-sure`, label: label ?? dialog.title, tone, off, run };
  return (
    <Dialog {...dialog} actions={[cancel, ...actions, run && confirm]} submit={submits ? confirm.act : undefined} />
  );
}

/** Asks a question in a sentence or two. @param {import('./context.js').Host} host @param {Omit<ConfirmProps, 'children'> & {text: string}} question */
export const confirmDialog = (host, { text, ...props }) =>
  showDialog(host, () => (
    <ConfirmDialog {...props}>
      <p>{text}</p>
    </ConfirmDialog>
  ));
