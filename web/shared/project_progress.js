// A project's progress, as views of a tracked plan show it. It follows include/sawt/plan.hpp. Pure.

/** @typedef {import('./wire.js').PlanProject} PlanProject */

/**
 * @param {Pick<PlanProject, 'status'|'by'|'void'>} project
 * @param {number} now milliseconds; days are those of UTC, as in the documents
 * @returns {boolean} whether its month or day has passed although it is neither done nor dropped
 */
export function isOverdue({ status, by, void: annulled }, now) {
  if (!by || annulled || status === 'done' || status === 'dropped') return false;
  return by < new Date(now).toISOString().slice(0, by.length);
}

/**
 * @param {Pick<PlanProject, 'timeline'>} project
 * @param {string} lang
 * @returns {{text: string, date: string}|null} the latest news, translated if it is, with its day as "2027-01-15"
 */
export function latestNews({ timeline = [] }, lang) {
  const step = timeline.filter(({ news }) => news).pop();
  if (!step?.news) return null;
  return { text: step.translations?.[lang] ?? step.news, date: new Date(step.at).toISOString().slice(0, 10) };
}
