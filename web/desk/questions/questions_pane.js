// The pane that moderates audience questions. It takes the agenda's place, so the current item and the clicker keep working.

import { el, keyed, setAttr, setShown, setText } from '../../shared/dom.js';
import { setButtons } from '../widgets/button.js';
import { heldOrder, rankedIds } from './question_list.js';

/** @typedef {import('../../shared/wire.js').Question} Question */
/** @typedef {import('../../shared/wire.js').QuestionState} QuestionState */
/** @typedef {import('../state/context.js').Desk} Desk */

/** @type {QuestionState[]} */
const STATES = ['pending', 'approved', 'answered', 'hidden'];
const MODES = ['moderated', 'open', 'closed'];

/** The label of a button that opens the pane, with the number of questions that wait. @param {Desk} desk @param {string} key */
export function labelWithPending({ i18n, state }, key) {
  const pending = state.questions?.pending ?? 0;
  return pending > 0 ? `${i18n.t(key)} (${i18n.number(pending)})` : i18n.t(key);
}

/** @param {Desk} desk @returns {import('../state/context.js').Part} */
export function createQuestionsPane(desk) {
  const { i18n } = desk;
  const group = (/** @type {string} */ kind, /** @type {string} */ label) =>
    el('div', { class: kind, role: 'group', 'aria-label': i18n.t(label) });
  const enable = el('div', { class: 'qa-enable' });
  const intro = el('div', { class: 'qa-intro' }, el('p', null, i18n.t('qa_intro')), enable);
  const modes = group('segments qa-modes', 'qa_mode'),
    filters = group('segments qa-filters', 'qa_filter'),
    tools = el('div', { class: 'qa-tools' });
  const list = el('ol', { class: 'qa-list', tabindex: 0, 'aria-label': i18n.t('qa_title'), onpointerleave: update });
  const empty = el('p', { class: 'soft small qa-empty' }, i18n.t('qa_none')),
    problem = el('p', { class: 'wrong small', role: 'alert' });
  const board = el('div', { class: 'qa-board' }, modes, filters, tools, empty, list, problem);
  const root = el(
    'section',
    { class: 'qa', 'aria-label': i18n.t('qa_title') },
    intro,
    board,
    el('p', { class: 'soft qa-log' }, i18n.t('qa_log')),
  );
  /** @type {QuestionState | null} */
  let filter = null;
  /** @type {number[]} */
  let order = [];

  /** A finger gives no warning before it lands, so on a touch screen rows move only on request. */
  const isHeld = () =>
    matchMedia('(pointer: coarse)').matches || list.matches(':hover') || list.querySelector(':focus-visible') !== null;

  /** @param {QuestionState | null} state */
  function reorder(state) {
    filter = state;
    order = [];
    update();
  }

  /** @param {string} mode */
  async function setMode(mode) {
    if (!(await desk.perform({ do: 'questions', mode })).done || mode === 'closed') return;
    reorder(mode === 'open' ? 'approved' : 'pending');
  }

  function update() {
    const { stage, questions: snapshot } = desk.state;
    const is_open = desk.ui.side === 'questions';
    setShown(root, is_open);
    if (!is_open) return void (order = []);
    setShown(intro, !stage.questions);
    setShown(board, !!stage.questions);
    if (!stage.questions)
      return setButtons(enable, [
        { act: 'qa-enable', label: i18n.t('qa_enable'), tone: 'act', run: () => setMode('moderated') },
        { act: 'qa-enable-open', label: i18n.t('qa_enable_open'), run: () => setMode('open') },
      ]);
    void desk.questions.refresh(snapshot);
    const { questions } = desk.questions;
    filter ??= stage.questions === 'moderated' ? 'pending' : 'approved';
    const ranked = rankedIds(questions, filter);
    order = isHeld() ? heldOrder(order, ranked) : ranked;
    drawControls(questions, order.join() !== ranked.join());
    const by_id = new Map(questions.map((one) => [one.question, one]));
    const rows = order.flatMap((id) => by_id.get(id) ?? []);
    keyed(list, rows, ({ question }) => String(question), createRow, drawRow);
    setShown(empty, rows.length === 0);
    return setText(problem, desk.questions.problem);
  }

  /** @param {Question[]} questions @param {boolean} is_stale the rows are not in their ranked order */
  function drawControls(questions, is_stale) {
    const { stage } = desk.state;
    setButtons(
      modes,
      MODES.map((mode) => ({
        act: `qa-mode-${mode}`,
        label: i18n.t(`qa_mode_${mode}`),
        on: stage.questions === mode,
        run: () => stage.questions !== mode && setMode(mode),
      })),
    );
    setButtons(
      filters,
      STATES.map((state) => ({
        act: `qa-filter-${state}`,
        label: i18n.t(`qa_state_${state}`),
        detail: i18n.number(questions.filter((question) => question.state === state).length),
        on: filter === state,
        run: () => reorder(state),
      })),
    );
    const is_projected = stage.view === 'questions';
    setButtons(tools, [
      {
        id: 'project',
        act: is_projected ? 'qa-leave' : 'qa-project',
        label: i18n.t(is_projected ? 'qa_leave' : 'qa_project'),
        icon: 'wall',
        tone: 'quiet',
        run: () => desk.perform({ do: 'show', view: !is_projected ? 'questions' : stage.item ? 'item' : 'join' }),
      },
      {
        act: 'qa-reorder',
        label: i18n.t('qa_reorder'),
        icon: 'round',
        tone: 'quiet',
        off: !is_stale,
        run: () => reorder(filter),
      },
    ]);
  }

  /** @param {Question} question */
  const createRow = ({ question, text }) =>
    el(
      'li',
      { class: 'qa-row', 'data-question': question },
      el('p', { class: 'qa-text', dir: 'auto', id: `question-${question}` }, text),
      el('p', { class: 'qa-facts small soft' }),
      el('div', { class: 'qa-actions', role: 'group', 'aria-labelledby': `question-${question}` }),
    );

  /** A row has the same four buttons in every state, so that its height never changes. @param {Element} node @param {Question} one */
  function drawRow(node, { question, votes, state }) {
    const [, facts, actions] = node.children,
      { stage } = desk.state;
    const is_projected = stage.view === 'questions' && stage.question === question;
    const moderate = (/** @type {QuestionState} */ to) => desk.perform({ do: 'moderate', question, state: to });
    async function show() {
      if (state === 'pending' && !(await moderate('approved')).done) return;
      await desk.perform({ do: 'show', view: 'questions', ...(is_projected ? {} : { question }) });
    }
    setAttr(node, 'data-state', state);
    setAttr(node, 'data-left', state !== filter);
    setAttr(node, 'data-projected', is_projected);
    setText(facts, `${i18n.t(is_projected ? 'on_stage' : `qa_state_${state}`)} · ${i18n.t('qa_votes', { votes })}`);
    setButtons(actions, [
      { act: 'qa-approve', label: i18n.t('qa_approve'), off: state === 'approved', run: () => moderate('approved') },
      { act: 'qa-show', label: i18n.t('qa_show'), on: is_projected, off: state === 'hidden', run: show },
      { act: 'qa-answered', label: i18n.t('qa_answered'), off: state !== 'approved', run: () => moderate('answered') },
      { act: 'qa-hide', label: i18n.t('qa_hide'), off: state === 'hidden', run: () => moderate('hidden') },
    ]);
  }

  return { root, update };
}
