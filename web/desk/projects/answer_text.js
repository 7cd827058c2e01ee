// How a project's answers and their names are displayed, and the values that the answers with a list can take. Pure.

import { costText, dateText } from '../../shared/answers.js';
import { costOf } from '../../shared/projects.js';

const MONTHS_OFFERED = 24;
const COST_BANDS = 'abcdefghijklmnopqrstuvwxyz';

/** @param {I18n} i18n @param {string} name */
export const answerLabel = (i18n, name) => i18n.t(name === 'what' ? 'project_what' : `plan_${name}`);

/** @param {I18n} i18n @param {Item} item @param {string} name @param {string} value */
export function answerText(i18n, item, name, value) {
  if (name === 'by' && !Number.isNaN(Date.parse(value))) return dateText(i18n, value);
  const cost = name === 'cost' && costOf(item, value);
  return cost ? costText(i18n, cost, item.params?.money) : value;
}

/** @param {Item} item @param {string} name @param {number} now @returns {string[] | null} cost bands or months; null for free text */
export function answerChoices(item, name, now) {
  if (name === 'cost') return [...COST_BANDS].slice(0, Object.keys(item.params?.costs ?? {}).length + 1);
  if (name !== 'by') return null;
  const today = new Date(now);
  return Array.from({ length: MONTHS_OFFERED }, (_, at) =>
    new Date(Date.UTC(today.getFullYear(), today.getMonth() + at)).toISOString().slice(0, 7),
  );
}
