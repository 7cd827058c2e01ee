// The keys and the clicker, which control the presentation.

import { keyboardFocus } from '../components/old_browsers.js';
import { primary } from '../present/actions.js';
import { commandOf, steady } from '../state/keys.js';
import { currentItem, isArmed } from '../state/ui.js';
import { switchMode } from './mode.js';

/** Keys belong to a dialog while one is open. */
const isBusy = () => document.querySelector('dialog[open]') !== null || document.body.dataset.view !== 'cockpit';

/** @param {Element} target */
const isTyping = (target) => target.matches('input:not([type=radio], [type=checkbox]), textarea, select');

/**
 * @param {Desk} desk
 * @returns {(press: import('../../shared/remote.js').Press, seen: import('../../shared/seen.js').Seen) => string} handles a key that
 *   was pressed in the projector's window, and returns a hint to show there
 */
export function listenToKeys(desk) {
  const isMeant = steady();
  document.addEventListener('keydown', (event) => {
    if (desk.ui.mode !== 'present' || event.defaultPrevented) return;
    const target = event.target instanceof Element ? event.target : document.body;
    // The next key opens the board, so it must also lead out of it. In a search, Space is typed.
    const is_next = event.key === 'PageDown' || (event.key === ' ' && !isTyping(target));
    const leaves = is_next && desk.sorting.is_open;
    // A Space that is still held down must not press a button of the dialog that it has opened.
    if (event.repeat && is_next) event.preventDefault();
    if (isBusy() && !leaves) return;
    const command = commandOf(event, {
      direction: desk.i18n.dir === 'rtl' ? 'rtl' : 'ltr',
      singles: desk.ui.singles,
      typing: !leaves && isTyping(target),
      pressing: target === keyboardFocus() && target.matches('button, a, summary, input, [role="button"]'),
    });
    if (command === null) return;
    event.preventDefault();
    if (!isMeant(command, event, performance.now())) return;
    if (!leaves || desk.sorting.leave()) desk.commands.run(command);
  });
  // A clicked button gives up the focus, or the next Space would press it again.
  document.addEventListener('click', ({ detail, target }) => {
    if (detail === 0 || desk.ui.mode !== 'present' || !(target instanceof Element)) return;
    const clicked = target.closest('.desk :is(button, a, summary, [type=checkbox], label.check)');
    // A label focuses its checkbox after the click.
    if (clicked instanceof HTMLLabelElement) setTimeout(() => clicked.control?.blur());
    else if (clicked instanceof HTMLElement) clicked.blur();
  });
  return (press, seen) => {
    const leaves = press === 'step' && desk.sorting.is_open;
    if ((isBusy() && !leaves) || !isMeant(press, { key: '', code: '' }, performance.now())) return '';
    if (leaves && !desk.sorting.leave()) return '';
    switchMode(desk, 'present');
    desk.change({ seen });
    desk.commands.run(press);
    const item = currentItem(desk.state, desk.ui),
      next = item && isArmed(desk.ui, item, desk.clock()) ? primary(desk, item) : null;
    return next ? [next.label, next.detail].filter(Boolean).join(' · ') : '';
  };
}
