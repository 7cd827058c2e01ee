// Audience questions: the buttons that open the panel, and when it is open. The phone subscribes to the list only meanwhile. The
// shared tablet never loads this module, because the next person would find the questions of the one before.

import { el, setAttr, setShown, setText } from '../../shared/dom.js';
import { openVotes } from '../../shared/store.js';
import { ASK, REFUSED } from '../../shared/wire.js';
import { keyOf } from '../drafts.js';
import { iconElement } from '../paper.js';
import { createBoard } from './board.js';
import { createPanel } from './panel.js';

export { words } from '#words/phone/questions';

/** @typedef {import('../phone.js').Context} Context */

const FRAGMENT = '#questions'; // so that the browser's Back closes the panel and a reload keeps it
const BUBBLE = 'M4 4h16v13h-8l-5 4v-4H4zM9.800 8.800a2.200 2.200 0 1 1 2.200 2.200v.8M12 14.400v.1';
const FLUSH_MS = 500;

/** @type {{session: Context['session'], board: import('./board.js').Board, feedback: import('./panel.js').Feedback}|null} */
let current = null;
/** The votes that were open when the panel was opened; any other takes the screen. @type {string[]} */
let seenVotes = [];
let refresh = () => {};

const headButton = el(
  'button',
  { class: 'head-button qa-open', type: 'button', 'data-action': 'questions', hidden: true, onclick: open },
  iconElement(BUBBLE),
);
const viewButton = el('button', {
  class: 'button button-act',
  type: 'button',
  'data-action': 'open-questions',
  onclick: open,
});

export function open() {
  if (!current || location.hash === FRAGMENT) return;
  seenVotes = openVotes(current.session.state).map((item) => keyOf(item, item.round));
  history.pushState(FRAGMENT, '', FRAGMENT);
  refresh();
}

const dropFragment = () => history.replaceState(null, '', location.pathname + location.search);

function close() {
  if (history.state === FRAGMENT) history.back();
  else dropFragment();
  refresh();
}

/** @param {Context} context */
function stateFor({ i18n, session }) {
  if (current?.session === session) return current;
  const feedback = { text: '', failed: false };
  const board = createBoard(session, (message, answer) => {
    if (answer.type === REFUSED) Object.assign(feedback, { text: answer.text, failed: true });
    else if (message.type === ASK) Object.assign(feedback, { text: i18n.t('qa_sent'), failed: false });
    refresh();
  });
  session.listen(board.receive);
  return (current = { session, board, feedback });
}

/** @type {import('../extras.js').Extra['screenOf']} */
export function screenOf(context, { name }) {
  const { state } = context.session;
  if (location.hash !== FRAGMENT || !state.stage.questions || name === 'group') return null;
  const hasNewVote = openVotes(state).some(
    (item) => !seenVotes.includes(keyOf(item, item.round)) && state.mine[item.id]?.round !== item.round,
  );
  if (hasNewVote) {
    dropFragment();
    return null;
  }
  const { board, feedback } = stateFor(context);
  return { name: 'questions', create: () => createPanel(context, board, feedback, close) };
}

/** @type {import('../extras.js').Extra['decorate']} */
export function decorate(main, context, { name, item }) {
  const { i18n, session } = context,
    mode = session.state.stage.questions,
    offered = !!mode && !['questions', 'group', 'card', 'failed'].includes(name);
  stateFor(context);
  refresh = context.refresh;
  session.subscribe(name === 'questions');
  if (!headButton.isConnected) document.getElementById('head')?.lastElementChild?.before(headButton);
  setShown(headButton, offered);
  setAttr(headButton, 'aria-label', i18n.t('qa_heading'));
  const is_invited = !!item?.questions || session.state.stage.view === 'questions',
    view = offered && is_invited && name !== 'vote' && name !== 'history' && main.querySelector('.view');
  if (!view) return viewButton.remove();
  if (viewButton.parentNode !== view) view.append(viewButton);
  setText(viewButton, i18n.t(mode === 'closed' ? 'qa_heading' : 'qa_open'));
}

/** What was asked is still sent after the panel has closed. @param {import('../late.js').Page} page */
export function arrive(page) {
  setInterval(() => current?.session === page.session() && current?.board.flush(), FLUSH_MS);
}
