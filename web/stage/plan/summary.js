// What the plan's first screen says: the selected projects and their total. Pure.

import { translated as translatedAnswers } from '../../shared/projects.js';
import { costText } from '../../shared/answers.js';

/** @typedef {import('../../shared/wire.js').Plan} Plan */
/** @typedef {import('../../shared/wire.js').PlanProject} PlanProject */

/** The project with its answers in a language, as far as they are translated. @param {PlanProject} project @param {string} lang @returns {PlanProject} */
export const translated = (project, lang) => translatedAnswers(project, project.translations, lang);

/** The plan as it was adopted: no page shows a status or news of a plan that is not tracked. @param {Plan} plan @returns {Plan} */
export const asAdopted = (plan) => ({ ...plan, tracked: false });

/** Each selected project once, the most votes first. @param {Plan} plan */
export function chosenOf({ objectives }) {
  const all = objectives
    .flatMap(({ text, projects, void: annulled }) =>
      annulled ? [] : projects.map((project) => ({ project, priority: text })),
    )
    .filter(({ project }) => project.chosen && !project.void)
    .map((each) => ({ ...each, key: `${each.project.item}/${each.project.id}` }));
  return all
    .filter(({ key }, at) => all.findIndex((other) => other.key === key) === at)
    .sort((a, b) => (b.project.votes ?? 0) - (a.project.votes ?? 0));
}

/** The total with what it covers, and what it leaves out. @param {import('../../shared/i18n.js').I18n} i18n @param {Plan} plan */
export const totalOf = (i18n, { cost, money, covers, uncosted }) => ({
  sum: cost
    ? i18n.t(covers === 'chosen' ? 'plan_total_chosen' : 'plan_total_all', { cost: costText(i18n, cost, money) })
    : '',
  gap: uncosted ? i18n.t(cost ? 'plan_total_without' : 'plan_total_none', { n: uncosted }) : '',
});
