// Whether two texts of different workshops say the same, and which votes ask the same question. Pure.

import { sameForm } from '../../shared/same_form.js';

/** @typedef {import('../../shared/wire.js').T} T */
/** @typedef {import('./themes.js').Column} Column */
/** @typedef {import('./themes.js').Match} Match */
/** @typedef {{columns: number[], matches: Match[]}} Question the indexes of the columns that asked it */

/** @param {T} text @returns {string[]} in all its languages */
export const wordingsOf = (text) => (typeof text === 'string' ? [text] : Object.values(text));

/** Equal in some language, apart from case, spacing and diacritics. @param {T} one @param {T} other */
export function isSameWording(one, other) {
  const forms = wordingsOf(one).map(sameForm);
  return wordingsOf(other).some((text) => forms.includes(sameForm(text)));
}

/** A match names a question like an option, with an empty option id. @param {Column} column @returns {Match['of'][number]} */
export const questionPlace = ({ workshop, vote }) => [workshop.code, vote?.id ?? '', ''];

/** Votes ask one question if their titles are equal or the user has confirmed it. @param {Column[]} columns @param {Match[]} matches */
export function questionsOf(columns, matches) {
  /** @type {Question[]} */
  let questions = columns.flatMap(({ vote }, at) => (vote ? [{ columns: [at], matches: [] }] : []));
  /** @param {(column: Column) => boolean} belongs @param {Match[]} confirmed */
  function join(belongs, confirmed) {
    const same = questions.filter((question) => question.columns.some((at) => belongs(columns[at])));
    if (same.length < 2) return;
    same[0].columns = same.flatMap((question) => question.columns).sort((a, b) => a - b);
    same[0].matches = [...same.flatMap((question) => question.matches), ...confirmed];
    questions = questions.filter((question) => question === same[0] || !same.includes(question));
  }
  for (const { vote } of columns)
    if (vote) join((other) => !!other.vote && isSameWording(vote.title, other.vote.title), []);
  for (const match of matches) join((column) => match.of.map(String).includes(String(questionPlace(column))), [match]);
  return questions;
}

/**
 * Votes that have the same id but another title. Their options may answer opposite questions, so they are not compared until the
 * user confirms that the question is the same.
 * @param {Column[]} columns @param {Match[]} matches @returns {[Question, Question][]}
 */
export function rewordedQuestions(columns, matches) {
  const questions = questionsOf(columns, matches),
    idsOf = (/** @type {Question} */ question) => question.columns.map((at) => columns[at].vote?.id);
  return questions.flatMap((later, at) =>
    questions
      .slice(0, at)
      .filter((earlier) => idsOf(earlier).some((id) => idsOf(later).includes(id)))
      .map((earlier) => /** @type {[Question, Question]} */ ([earlier, later])),
  );
}
