// Ideas as sentences, one under the other: what most people wrote first, mine marked.

import { el, keyed, setAttr, setShown, setText } from '../../shared/dom.js';
import { bareForm } from '../../shared/same_form.js';
import { stacksOf } from '../../shared/stacks.js';

const MOST = 100; // on a phone nobody reads more

/** @param {import('../../shared/i18n.js').I18n} i18n @returns {import('./figures.js').Figure} */
export function createIdeas(i18n) {
  const list = el('ol', { class: 'ideas' }),
    none = el('p', { class: 'soft' });
  return {
    root: el('div', null, list, none),
    update(_, { tally, marks }) {
      const mine = new Set([...marks.keys()].map(bareForm)),
        stacks = stacksOf(/** @type {import('../../shared/wire.js').Result} */ (tally.result));
      setShown(none, stacks.length === 0);
      setText(none, i18n.t('no_words'));
      keyed(
        list,
        stacks.slice(0, MOST),
        ({ term }) => term,
        () =>
          el(
            'li',
            { class: 'idea' },
            el('bdi', { dir: 'auto' }),
            el('span', { class: 'bar-note' }),
            el('span', { class: 'small soft num' }),
          ),
        (node, { term, text, count, ideas }) => {
          const [words, note, number] = node.children,
            is_mine = ideas.some((idea) => mine.has(bareForm(idea.text)));
          setAttr(node, 'data-term', term);
          setAttr(node, 'data-mine', is_mine);
          setText(words, text);
          setText(note, is_mine ? i18n.t('mine') : '');
          setShown(note, is_mine);
          setText(number, `× ${i18n.number(count)}`);
          setShown(number, count > 1);
        },
      );
    },
  };
}
