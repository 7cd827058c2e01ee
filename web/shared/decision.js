// What a round decided, in a sentence over its result: nothing before it is closed.

import { el, setAttr, setShown, setText } from './dom.js';
import { toneOf, verdictText } from './sheet.js';
import { isCards } from './stacks.js';

/** Among ideas nothing is decided; but where they stay sealed, for being too few, that is told. @param {import('./wire.js').Item} item @param {import('./wire.js').Tally|null|undefined} tally */
export const hasVerdict = (item, tally) => !isCards(item) || tally?.result?.decision?.is === 'withheld';

/** @param {import('./i18n.js').I18n} i18n */
export function createDecision(i18n) {
  const root = el('p', { class: 'decision' });
  return {
    root,
    /** @param {import('./wire.js').Item} item @param {import('./wire.js').Tally|null|undefined} tally without a result there is nothing to say */
    update(item, tally) {
      const decision = tally?.result?.decision;
      setText(root, decision ? verdictText(i18n, item, tally?.sheet) : '');
      setAttr(root, 'data-decision', decision?.is);
      setAttr(root, 'data-tone', toneOf(decision, item));
      setShown(root, root.textContent !== '');
    },
  };
}
