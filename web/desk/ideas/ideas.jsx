// Ideas as the desk reads them: the largest stacks first, each with the texts in it. Joined they are on a table of their own (sort.js).

import { Legacy } from '../components/legacy.jsx';
import { el, keyed, setAttr, setShown, setText } from '../../shared/dom.js';
import { icon } from '../../shared/icons.js';
import { isCards, othersIn, stacksIn } from '../../shared/stacks.js';
import { coverWord } from './covers.jsx';

/** What is in a stack beside the text that names it. @param {import('../../shared/i18n.js').I18n} i18n @param {import('../../shared/stacks.js').Stack} stack @param {string} [term] */
export const contentsOf = (i18n, stack, term = stack.term) =>
  stack.count < 2 ? '' : [i18n.t('responses', { n: stack.count }), ...othersIn(stack, term)].join(' · ');

/** @param {import('../state/context.js').Desk} desk */
export function createIdeas(desk) {
  const { i18n } = desk;
  const root = el('ol', { class: 'ideas' });
  return {
    root,
    /** @param {import('../../shared/wire.js').Item} item @param {import('../../shared/wire.js').Tally|null} tally @param {boolean} shown */
    update(item, tally, shown) {
      const result = shown && isCards(item) ? tally?.result : undefined;
      setShown(root, result !== undefined);
      if (!result || !tally) return;
      keyed(
        root,
        stacksIn(item, { result, round: tally.round }),
        ({ term }) => `${item.id} ${term}`,
        ({ term }) =>
          el(
            'li',
            { 'data-option': term },
            el('bdi'),
            el('span', { class: 'small soft' }),
            el(
              'button',
              {
                type: 'button',
                class: 'icon-button',
                'data-act': 'cover',
                onclick: () => coverWord(desk, item.id, term),
              },
              icon('hidden'),
            ),
          ),
        (node, stack) => {
          const [text, more, cover] = node.children;
          for (const name of ['aria-label', 'title']) setAttr(cover, name, i18n.t('sort_cover', { text: stack.text }));
          setAttr(node, 'data-count', stack.count);
          setText(text, stack.text);
          setText(more, contentsOf(i18n, stack));
          setShown(more, stack.count > 1);
        },
      );
    },
  };
}

/** @param {{item: import('../../shared/wire.js').Item, tally: import('../../shared/wire.js').Tally | null, visible: boolean}} props */
export const Ideas = ({ item, tally, visible }) => <Legacy create={createIdeas} args={[item, tally, visible]} />;
