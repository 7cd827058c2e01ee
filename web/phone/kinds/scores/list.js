// Ratings in numbers: all options in one list. Where a question is asked again, each option shows what I said before, and what the
// room said if that was revealed.

import { el, setShown, setText } from '../../../shared/dom.js';
import { unrated } from '../../controls/scale.js';
import { buttonElement } from '../../dock.js';
import { shownOptions } from '../../order.js';
import { createRows, textElements } from '../../paper.js';
import { createScales, isStars, range, ratings, unratedText, unratedValue } from './ratings.js';

/** @typedef {import('../../kinds.js').I18n} I18n */
/** @typedef {import('../../kinds.js').Item} Item */
/** @typedef {import('../../controls/scale.js').CreateScale} CreateScale */

/** The question is asked again, so that answers may move. */
const isRepeated = (/** @type {Item} */ { form }) => form?.result === 'estimates';

/** What I and the room said in the round before. @param {I18n} i18n @param {number|undefined} mine @param {import('../../../shared/wire.js').Tally|null} tally @param {string} id */
function formerText(i18n, mine, tally, id) {
  const median = /** @type {any} */ (tally?.result)?.stats?.[id]?.median;
  return [
    mine !== undefined && i18n.t('former_mine', { n: mine }),
    median !== null && median !== undefined && i18n.t('former_room', { median: i18n.number(median) }),
  ]
    .filter(Boolean)
    .join(' · ');
}

/** @param {I18n} i18n @param {Item} first @param {import('../../kinds.js').Hand} hand @param {CreateScale} createScale @returns {import('../../kinds.js').Paper} */
function createList(i18n, first, hand, createScale) {
  const scales = createScales(i18n, first, hand, createScale),
    again = buttonElement('former');
  const rows = createRows(
    i18n,
    'ol',
    (id) => {
      const onclick = () => hand.touch((ballot) => ({ ballot: unrated(ballot, id) })),
        clear = el('button', { class: 'button button-quiet', type: 'button', 'data-value': 'none', onclick }),
        former = el('p', { class: 'former small' });
      return el('li', { class: 'rating', 'data-option': id }, textElements(), clear, former, scales.create(id));
    },
    (node, row, item, ballot, former) => {
      const { id } = row.option,
        mine = former.ballot?.scores?.[id],
        [, clear, before] = node.children,
        text = isRepeated(item) ? formerText(i18n, mine, former.tally, id) : '';
      scales.show(row, item, ballot, mine);
      setText(clear, i18n.t('clear_rating'));
      setText(before, text);
      setShown(before, !!text);
      return id in (ballot.scores ?? {});
    },
  );
  const root = el('div', { class: 'stack' }, again, rows.root),
    visited = new Set();
  let steps = /** @type {import('../../kinds.js').Steps} */ ({});

  /** Next shows each unrated option once, and then gives way to Submit. @param {string} id */
  function visit(id) {
    visited.add(id);
    hand.answer([unratedValue(i18n, first) ? 'unrated_as' : 'unrated_skipped', { value: unratedValue(i18n, first) }]);
    const row = root.querySelector(`[data-option="${CSS.escape(id)}"]`);
    row?.scrollIntoView();
    row?.querySelector('input')?.focus({ preventScroll: true });
  }

  return {
    root,
    steps: () => steps,
    update(item, ballot, seed, former) {
      const earlier = isRepeated(item) && former.ballot,
        is_begun = Object.keys(ballot.scores ?? {}).length > 0,
        id = shownOptions(item, seed)
          .map(({ option }) => option.id)
          .find((each) => !(each in (ballot.scores ?? {})) && !visited.has(each));
      setShown(again, !!earlier && !is_begun);
      setText(again, i18n.t('former_again'));
      again.onclick = () => earlier && hand.touch(() => ({ ballot: ratings.fitting(item, earlier) }));
      rows.update(item, ballot, seed, former);
      steps =
        is_begun && id
          ? { next: { text: i18n.t('next'), go: () => visit(id) }, early: unratedText(i18n, item, 'early_as', 'early') }
          : {};
    },
  };
}

/** @param {CreateScale} createScale @returns {import('../../kinds.js').Kind} */
export const listWith = (createScale) => ({
  ...ratings,
  rule(i18n, item) {
    const [min, max] = range(item);
    if (item.params?.low && item.params.high) return ''; // the buttons say it
    return i18n.t(isStars(item) ? 'rule_stars' : 'rule_score', { min, max });
  },
  left(i18n, item, ballot) {
    const all = (item.options ?? []).length,
      given = Object.keys(ballot.scores ?? {}).length;
    return { text: i18n.t('rated_of', { given, all }), given, all };
  },
  createPaper: (i18n, item, hand) => createList(i18n, item, hand, createScale),
});
