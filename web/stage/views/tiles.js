// The tiles of working groups. Pure.

import { projectsOf, questionsOf } from '../../shared/projects.js';

const COLUMNS_MAX = 5;

/**
 * What each group is writing now: its last project, and which of the questions have an answer.
 * @param {import('../../shared/wire.js').Item} item
 * @param {import('../../shared/wire.js').Result | undefined} result
 * @param {import('../../shared/wire.js').Lang} [lang]
 */
export function tilesOf(item, result, lang) {
  const all = projectsOf(item, result, lang),
    questions = questionsOf(item);
  return (item.options ?? []).map(({ id, text }) => {
    const now = all.filter(({ table }) => table === id).pop();
    return {
      id,
      theme: text,
      project: now?.number ?? 0,
      what: now?.sheet.what ?? '',
      answers: questions.map((name) => ({ name, is: now?.sheet[name] !== undefined })),
    };
  });
}

/** The columns of a grid that is a little wider than high. @param {number} count of tiles @param {boolean} [is_narrow] the screen is 4:3 */
export function columnsOf(count, is_narrow = false) {
  const columns = count === 0 ? 1 : Math.ceil(count / Math.floor(Math.sqrt(count)));
  return Math.min(columns, is_narrow ? (count <= 12 ? 3 : 4) : COLUMNS_MAX);
}
