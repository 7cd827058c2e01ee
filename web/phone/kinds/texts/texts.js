// Words and short texts: a field for each, in whatever script, that grows with what is written. The next field comes when the last
// one is filled, up to as many as the rule allows; a text is kept with every letter typed.

import { categoriesOf } from '../../../shared/categories.js';
import { el, keyed, setWords } from '../../../shared/dom.js';
import { isCards } from '../../../shared/stacks.js';
import { lastCall } from '../last_call.js';
import { categorised } from './categorised.js';
import { createField, showField } from './field.js';
import { ideas } from './ideas.js';
import { drafted, filled, fieldCount, most, withText } from './typed.js';

export { words } from '#words/phone/texts';

/** @typedef {import('../../kinds.js').Item} Item */

/** @type {import('../../kinds.js').Kind} */
const texts = {
  fitting: (item, ballot) => ({ words: drafted(item, ballot) }),
  lack: (_, ballot) => (filled(ballot).length ? null : ['need_word']),
  // How many is said at the thumb; who has little time reads what they could not know.
  rule: (i18n, item) =>
    item.then === 'close' && item.ends !== undefined
      ? i18n.t('goes_out')
      : item.params?.max_words
        ? i18n.t('rule_words', { n: most(item) })
        : i18n.t('rule_words_any'),
  left(i18n, item, ballot) {
    const given = filled(ballot).length,
      all = most(item);
    return item.params?.max_words
      ? { text: i18n.t('words_of', { given, all }), given, all }
      : { text: i18n.t('words_written', { n: given }) };
  },
  lines: (_, __, ballot) =>
    filled(ballot).map((text, i) => ({ id: `word-${i}`, number: i + 1, text: { text, lang: '', dir: 'auto' } })),
  finished: (ballot) => ({ words: filled(ballot) }),
  createPaper(i18n, _, hand) {
    const legend = el('legend', { class: 'visually-hidden' }),
      list = el('ol', { class: 'options' });
    const root = el('fieldset', { class: 'paper' }, legend, list);

    return {
      root,
      update(item, ballot) {
        const written = drafted(item, ballot);
        setWords(legend, i18n.pick(item.title));
        keyed(
          list,
          Array.from({ length: fieldCount(item, ballot) }, (_unused, i) => i),
          String,
          (at) => createField(hand, at, (now, draft, text) => withText(now, draft, at, text)),
          (row, at) => showField(i18n, item, row, at, written[at] ?? ''),
        );
      },
    };
  },
};

/** Whoever wrote something is told what became of it, as soon as options come from somewhere: that is a module of its own. @param {import('../../late.js').Page} page */
export function arrive(page) {
  lastCall('texts')(page);
  setInterval(() => {
    const session = page.session(),
      ballots = session && [
        ...Object.values(session.voting.sent()),
        ...Object.values(session.state.mine).map(({ ballot }) => ballot),
      ];
    if (
      ballots?.some(({ words }) => words?.length) &&
      Object.values(session?.state.items ?? {}).some(({ options }) => options?.some(({ from }) => from))
    )
      page.late.want(['thread']);
  }, 1000);
}

/** @param {Item} item */
export const kindOf = (item) => ({
  ...texts,
  ...(isCards(item) && { verbs: ideas }),
  ...(categoriesOf(item).length > 0 && categorised),
});
