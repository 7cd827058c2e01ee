// How far somebody is in a survey. Pure.

import { itemsInOrder, openVotes } from '../../shared/store.js';

/** @typedef {import('../../shared/wire.js').Item} Item */
/** @typedef {'answered'|'skipped'|'sending'|'refused'|'unsent'|'unanswered'} AnswerState `unsent`: chosen or changed, and not submitted */
/** @typedef {ReturnType<typeof progressOf>} Progress */

/** @param {import('../voting.js').Standing} standing @returns {AnswerState} */
function answerState({ name, pending, mine, touched }) {
  if (name === 'refused') return 'refused';
  if (pending) return 'sending';
  if (touched) return 'unsent';
  if (!mine) return 'unanswered';
  return Object.keys(mine.ballot).length > 0 ? 'answered' : 'skipped';
}

/** @param {Pick<import('../session.js').Session, 'state'|'voting'>} session */
export function progressOf({ state, voting }) {
  const steps = itemsInOrder(state).filter(({ kind, status }) => kind !== 'vote' || status !== 'waiting');
  /** @param {Item} item */
  const stateOf = (item) => answerState(voting.standing(item, item.round, state.mine[item.id]));
  const questions = steps.filter(({ kind }) => kind === 'vote').map((item) => ({ item, state: stateOf(item) }));
  const open = openVotes(state),
    left = open.filter((item) => ['unanswered', 'unsent', 'refused'].includes(stateOf(item))),
    deadlines = open.flatMap(({ ends }) => ends ?? []);
  return {
    /** Questions and slides, in order. */
    steps,
    questions,
    /** The open questions that still need something from the participant. */
    left,
    deadline: deadlines.length > 0 ? Math.min(...deadlines) : null,
    phase: phaseOf(questions, open.length, left.length),
  };
}

/** @param {{state: AnswerState}[]} questions @param {number} open @param {number} left */
function phaseOf(questions, open, left) {
  if (questions.length === 0) return 'not_started';
  if (open === 0) return 'ended';
  if (left > 0) return 'incomplete';
  return questions.some(({ state }) => state === 'sending') ? 'sending' : 'complete';
}

/**
 * @param {Progress} progress
 * @returns {Item|undefined} where to begin or resume; undefined for the summary
 */
export const resumeAt = ({ steps, questions, left }) =>
  left.length > 0 && questions.every(({ state }) => state === 'unanswered') ? steps[0] : left[0];
