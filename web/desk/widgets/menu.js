// Rare and grave acts stand in a menu, out of the way of hands that are in a hurry.

import { el, setShown, setText } from '../../shared/dom.js';
import { icon } from '../../shared/icons.js';
import { setButtons } from './button.js';

export function createMenu() {
  const name = el('span'),
    summary = el('summary', { class: 'button button-quiet' }, name, icon('down')),
    items = el('div', { class: 'menu-items', onclick: shut });
  const root = el('details', { class: 'menu' }, summary, items);

  function shut() {
    root.open = false;
  }
  root.addEventListener('keydown', (event) => {
    if (event.key !== 'Escape' || !root.open) return;
    shut();
    summary.focus();
  });
  root.addEventListener('toggle', () => {
    // A press anywhere else puts it away; while it is shut nobody listens.
    if (root.open) document.addEventListener('pointerdown', away);
    else document.removeEventListener('pointerdown', away);
  });
  /** @param {Event} event */
  function away(event) {
    if (!(event.target instanceof Node && root.contains(event.target))) shut();
  }

  return {
    root,
    /** @param {string} label @param {readonly import('./button.js').Button[]} buttons each says in its detail what it does */
    update(label, buttons) {
      setShown(root, buttons.length > 0);
      setText(name, label);
      setButtons(items, buttons);
    },
  };
}
