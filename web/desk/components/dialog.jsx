// Modal dialogs. Each is a Preact root of its own, so commands and on-demand bundles can open one.

import { createContext, render } from 'preact';
import { useContext, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Buttons, IconButton } from './button.jsx';
import { HostContext, useI18n } from './context.js';
import { ErrorText } from './text.jsx';

const CloseContext = createContext(() => {});

/** Closes the dialog that the component is in. */
export const useClose = () => useContext(CloseContext);

/**
 * Opens a dialog, and renders it again whenever the page does.
 * @param {import('./context.js').Host} host
 * @param {(close: () => void) => import('preact').ComponentChildren} content renders a `Dialog`; hooks belong in a component inside it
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
  if (document.activeElement?.matches(':focus-visible') === false) blur();
  draw();
  return close;
}

const blur = () => document.activeElement instanceof HTMLElement && document.activeElement.blur();

/**
 * @typedef {Omit<import('./button.jsx').ButtonProps, 'run'> & {run?: () => unknown}} DialogAction
 *   The dialog closes after `run`, unless that returns false. While a returned promise is pending, the dialog takes no input;
 *   if it is rejected, the dialog stays open and shows the error's message.
 */

/**
 * @param {object} props
 * @param {string} props.name for `data-dialog`
 * @param {string} props.title
 * @param {boolean} [props.wide]
 * @param {(DialogAction | false | null | undefined)[]} [props.actions] at the foot
 * @param {string} [props.submit] the `act` of the action that Enter in a field runs
 * @param {import('preact').ComponentChildren} [props.footer] before the actions
 * @param {import('preact').ComponentChildren} props.children the element with `autofocus` gets the focus
 */
export function Dialog({ name, title, wide, actions = [], submit, footer, children }) {
  const i18n = useI18n(),
    close = useClose(),
    dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState('');
  useLayoutEffect(() => dialog.current?.showModal(), []);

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
        <IconButton act="close-dialog" label={i18n.t('shut')} icon="cross" run={() => dialog.current?.close()} />
      </header>
      <div class="dialog-body" inert={busy} onKeyDown={submitOnEnter}>
        {children}
      </div>
      {(footer || actions.length > 0) && (
        <footer class="dialog-foot">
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

/**
 * Asks a question in a sentence or two. Cancel comes first.
 * @param {import('./context.js').Host} host @param {{name: string, title: string, text: string, actions: (DialogAction | false)[]}} question
 */
export const confirmDialog = (host, { name, title, text, actions }) =>
  showDialog(host, () => (
    <Dialog name={name} title={title} actions={[{ act: 'cancel', label: host.i18n.t('cancel') }, ...actions]}>
      <p>{text}</p>
    </Dialog>
  ));
