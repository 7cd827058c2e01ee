// A form that shows one option at a time, then a review of all answers. Next never passes an unanswered scale without saying so.

import { el, keyed, setAttr, setShown, setText, setVar, setWords } from '../../shared/dom.js';
import { shownOptions } from '../order.js';
import { showText, textElements } from '../paper.js';
import { unrated } from './scale.js';

/** @typedef {import('../kinds.js').Item} Item */
/** @typedef {import('../kinds.js').Ballot} Ballot */
/**
 * @typedef {object} Pages what a form puts on each page
 * @property {(id: string) => Element} create the controls of an option
 * @property {(row: import('../paper.js').Row, item: Item, ballot: Ballot) => void} show
 * @property {(item: Item, ballot: Ballot, id: string) => boolean} isDone
 * @property {(item: Item, ballot: Ballot, id: string) => string} summary the answer in words, or what its absence counts as
 * @property {(item: Item) => string} early what submitting now makes of the rest
 * @property {(item: Item) => string} skip the text of the link that leaves an option unrated
 */

/** @param {import('../kinds.js').I18n} i18n @param {import('../kinds.js').Hand} hand @param {Pages} pages @returns {import('../kinds.js').Paper} */
export function createPager(i18n, hand, pages) {
  /** The page that is shown; the number of options for the review. */
  let at = -1,
    warned = false,
    ids = /** @type {string[]} */ ([]),
    steps = /** @type {import('../kinds.js').Steps} */ ({});
  const fill = el('i'),
    count = el('span'),
    progress = el('p', { class: 'pager-progress small soft num' }, count, el('span', { class: 'meter' }, fill)),
    cards = el('div'),
    skip = el('button', { class: 'button button-quiet', type: 'button', 'data-value': 'none' }),
    review_title = el('h2', { tabindex: -1 }),
    answers = el('ol', { class: 'options' }),
    review = el('div', { class: 'stack', 'data-review': '' }, review_title, answers);
  const root = el('div', { class: 'paper pager stack' }, progress, cards, skip, review);

  /** @param {number} to */
  function go(to) {
    [at, warned] = [to, false];
    hand.answer();
    const page = /** @type {Element} */ (at < ids.length ? cards.firstElementChild : review);
    page.querySelector('h2')?.focus({ preventScroll: true });
    scrollTo(0, 0);
    if (page.getBoundingClientRect().bottom > innerHeight - 64) root.scrollIntoView();
  }

  function warn() {
    warned = true;
    hand.answer(['need_answer']);
    const scales = [...(cards.firstElementChild?.querySelectorAll('.scale') ?? [])];
    scales.find((scale) => !scale.querySelector('[data-picked]'))?.parentElement?.scrollIntoView({ block: 'nearest' });
  }

  skip.onclick = () => {
    hand.touch((ballot) => ({ ballot: unrated(ballot, ids[at]) }));
    if (ids.length > 1) go(at + 1);
  };

  /** @param {import('../paper.js').Row} row */
  function createAnswer({ option: { id } }) {
    const button = el(
      'button',
      { class: 'option-box', type: 'button', onclick: () => go(ids.indexOf(id)) },
      el('bdi', { class: 'option-name' }),
      el('span', { class: 'pager-answer small' }),
    );
    return el('li', { class: 'option', 'data-answer': id }, button);
  }

  return {
    root,
    reset: () => void (at = -1),
    steps: () => steps,
    update(item, ballot, seed) {
      const rows = shownOptions(item, seed),
        isDone = (/** @type {string} */ id) => pages.isDone(item, ballot, id);
      ids = rows.map(({ option }) => option.id);
      const all = ids.length,
        is_paged = all > 1,
        is_begun = Object.keys(ballot.scores ?? {}).length > 0;
      if (at < 0) {
        // It resumes at the last option with an answer, or after it if that is complete.
        const last = ids.map((id) => id in (ballot.scores ?? {})).lastIndexOf(true);
        at = last < 0 || isDone(ids[last]) ? last + 1 : last;
      }
      if (!is_paged) at = 0;
      setShown(progress, is_paged && at < all);
      setText(count, i18n.t('page_of', { at: at + 1, all }));
      setVar(fill, '--v', (at + 1) / all);
      // The current page comes first, so that a selector without an option finds its controls.
      keyed(
        cards,
        [...rows.slice(at), ...rows.slice(0, at)],
        ({ option }) => option.id,
        ({ option: { id } }) =>
          el(
            'div',
            { class: 'stack', 'data-option': id },
            el('h2', { tabindex: -1 }, textElements()),
            pages.create(id),
          ),
        (node, row) => {
          setShown(node, row === rows[at]);
          showText(i18n, node, row);
          pages.show(row, item, ballot);
        },
      );
      setShown(cards, at < all);
      setShown(skip, at < all && (is_paged || is_begun));
      setText(skip, pages.skip(item));
      setShown(review, at >= all);
      setText(review_title, i18n.t('review_title'));
      keyed(
        answers,
        rows,
        ({ option }) => option.id,
        createAnswer,
        (node, { option }) => {
          const [name, answer] = node.children[0].children;
          setWords(name, i18n.pick(option.text));
          setText(answer, pages.summary(item, ballot, option.id));
          setAttr(answer, 'data-missing', !isDone(option.id));
        },
      );
      steps = {
        early: is_begun ? (ids.every(isDone) ? i18n.t('send') : pages.early(item)) : '',
        back: at > 0 ? { text: i18n.t('previous'), go: () => go(at - 1) } : undefined,
        next:
          is_paged && at < all
            ? { text: i18n.t('next'), go: () => (warned || isDone(ids[at]) ? go(at + 1) : warn()) }
            : undefined,
      };
    },
  };
}
