// The clicker on a Q&A slide. Pure.

/** @typedef {import('../../shared/wire.js').Question} Question */

/**
 * Most votes first, and the older of two equals.
 * @param {Question} a @param {Question} b
 */
export const byVotes = (a, b) => b.votes - a.votes || a.question - b.question;

/**
 * What Next does while a Q&A slide is on the projector.
 * @param {Item} slide
 * @param {import('../../shared/wire.js').Stage} stage
 * @param {Question[]} questions
 * @returns {{answered?: number, question?: number}} the question to mark answered, and the one to show; without one, the agenda goes on
 */
export function questionStep(slide, stage, questions) {
  const projected = stage.view === 'questions' ? stage.question : undefined;
  const [top] = questions.filter(({ question, state }) => state === 'approved' && question !== projected).sort(byVotes);
  const has_room = (stage.questions_taken ?? 0) < (slide.questions ?? 0);
  const is_answered = questions.some(({ question, state }) => question === projected && state === 'answered');
  return {
    ...(projected === undefined || is_answered ? {} : { answered: projected }),
    ...(top && has_room ? { question: top.question } : {}),
  };
}
