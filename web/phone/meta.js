// The chips above a question: whether its vote is open or closed, and which round is shown.

import { el, setAttr, setShown, setText } from '../shared/dom.js';

/** @typedef {import('../shared/wire.js').Item} Item */

/** @param {import('../shared/i18n.js').I18n} i18n */
export function createMeta(i18n) {
  const status = el('span', { class: 'chip' });
  const round = el('span', { class: 'chip' });
  const root = el('div', { class: 'meta' }, status, round);
  return {
    root,
    /** @param {Item} item @param {number} shown_round @param {string} text none leaves only the round */
    update(item, shown_round, text) {
      setText(status, text);
      setShown(status, !!text);
      setAttr(status, 'class', item.status === 'open' && shown_round === item.round ? 'chip chip-counted' : 'chip');
      setText(round, i18n.t('round', { n: shown_round }));
      setShown(round, item.round > 1);
      setShown(root, !!text || item.round > 1);
    },
  };
}
