// A self-paced survey. It chooses the item instead of the projector and moves on when an answer has been submitted; the questions
// themselves are the page's usual views, and their answers go through its outbox.

import { formatDate } from '../../shared/dates.js';
import { el, setAttr, setClass, setShown, setText, setVar } from '../../shared/dom.js';
import { tablet } from '../identity.js';
import { viewOfItem } from '../view.js';
import { onHistoryMove, recordMove, recordPosition, recordStepBack } from './history.js';
import { progressOf, resumeAt } from './progress.js';
import { createSummary } from './summary.js';

export { words } from '#words/phone/survey';

/** @typedef {import('../session.js').Session} Session */
/** @typedef {import('../phone.js').Context} Context */

const REST_MS = 400; // the second half of a double tap must not skip the next question
const SUMMARY = ''; // as a position; no item has this id

/** The page's keys, and the words that take their place. */
export const verbs = {
  send: 'survey_next',
  send_change: 'survey_next',
  abstain: 'survey_skip',
  ask_abstain: 'survey_ask_skip',
  confirm_abstain: 'survey_confirm_skip',
  confirm_send: 'survey_next',
  unsent: 'survey_unsent',
  review_title: 'survey_review',
  change: 'survey_change',
  keep: 'survey_keep',
  changing: 'survey_changing',
  kept: 'survey_is_sending',
  counted: 'survey_is_answered',
  counted_abstain: 'survey_is_skipped',
  abstained: 'survey_skipped',
  refused: 'survey_refused',
  need_choice: 'survey_need',
  need_word: 'survey_need',
  need_rank: 'survey_need',
  need_pair: 'survey_need',
  need_score: 'survey_need',
  need_place: 'survey_need',
};

/** Where each session is. `editing`: the ballot form was shown there last. @type {WeakMap<Session, {at: string, editing: boolean}>} */
const positions = new WeakMap();
let moved = false;
/** @type {Context|undefined} */
let shown;

/** @param {Session} session @param {string} at */
function setPosition(session, at) {
  positions.set(session, { at, editing: false });
  moved = true;
}

/** @param {Session} session @param {string} at */
function moveTo(session, at) {
  const from = positions.get(session)?.at;
  setPosition(session, at);
  if (from === undefined || from === at) recordPosition(at);
  else recordMove(from, at);
}

onHistoryMove((at) => {
  if (!shown || (positions.get(shown.session)?.at ?? at) === at) return;
  setPosition(shown.session, at);
  shown.refresh();
});

/** @param {Session} session @param {1|-1} by */
function step(session, by) {
  const ids = [...progressOf(session).steps.map(({ id }) => id), SUMMARY];
  const to = ids[ids.indexOf(positions.get(session)?.at ?? SUMMARY) + by] ?? SUMMARY;
  if (by > 0) return moveTo(session, to);
  setPosition(session, to);
  return recordStepBack(to);
}

/**
 * @param {import('../view.js').View} usual what the page would show outside a survey
 * @param {Session} session
 * @returns {import('../view.js').View | {name: 'rest'|'survey', item: null, round: 0}} `rest` while there is nothing to answer
 */
export function viewOf(usual, session) {
  const { state, voting, heard } = session,
    progress = progressOf(session),
    is_running = progress.phase !== 'not_started' && progress.phase !== 'ended';
  if (usual.name === 'group' && (is_running || !tablet)) return usual;
  if (!heard) return { name: 'waiting', item: null, round: 0 };
  if (!positions.has(session) && is_running) moveTo(session, resumeAt(progress)?.id ?? SUMMARY);
  const position = positions.get(session),
    item = progress.steps.find(({ id }) => id === position?.at);
  if (!position || !item) return { name: is_running ? 'survey' : 'rest', item: null, round: 0 };
  const standing = item.status === 'open' && voting.standing(item, item.round, state.mine[item.id]).name,
    editing = standing === 'draft' || standing === 'refused';
  if (position.editing && !editing) {
    if (is_running) step(session, 1);
    else moveTo(session, SUMMARY);
    return viewOf(usual, session);
  }
  position.editing = editing;
  // The deadline is told as a date, so the question gets no timer.
  return viewOfItem(state, { ...item, ends: undefined });
}

/** @type {import('../extras.js').Extra['screenOf']} */
export function screenOf({ session }, { name }) {
  if (!session.state.workshop?.self_paced || (name !== 'survey' && name !== 'rest')) return null;
  const create = (/** @type {Context} */ context) =>
    createSummary(context, (id) => {
      moveTo(session, id);
      context.refresh();
    });
  return { name: 'survey', create };
}

/** @param {string} action @param {string} [look] */
const createButton = (action, look = 'button-quiet') =>
  el('button', { class: `button ${look}`, type: 'button', 'data-action': `survey-${action}` });

const back = createButton('back'),
  overview = createButton('summary'),
  next = createButton('next', 'button-act'),
  count = el('strong', { class: 'num', 'data-progress': '' }),
  fill = el('i'),
  deadline = el('p', { class: 'small soft survey-deadline' });
const bar = el('nav', { class: 'survey-bar' }, back, count, overview, el('span', { class: 'meter' }, fill));

/** @param {import('../../shared/i18n.js').I18n} i18n @param {number} time */
const dateAndTime = (i18n, time) =>
  formatDate(i18n, time, { weekday: 'long', day: 'numeric', month: 'long', hour: 'numeric', minute: '2-digit' });

/** @param {Context} context @param {import('./progress.js').Progress} progress @param {string} id of the item that is shown */
function showBar({ i18n, session, refresh }, { steps, questions }, id) {
  const at = steps.findIndex((item) => item.id === id),
    reached = steps.slice(0, at + 1).filter(({ kind }) => kind === 'vote').length;
  setAttr(bar, 'aria-label', i18n.t('survey_name'));
  setAttr(back, 'disabled', at === 0);
  setText(back, i18n.t('survey_back'));
  setText(overview, i18n.t('survey_summary'));
  setText(next, i18n.t('survey_next'));
  setText(count, steps[at]?.kind === 'vote' ? i18n.t('survey_count', { at: reached, all: questions.length }) : '');
  setVar(fill, '--v', (reached / questions.length).toFixed(3));
  back.onclick = () => (step(session, -1), refresh());
  next.onclick = () => (step(session, 1), refresh());
  overview.onclick = () => (moveTo(session, SUMMARY), refresh());
}

/** @type {import('../extras.js').Extra['decorate']} */
export function decorate(main, context, { name, item }) {
  const { i18n, session } = context,
    progress = progressOf(session),
    is_survey = !!session.state.workshop?.self_paced,
    view = main.querySelector('.view'),
    is_step = is_survey && !!item && !['card', 'questions', 'receipts', 'failed'].includes(name);
  shown = context;
  setAttr(main, 'data-survey', is_survey);
  if (!is_step) bar.remove();
  else if (!bar.isConnected) main.prepend(bar);
  if (is_step) showBar(context, progress, item.id);
  // A ballot form has its own Next, which submits it.
  const place = is_step && !(name === 'vote' && positions.get(session)?.editing) && view;
  if (!place) next.remove();
  else if (!place.contains(next)) (place.querySelector('.dock-inner') ?? place).append(next);
  setShown(deadline, is_survey && progress.deadline !== null && (is_step || name === 'survey'));
  if (progress.deadline) setText(deadline, i18n.t('survey_until', { date: dateAndTime(i18n, progress.deadline) }));
  if (view && deadline.parentNode !== view) view.prepend(deadline);
  if (moved) {
    setClass(main, 'resting', true);
    setTimeout(() => setClass(main, 'resting', false), REST_MS);
  }
  moved = false;
}
