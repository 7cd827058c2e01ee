// A project's progress, as views of a tracked plan show it. It follows include/sawt/plan.hpp. Pure.

/** @typedef {import('./wire.js').PlanProject} PlanProject */

/** The day in this device's time zone, as the documents use the server's. @param {number} ms @returns {string} as "2027-01-15" */
export const localDay = (ms) => new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toISOString().slice(0, 10);

/**
 * @param {Pick<PlanProject, 'status'|'by'|'void'>} project
 * @param {number} now milliseconds
 * @returns {boolean} whether its month or day has passed although it is neither done nor dropped
 */
export function isOverdue({ status, by, void: annulled }, now) {
  if (!by || annulled || status === 'done' || status === 'dropped') return false;
  return by < localDay(now).slice(0, by.length);
}

/**
 * @param {Pick<PlanProject, 'timeline'>} project
 * @param {string} lang
 * @returns {{text: string, date: string}|null} the latest news, translated if it is, with its day as "2027-01-15"
 */
export function latestNews({ timeline = [] }, lang) {
  const step = timeline.filter(({ news }) => news).pop();
  if (!step?.news) return null;
  return { text: step.translations?.[lang] ?? step.news, date: dayOfUpdate(step) };
}

/** The day that an update describes. @param {import('./wire.js').ProjectUpdate} update */
export const dayOfUpdate = ({ day, at }) => day ?? localDay(at);

/** @param {Pick<PlanProject, 'origin' | 'by_review'>} project */
export const isFromReview = ({ by_review }) => !!by_review;

/** Whether the organisers, and not a vote, put it in the plan. @param {Pick<PlanProject, 'origin' | 'taken_up' | 'by_review'>} project */
export const isAddedByOrganisers = (project) =>
  !isFromReview(project) && (project.origin === 'organisers' || !!project.taken_up);

/**
 * The approved values that were revised since. `null` and "" mean that it was approved without one.
 * @param {Pick<PlanProject, 'approved' | 'cost' | 'by'>} project
 * @returns {{cost?: import('./wire.js').Cost | null, by?: string}}
 */
export function revisedValues({ approved, cost, by = '' }) {
  if (!approved) return {};
  const has_same_cost = approved.cost?.above === cost?.above && approved.cost?.upto === cost?.upto;
  return { ...(!has_same_cost && { cost: approved.cost ?? null }), ...(approved.by !== by && { by: approved.by }) };
}

/** Whether the projector shows the plan as it was adopted, without its progress. @param {{view?: string, face?: string}} stage */
export const showsAsAdopted = ({ view, face }) => view === 'plan' && face === 'adopted';
