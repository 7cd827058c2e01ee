// Ideas that are written into categories. A draft has one category for each text, and a category's fields are its texts in order.

import { categoriesOf } from '../../../shared/categories.js';
import { el, keyed, setAttr, setWords } from '../../../shared/dom.js';
import { plainWords } from '../../../shared/text_direction.js';
import { createField, showField } from './field.js';
import { filled, inOneLine, most } from './typed.js';

/** @typedef {import('../../kinds.js').Item} Item */
/** @typedef {import('../../kinds.js').Ballot} Ballot */

/** @param {Ballot|null|undefined} ballot @returns {string[][]} text and category */
const entriesOf = (ballot) => (ballot?.words ?? []).map((text, at) => [text, ballot?.categories?.[at] ?? '']);

/** @param {string[][]} entries @returns {Ballot} */
const ballotOf = (entries) => ({ words: entries.map(([text]) => text), categories: entries.map(([, id]) => id) });

/** @param {Ballot} ballot @param {string} category */
const textsIn = (ballot, category) => entriesOf(ballot).flatMap(([text, id]) => (id === category ? [text] : []));

/** @param {Item} item @param {Ballot} ballot @param {string} category @param {number} at @param {string} text @returns {Ballot} */
function withEntry(item, ballot, category, at, text) {
  return ballotOf(
    categoriesOf(item).flatMap(({ id }) => {
      const texts = textsIn(ballot, id);
      if (id === category) texts[at] = inOneLine(text);
      while (texts.length && !texts[texts.length - 1]) texts.pop();
      return Array.from(texts, (each) => [each ?? '', id]);
    }),
  );
}

/** @param {Ballot} ballot */
const finished = (ballot) =>
  ballotOf(entriesOf(ballot).flatMap(([text, id]) => filled({ words: [text] }).map((tidy) => [tidy, id])));

/** What differs from a ballot of plain texts. @type {Pick<import('../../kinds.js').Kind, 'fitting'|'finished'|'lines'|'createPaper'>} */
export const categorised = {
  // A text whose category was removed moves to the first one, so that it is not lost.
  fitting(item, ballot) {
    const ids = categoriesOf(item).map(({ id }) => id);
    return ballotOf(entriesOf(ballot).map(([text, id]) => [text, ids.includes(id) ? id : ids[0]]));
  },
  finished,
  lines: (i18n, item, ballot) =>
    entriesOf(finished(ballot)).map(([text, category], at) => ({
      id: `word-${at}`,
      text: plainWords(text),
      mark: i18n.pick(categoriesOf(item).find(({ id }) => id === category)?.name).text,
    })),
  createPaper(i18n, _, hand) {
    const root = el('div', { class: 'paper stack' });
    return {
      root,
      update(item, ballot) {
        const is_full = filled(ballot).length >= most(item);
        keyed(
          root,
          categoriesOf(item),
          ({ id }) => id,
          ({ id }) =>
            el('fieldset', { class: 'paper', 'data-category': id }, el('legend'), el('ol', { class: 'options' })),
          ({ children: [legend, list] }, { id, name }) => {
            const texts = textsIn(ballot, id);
            if (texts[texts.length - 1]?.trim() !== '') texts.push('');
            setWords(legend, i18n.pick(name));
            keyed(
              list,
              [...texts.keys()],
              String,
              (at) => createField(hand, `${id}/${at}`, (now, draft, text) => withEntry(now, draft, id, at, text)),
              (row, at) => {
                showField(i18n, item, row, at, texts[at]);
                setAttr(row.children[0], 'disabled', is_full && !texts[at].trim());
              },
            );
          },
        );
      },
    };
  },
};
