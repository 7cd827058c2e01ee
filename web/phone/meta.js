// The chips above a question: whether its vote is open or closed, and which round is shown.

import { describeRound } from '../shared/current_round.js';
import { el, setAttr, setShown, setText } from '../shared/dom.js';

/** @typedef {import('../shared/wire.js').Item} Item */

/** @param {import('../shared/i18n.js').I18n} i18n */
export function createMeta(i18n) {
  const status = el('span', { class: 'chip' });
  const round = el('span', { class: 'chip' });
  const root = el('div', { class: 'meta' }, status, round);
  return {
    root,
    /**
     * @param {Item} item @param {number} shown_round @param {string} text none leaves only the round
     * @param {boolean} [is_marked] the text stands out, because people are voting
     */
    update(item, shown_round, text, is_marked) {
      setText(status, text);
      setShown(status, !!text);
      setAttr(status, 'class', is_marked ? 'chip chip-counted' : 'chip');
      setText(round, i18n.t('round', { n: shown_round }));
      const { is_numbered } = describeRound(item, shown_round);
      setShown(round, is_numbered);
      setShown(root, !!text || is_numbered);
    },
  };
}
