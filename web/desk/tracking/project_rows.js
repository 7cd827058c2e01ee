// The projects of many workshops as the rows of one table: their texts, order, filters and totals. Pure.

import { toNumber } from '../../shared/numbers.js';
import { isOverdue } from '../../shared/project_progress.js';
import { matcherFor } from '../start/search.js';

/** @typedef {import('../../shared/wire.js').PlanProject} PlanProject */
/** @typedef {'what' | 'lead' | 'step' | 'objective'} TextName */
/**
 * @typedef {Pick<PlanProject, 'item' | 'id' | 'number' | 'by' | 'adopted_by' | 'cost' | 'funding'> & Partial<Record<TextName, string>> & {
 *   round: number,
 *   status: NonNullable<PlanProject['status']>,
 *   timeline: NonNullable<PlanProject['timeline']>,
 *   translations?: Partial<Record<TextName, Record<string, string>>>,
 *   selected: boolean,
 *   spent?: number,
 *   base?: number,
 *   unrevealed?: true,
 * }} Project `base` is absent if it cannot be updated
 */
/** @typedef {{code: string, title: T, workspace: string, sample: boolean, archived: boolean, held?: number, money?: string, languages?: string[], unavailable?: true, projects: Project[]}} ProjectList */
/** @typedef {{key: string, project: Project, workshop: ProjectList, is_overdue: boolean, is_followed: boolean}} Row */
/** @typedef {{query: string, status: string, year: string}} Filter `status` may also be "overdue" or "not-selected" */
/** @typedef {{money: string, spent: number, cost: {above: number, upto?: number} | null}} Total */

/** An answer in the reader's language if it is translated. @param {Project} project @param {TextName} name @param {string} lang */
export const textOf = (project, name, lang) => project.translations?.[name]?.[lang] ?? project[name] ?? '';

/** @param {Project} project @param {string} lang */
export const titleOf = (project, lang) =>
  textOf(project, 'what', lang) || textOf(project, 'step', lang) || (project.number ?? project.id);

/** @param {Project} project */
export function isOverCost({ spent, cost, funding }) {
  const limit = funding && !funding.in_other_currency ? funding.amount : cost?.upto;
  return spent !== undefined && limit !== undefined && spent > toNumber(limit);
}

/** @param {Row} row */
function stageOf({ is_overdue, project: { status } }) {
  if (is_overdue) return 0;
  return { 'not-started': 1, 'in-progress': 1, done: 2, dropped: 3 }[status];
}

/** A month is due on its last day, and no deadline comes after all others. @param {Row} row */
const dueOf = ({ project: { by = '9999' } }) => by.padEnd(10, '9');

/** Overdue work first, then open work, each by deadline; then what is done or dropped. @param {ProjectList[]} workshops @param {number} now @returns {Row[]} */
export function rowsOf(workshops, now) {
  const rows = workshops.flatMap((workshop) =>
    workshop.projects.map((project) => {
      const is_followed = project.selected || project.timeline.length > 0,
        key = [workshop.code, project.item, project.round, project.id, project.base === undefined].join('/');
      return { key, project, workshop, is_followed, is_overdue: is_followed && isOverdue(project, now) };
    }),
  );
  return rows
    .map((row) => ({ row, order: `${stageOf(row)}${dueOf(row)}` }))
    .sort((a, b) => Number(a.order > b.order) - Number(a.order < b.order))
    .map(({ row }) => row);
}

/** @param {Row} row @param {string} status */
function hasStatus({ project, is_followed, is_overdue }, status) {
  if (status === 'not-selected') return !project.selected;
  return is_followed && (status === '' || (status === 'overdue' ? is_overdue : project.status === status));
}

/** @param {Row} row @returns {string[]} */
const searchedTexts = ({
  project: { what = '', lead = '', step = '', objective = '', translations = {}, timeline },
}) => [
  ...[what, lead, step, objective],
  ...Object.values(translations).flatMap(Object.values),
  ...timeline.flatMap(({ news = '', translations: others = {} }) => [news, ...Object.values(others)]),
];

/** @param {Row[]} rows @param {Filter} filter */
export function filterRows(rows, { query, status, year }) {
  const matches = query.trim() === '' ? null : matcherFor(query);
  return rows.filter(
    (row) =>
      hasStatus(row, status) && (row.project.by ?? '').startsWith(year) && (matches?.(searchedTexts(row)) ?? true),
  );
}

/** One for each currency. A dropped project's spending counts, and its cost does not. @param {Row[]} rows @returns {Total[]} */
export function totalsOf(rows) {
  /** @type {Map<string, Total>} */
  const totals = new Map();
  for (const { project, workshop } of rows) {
    const money = workshop.money?.trim() ?? '',
      cost = project.status === 'dropped' ? undefined : project.cost;
    if (!cost && project.spent === undefined) continue;
    // Amounts without a currency may be in different ones.
    const key = money.toUpperCase() || workshop.code,
      total = totals.get(key) ?? { money, spent: 0, cost: null };
    totals.set(key, total);
    total.spent += project.spent ?? 0;
    if (!cost) continue;
    const { above, upto } = total.cost ?? { above: 0, upto: 0 };
    total.cost = {
      above: above + toNumber(cost.above),
      upto: upto === undefined || cost.upto === undefined ? undefined : upto + toNumber(cost.upto),
    };
  }
  return [...totals.values()].sort((a, b) => a.money.localeCompare(b.money));
}
