// Fallbacks for the oldest phones that the assistant's page and the remote control support (web/build/browsers.mjs).

/** `AbortSignal.timeout`, which needs Safari 16, Chrome 103 or Firefox 100. @param {number} ms @returns {AbortSignal} */
export function timeoutSignal(ms) {
  const controller = new AbortController();
  setTimeout(() => controller.abort(new DOMException('Timed out', 'TimeoutError')), ms);
  return controller.signal;
}

/** The element that shows a focus ring. Always null before Safari 15.4 and Firefox 85, which refuse the selector. */
export const keyboardFocus = () =>
  CSS.supports('selector(:focus-visible)') ? document.querySelector(':focus-visible') : null;

/**
 * Before Safari 15.4 and Firefox 98, a dialog is an ordinary element. It then gets a `close` method, and components.css lays it
 * over the page. The focus is not kept inside.
 * @param {HTMLDialogElement} dialog
 */
export function showModal(dialog) {
  if (typeof dialog.showModal === 'function') return dialog.showModal();
  dialog.setAttribute('open', '');
  dialog.setAttribute('role', 'dialog');
  dialog.parentElement?.classList.add('dialog-backdrop');
  dialog.close = () => {
    dialog.removeAttribute('open');
    setTimeout(() => dialog.dispatchEvent(new Event('close')));
  };
  /** @type {HTMLElement | null} */ (dialog.querySelector('[autofocus]') ?? dialog.querySelector('button'))?.focus();
}
