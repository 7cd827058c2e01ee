// The questions that everybody may read and upvote. Rows never move under a finger: new ones join at the end, one that has gone
// leaves its space, and the order changes only when the reader asks for it.

import { el, keyed, setAttr, setShown, setText, setVar, setWords, svg } from '../../shared/dom.js';
import { plainWords } from '../../shared/text_direction.js';

/** @param {import('../phone.js').Context} context @param {import('./board.js').Board} board */
export function createQuestionList({ i18n, session, refresh }, board) {
  /** Question ids, in the order on the screen. @type {number[]} */
  let order = [];
  const title = el('h2'),
    list = el('ol', { class: 'stack qa-list' }),
    note = el('p', { class: 'soft' });
  const sort = el('button', {
    class: 'button button-quiet',
    type: 'button',
    'data-action': 'sort-questions',
    onclick: () => {
      order = [];
      refresh();
    },
  });

  /** @param {number} question */
  function createRow(question) {
    const upvote = el(
      'button',
      {
        class: 'button qa-upvote',
        type: 'button',
        'data-action': 'upvote',
        'aria-describedby': `question-${question}`,
        onclick: () => {
          board.toggleUpvote(question);
          refresh();
        },
      },
      svg('svg', { viewBox: '0 0 24 24', 'aria-hidden': 'true' }, svg('path', { d: 'M12 6l8 12H4z' })),
      el('span', { class: 'num' }),
    );
    return el(
      'li',
      { class: 'card qa-row', 'data-question': question },
      el('p', { class: 'qa-text', id: `question-${question}`, dir: 'auto' }),
      upvote,
      el('span', { class: 'small qa-state' }),
    );
  }

  /** @param {HTMLElement} node @param {import('./board.js').Row|undefined} row undefined once it has gone */
  function showRow(node, row) {
    const [text, upvote, state] = node.children;
    if (!row && node.dataset.is !== 'gone') setVar(node, 'block-size', `${node.getBoundingClientRect().height}px`);
    if (row) setVar(node, 'block-size', '');
    setAttr(node, 'data-is', row?.state ?? 'gone');
    setWords(text, plainWords(row?.text ?? i18n.t('qa_gone')));
    setText(state, row?.state === 'answered' ? i18n.t('qa_state_answered') : '');
    setShown(upvote, !!row);
    if (!row) return;
    setAttr(upvote, 'aria-pressed', String(row.upvoted));
    setAttr(upvote, 'aria-label', i18n.t('qa_upvote', { count: row.votes }));
    setAttr(upvote, 'disabled', row.state !== 'approved' || !mayTakePart(session.state));
    setText(upvote.children[1], i18n.number(row.votes));
  }

  return {
    root: el('section', { class: 'stack' }, el('div', { class: 'qa-head' }, title, sort), list, note),
    update() {
      const rows = board.rows(),
        more = session.state.questions?.more ?? 0;
      setText(title, i18n.t('qa_all'));
      setText(sort, i18n.t('qa_sort'));
      if (!rows) return setText(note, order.length > 0 ? '' : i18n.t('late'));
      const byId = new Map(rows.map((row) => [row.question, row]));
      order = [...new Set([...order, ...byId.keys()])];
      setAttr(sort, 'data-sorted', order.join() === [...byId.keys()].join());
      keyed(list, order, String, createRow, (node, id) => showRow(node, byId.get(id)));
      setText(note, order.length === 0 ? i18n.t('qa_empty') : more > 0 ? i18n.t('qa_unlisted', { count: more }) : '');
    },
  };
}

/** @param {import('../../shared/store.js').State} state @returns {boolean} whether this phone may ask and upvote */
export const mayTakePart = ({ stage, you }) => stage.questions !== 'closed' && !you?.outside && !you?.needs_card;
