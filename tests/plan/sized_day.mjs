// A finished strategy day of any size, with sample content.

import { fullPlan } from './full_plan.mjs';
import { objectivesOf, setPlan } from './plan_fields.mjs';
import { StrategyDay } from './strategy_day.mjs';

const FIELDS_PER_COMMAND = 50;

/**
 * Each objective has one project.
 * @param {Pick<import('node:test').TestContext, 'after'>} t @param {number} count of the objectives
 * @param {{group_count?: number, textOf?: (number: number) => unknown, project?: string}} [more] each group has two voters
 */
export async function sizedDay(
  t,
  count,
  { group_count = 0, textOf = (n) => `Sample priority ${n}`, project = 'Sample project' } = {},
) {
  const options = Array.from({ length: count }, (_, at) => ({ id: String(at + 1), text: textOf(at + 1) })),
    tables = options.map((one) => ({ ...one, from: [{ item: 'priorities', options: [one.id] }] })),
    vote = { id: 'priorities', kind: 'vote', title: 'Sample', method: 'approval', role: 'priorities' },
    items = [{ ...vote, options: [...options, { id: 'last', text: textOf(count + 1) }], params: { seats: count } }],
    groups = Array.from({ length: group_count }, (_, at) => ({ id: `g${at}`, name: `Sample group ${at + 1}` })),
    voters = Array.from({ length: Math.max(count, 2 * group_count) }, (_, at) => groups[at % group_count]?.id ?? null),
    day = await StrategyDay.open(t, { items, groups, settings: { group_limit: 2 } }, voters);
  await day.holds(
    'priorities',
    voters.map((_, at) => ({ approve: options.slice(0, count - (at % count)).map(({ id }) => id) })),
  );
  await day.add(
    { id: 'tables', kind: 'vote', title: 'Sample', method: 'sheets', params: { costs: [1000] }, options: tables },
    'priorities',
  );
  const sheet = { what: project, lead: 'Sample lead', by: '2028-06', cost: '9000' };
  await day.holds(
    'tables',
    options.map(({ id }) => ({ table: id, after: 0, sheets: [sheet] })),
  );
  return day;
}

/** @param {StrategyDay} day @param {(field: [string, string], at: number) => boolean} [takes] @returns {Promise<number>} the fields that were set */
export async function fillPlan(day, takes = () => true) {
  const fields = Object.entries(fullPlan(await objectivesOf(day.running))).filter(takes);
  for (let at = 0; at < fields.length; at += FIELDS_PER_COMMAND)
    await setPlan(day.desk, Object.fromEntries(fields.slice(at, at + FIELDS_PER_COMMAND)));
  return fields.length;
}
