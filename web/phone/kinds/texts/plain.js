// Words and short texts: a field for each, in whatever script, that grows with what is written. The next field comes when the last
// one is filled, up to as many as the rule allows; a text is kept with every letter typed.

import { el, keyed, setWords } from '../../../shared/dom.js';
import { isCards } from '../../../shared/stacks.js';
import { plainWords } from '../../../shared/text_direction.js';
import { createField, showField } from './field.js';
import { ideas } from './ideas.js';
import { drafted, filled, fieldCount, most, shortened, spaceLeft, withText } from './typed.js';

/** @typedef {import('../../kinds.js').Item} Item */

/** @type {import('../../kinds.js').Kind} */
const texts = {
  fitting: (item, ballot) => ({ words: drafted(item, ballot) }),
  lack(item, ballot, automatic) {
    const is_too_long = !automatic && filled(ballot).some((text) => spaceLeft(item, text) < 0);
    return !filled(ballot).length ? ['need_word'] : is_too_long ? ['need_shorter'] : null;
  },
  isComplete: () => true,
  is_typed: true,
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
  lines: (_, __, ballot) => filled(ballot).map((text, i) => ({ id: `word-${i}`, text: plainWords(text) })),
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

/** @param {Item} item @param {Partial<import('../../kinds.js').Kind>} [differences] */
export function textsFor(item, differences) {
  const kind = { ...texts, ...(isCards(item) && { verbs: ideas }), ...differences };
  return {
    ...kind,
    /** @param {import('../../kinds.js').Ballot} draft */
    finished(draft) {
      const ballot = kind.finished?.(draft) ?? draft;
      return { ...ballot, words: ballot.words?.map((text) => shortened(item, text)) };
    },
  };
}

/** For the page that brings only this form. @param {Item} item */
export const kindOf = (item) => (item.params?.categories ? null : textsFor(item));
