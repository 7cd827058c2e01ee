// Ideas as cards: opened envelopes, the largest stacks first. Nobody has won, so there are no places and no gold. While the facilitator
// joins what means the same, cards go to their new places before the eyes of the room.

import { el, keyed, setAttr, setClass, setShown, setText, setVar } from '../../shared/dom.js';
import { othersIn, stacksIn } from '../../shared/stacks.js';
import { SIZES, bestDeal, dealtOn, heightOf } from '../cards_fit.js';
import { unit } from '../fit.js';
import { isStill, slide } from '../slide.js';

/** @typedef {import('./told.js').Told} Told */
/** @typedef {import('../../shared/stacks.js').Stack} Stack */
/** @typedef {import('../cards_fit.js').Deal} Deal */

const OPENING_MS = 45; // one after another
const GAP = 2.2; // between cards, in hundredths of the wall's height
const EDGE = 1; // around them, for the shadow of a stack
const SLACKS = [1, 1.06, 1.12, 1.2]; // tried in turn: how much higher than worked out cards may come out
const FEWER = 0.75; // of the cards that the type was chosen for: until then a join moves cards and nothing else

/** @param {import('../stage.js').Wall} wall @param {HTMLElement} view */
export function createCards({ i18n, pager }, view) {
  const list = el('ol', { class: 'cards', style: { '--gap': GAP, '--edge': EDGE } }),
    none = el('p', { class: 'cards-none' });
  const place = el('div', { class: 'picture-rows' }, list, none);
  const root = el('div', { class: 'picture' }, place);
  let dealt = '',
    pages = [0, 0],
    deal = /** @type {Deal|null} */ (null),
    fitted = { count: 0, place: '' };

  /** @param {Stack} stack */
  function createCard({ term }) {
    const card = el(
      'li',
      { class: 'card', 'data-option': term, 'data-opening': deal === null && !isStill() },
      el('p', { class: 'card-text', dir: 'auto' }, el('span'), ' ', el('bdi', { class: 'card-count num' })),
      el('p', { class: 'card-rest', dir: 'auto' }),
    );
    // A card that goes to another place in the list would open again.
    card.addEventListener('animationend', () => setAttr(card, 'data-opening', null));
    return card;
  }

  /** @param {Stack[]} stacks */
  function write(stacks) {
    keyed(
      list,
      stacks,
      ({ term }) => term,
      createCard,
      (node, stack) => {
        const { text, count, ideas } = stack;
        const [said, rest] = node.children,
          [words, many] = said.children;
        setAttr(node, 'data-count', count);
        setAttr(node, 'data-pile', ideas.length > 1 ? Math.min(ideas.length, 3) : null);
        setText(words, text);
        setText(rest, othersIn(stack).join(' · '));
        setShown(rest, ideas.length > 1);
        setText(many, count > 1 ? i18n.t('ideas', { n: count }) : '');
        setShown(many, count > 1);
      },
    );
  }

  /** @param {Deal} tried */
  function lay({ size, columns, rests, dense }) {
    setAttr(view, 'data-dense', dense);
    setVar(list, '--type', size);
    setVar(list, '--columns', columns);
    setAttr(list, 'data-rests', rests);
  }

  const sizesOf = (/** @type {'offsetWidth'|'offsetHeight'} */ side, /** @type {Iterable<Element>} */ nodes) =>
    [...nodes].map((node) => /** @type {HTMLElement} */ (node)[side]);

  /** @param {Deal} tried @returns {number[]} where its pages begin */
  function measure(tried) {
    lay(tried);
    const high = place.clientHeight - EDGE * unit();
    return dealtOn(sizesOf('offsetHeight', list.children), tried.columns, high, GAP * unit());
  }

  /** Ready to say what is best for texts as long as these. @returns {(slack: number) => ReturnType<typeof bestDeal>} */
  function estimate() {
    const [wide, type] = [place.clientWidth / unit() - 2 * EDGE, SIZES[0]];
    setVar(list, '--type', type);
    setAttr(list, 'data-lines', true);
    const [texts, rests] = ['.card-text', '.card-rest'].map((part) =>
      sizesOf('offsetWidth', list.querySelectorAll(part)).map((long) => long / (type * unit())),
    );
    setAttr(list, 'data-lines', false);
    const [loose, dense] = [false, true].map((is) => {
      setAttr(view, 'data-dense', is);
      return place.clientHeight / unit() - EDGE;
    });
    return (slack) =>
      bestDeal(
        (size) => wide / size,
        (tried) => {
          const width = (wide - GAP * (tried.columns - 1)) / tried.columns / tried.size;
          const heights = texts.map(
            (text, at) => slack * tried.size * heightOf({ text, rest: rests[at] }, width, tried.rests),
          );
          return dealtOn(heights, tried.columns, tried.dense ? dense : loose, GAP).length - 1;
        },
      );
  }

  /** What the place was like that the type was chosen for. */
  const placeNow = () => [innerWidth, innerHeight, place.clientWidth, place.clientHeight, i18n.lang].join();

  function fit() {
    const count = list.children.length;
    for (const card of list.children) setClass(card, 'visually-hidden', false);
    const before = pages.length;
    if (deal) pages = measure(deal);
    const stays = pages.length === before && placeNow() === fitted.place;
    if (deal && stays && count <= fitted.count && count > fitted.count * FEWER) return;
    const bestFor = estimate();
    for (const slack of SLACKS) {
      const best = bestFor(slack),
        found = measure(best.deal);
      const is_better =
        found.length < pages.length || (found.length === pages.length && best.deal.size > (deal?.size ?? 0));
      if (!deal || is_better) [deal, pages] = [best.deal, found];
      if (found.length - 1 <= best.pages) break;
    }
    if (deal) lay(deal);
    fitted = { count, place: placeNow() };
  }

  return {
    root,
    /** @param {Told} told @param {boolean} refit */
    update(told, refit) {
      const stacks = stacksIn(told.item, told),
        now = JSON.stringify([i18n.lang, i18n.digits, stacks]);
      const changed = now !== dealt,
        settle = changed && dealt !== '' ? slide(list) : null;
      if (changed) write(stacks);
      // Only merging keeps the layout that it finds. Otherwise an open page would differ from a fresh one.
      if (refit || (changed && !told.final)) deal = null;
      if (changed || refit) fit();
      dealt = now;
      setShown(none, stacks.length === 0 && told.result.decision?.is !== 'withheld');
      setText(none, i18n.t('no_ideas'));
      pager.set(pages.length - 1);
      const from = pages[pager.page],
        to = pages[pager.page + 1];
      // The other pages are out of sight and not away: a listener has all of them.
      /** @type {HTMLElement[]} */ ([...list.children]).forEach((card, index) => {
        setClass(card, 'visually-hidden', index < from || index >= to);
        setVar(card, '--late', `${index > from && index < to ? (index - from) * OPENING_MS : 0}ms`);
      });
      settle?.();
    },
  };
}
