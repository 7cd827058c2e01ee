// The panel of audience questions: the form, this voter's own questions with their state, and everybody's questions.

import { rewrite } from '../../shared/caret.js';
import { el, keyed, setAttr, setShown, setText, setWords } from '../../shared/dom.js';
import { plainWords } from '../../shared/text_direction.js';
import { LENGTH_MAX, lengthOf } from './board.js';
import { createQuestionList, mayTakePart } from './question_list.js';

/** @typedef {import('../phone.js').Context} Context */
/** @typedef {import('./board.js').Board} Board */
/** @typedef {{text: string, failed: boolean}} Feedback on the last thing that was sent */

/** Why nothing can be asked. @param {Context} context @returns {string} */
function obstacleOf({ i18n, session: { state } }) {
  if (mayTakePart(state)) return '';
  return i18n.t(state.you?.needs_card ? 'qa_needs_card' : state.you?.outside ? 'refused_door_locked' : 'qa_shut');
}

/** @param {Context} context @param {Board} board @param {Feedback} feedback */
function createForm(context, board, feedback) {
  const { i18n, session, refresh } = context;
  const label = el('label', { for: 'question', class: 'visually-hidden' }),
    count = el('span', { class: 'small soft num' }),
    hint = el('p', { class: 'small soft', id: 'question-hint' }),
    status = el('p', { class: 'qa-status', role: 'status' }),
    button = el('button', { class: 'button button-act', 'data-action': 'ask' });
  const field = el('textarea', {
    class: 'input',
    id: 'question',
    rows: 3,
    autocomplete: 'off',
    'aria-describedby': 'question-hint',
    oninput: () => {
      board.draft = field.value;
      Object.assign(feedback, { text: '', failed: false });
      refresh();
    },
  });

  /** @param {Event} event */
  function submit(event) {
    event.preventDefault();
    const length = lengthOf(board.draft),
      text = length === 0 ? i18n.t('qa_blank') : length > LENGTH_MAX ? i18n.t('qa_long', { max: LENGTH_MAX }) : '';
    Object.assign(feedback, { text, failed: text !== '' });
    if (text) field.focus();
    else board.ask();
    refresh();
  }

  return {
    root: el('form', { class: 'qa-form', onsubmit: submit }, label, field, count, button, hint, status),
    update() {
      const length = lengthOf(board.draft),
        obstacle = obstacleOf(context);
      setText(label, i18n.t('qa_label'));
      setText(field, i18n.t('qa_label'));
      rewrite(field, board.draft);
      setAttr(field, 'dir', board.draft ? 'auto' : null); // an empty field would lean to the left
      setAttr(field, 'aria-invalid', length > LENGTH_MAX ? 'true' : null);
      setText(count, i18n.t('qa_length', { count: length, max: LENGTH_MAX }));
      setAttr(count, 'data-failed', length > LENGTH_MAX);
      setText(button, i18n.t('qa_send'));
      setAttr(button, 'disabled', obstacle !== '');
      setText(hint, i18n.t('qa_hint'));
      const usual = session.state.stage.questions === 'moderated' ? i18n.t('qa_moderated') : '';
      setText(status, obstacle || feedback.text || usual);
      setAttr(status, 'data-failed', obstacle !== '' || feedback.failed);
    },
  };
}

/** @param {Context} context @param {Board} board */
function createOwnList({ i18n }, board) {
  const summary = el('summary'),
    list = el('ol', { class: 'stack' });
  const root = el('details', { class: 'qa-own', open: true }, summary, list);
  return {
    root,
    update() {
      const own = board.own();
      setShown(root, own.length > 0);
      setText(summary, i18n.t('qa_own', { count: own.length }));
      keyed(
        list,
        own,
        ({ key }) => key,
        () =>
          el(
            'li',
            { class: 'qa-mine' },
            el('p', { class: 'qa-text', dir: 'auto' }),
            el('p', { class: 'small qa-state' }),
          ),
        (node, { text, state }) => {
          setAttr(node, 'data-is', state);
          setWords(node.children[0], plainWords(text));
          setText(node.children[1], i18n.t(`qa_state_${state}`));
        },
      );
    },
  };
}

/** @param {Context} context @param {Board} board @param {Feedback} feedback @param {() => void} close */
export function createPanel(context, board, feedback, close) {
  const { i18n } = context;
  const title = el('h1', { tabindex: -1 }),
    back = el('button', { class: 'button', type: 'button', 'data-action': 'close-questions', onclick: close });
  const parts = [
    createForm(context, board, feedback),
    createOwnList(context, board),
    createQuestionList(context, board),
  ];
  return {
    root: el(
      'section',
      { class: 'view', 'data-view': 'questions' },
      el('div', { class: 'qa-head' }, title, back),
      ...parts.map(({ root }) => root),
    ),
    update() {
      setText(title, i18n.t('qa_heading'));
      setText(back, i18n.t('qa_back'));
      for (const part of parts) part.update();
    },
  };
}
