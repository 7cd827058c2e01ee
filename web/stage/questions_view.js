// Audience questions: the list, with as many of the top ones as can be read from the back, and one question large.

import { el, keyed, setAttr, setShown, setText, setVar, svg } from '../shared/dom.js';
import { firstThatFits, holds } from './fit.js';
import { createHeading } from './heading.js';

/** @typedef {import('./stage.js').Wall} Wall */
/** @typedef {import('./scene.js').Scene} Scene */
/** @typedef {import('../shared/store.js').State} State */
/** @typedef {import('../shared/wire.js').Question} Question */

// In hundredths of the wall's height.
const LIST_SIZES = [5.6, 4.8, 4.4, 4, 3.6];
const LARGE_SIZES = [9, 8, 7, 6.2, 5.4, 4.8, 4.2, 3.6, 3];
const LISTED_MAX = 6;

/** The Q&A slide, or a stand-in for it, so that the heading has a title. @param {Wall} wall @param {Scene} scene @returns {Scene} */
const titled = ({ i18n }, scene) => ({
  ...scene,
  item: scene.item ?? {
    id: '',
    kind: 'slide',
    title: i18n.t('qa_title'),
    status: 'waiting',
    round: 0,
    revealed: false,
  },
});

/** @param {Question} question */
function createRow({ question }) {
  const arrow = svg('svg', { viewBox: '0 0 24 24', 'aria-hidden': 'true' }, svg('path', { d: 'M12 5l9 13H3z' }));
  return el(
    'li',
    { class: 'qa-row', 'data-question': question },
    el('span', { class: 'qa-votes num', role: 'img' }, arrow, el('b')),
    el('p', { class: 'qa-text', dir: 'auto' }),
    el('span', { class: 'tag qa-answered' }),
  );
}

/** @param {Wall} wall @param {HTMLElement} list @param {Question[]} questions */
function drawRows({ i18n }, list, questions) {
  keyed(
    list,
    questions,
    ({ question }) => String(question),
    createRow,
    (row, { text, votes, state }) => {
      const [count, words, answered] = row.children;
      setAttr(row, 'data-state', state);
      setAttr(count, 'aria-label', i18n.t('qa_upvotes', { count: votes }));
      setText(count.children[1], i18n.number(votes));
      setText(words, text);
      setText(answered, i18n.t('qa_answered'));
      setShown(answered, state === 'answered');
    },
  );
}

/** @param {Wall} wall */
export function createQuestionsView(wall) {
  const { i18n } = wall;
  const heading = createHeading(wall);
  const list = el('ol', { class: 'qa-list' }),
    none = el('p', { class: 'cards-none' });
  const place = el('div', { class: 'qa-place' }, list, none);
  const invite = el('p', { class: 'standing' }),
    more = el('p', { class: 'num' });
  const foot = el('footer', { class: 'results-foot base-line' }, invite, more);
  let fitted = '',
    listed = LISTED_MAX;
  return {
    root: el('article', { class: 'qa' }, heading.root, place, foot),
    /** @param {Scene} scene @param {State} state @param {boolean} refit */
    update(scene, state, refit) {
      const all = state.questions?.list ?? [],
        top = all.slice(0, LISTED_MAX);
      const draw = (/** @type {number} */ count) => {
        const rest = all.slice(count).length + (state.questions?.more ?? 0);
        drawRows(wall, list, top.slice(0, count));
        setText(more, rest > 0 ? i18n.t('qa_more', { count: rest }) : '');
      };
      heading.update(titled(wall, scene), state, { note: true });
      setText(invite, i18n.t(state.stage.questions === 'closed' ? 'qa_closed' : 'qa_invite'));
      setText(none, i18n.t('qa_none'));
      setShown(none, all.length === 0);
      const content = top.map(({ question, state: is, votes }) => `${question}/${is}/${String(votes).length}`).join();
      if (refit || content !== fitted) {
        const blocks = Array.from({ length: Math.max(1, top.length) }, (_, fewer) =>
          LIST_SIZES.map((size, at) => ({ count: top.length - fewer, size, compact: at === LIST_SIZES.length - 1 })),
        );
        const apply = (/** @type {{count: number, size: number}} */ { count, size }) => {
          setVar(list, '--type', size);
          draw(count);
        };
        listed = firstThatFits(blocks, apply, () => holds(place, list)).candidate.count;
        fitted = content;
      }
      draw(listed);
    },
  };
}

/** @param {Wall} wall */
export function createQuestionView(wall) {
  const heading = createHeading(wall);
  const list = el('ol', { class: 'qa-list qa-large' });
  const place = el('div', { class: 'qa-place' }, list);
  let fitted = 0;
  return {
    root: el('article', { class: 'qa qa-one' }, heading.root, place),
    /** @param {Scene} scene @param {State} state @param {boolean} refit */
    update(scene, state, refit) {
      if (!scene.question) return;
      heading.update(titled(wall, scene), state);
      drawRows(wall, list, [scene.question]);
      if (!refit && fitted === scene.question.question) return;
      fitted = scene.question.question;
      firstThatFits(
        [LARGE_SIZES.map((size, at) => ({ size, compact: at === LARGE_SIZES.length - 1 }))],
        ({ size }) => setVar(list, '--type', size),
        () => holds(place, list),
      );
    },
  };
}
