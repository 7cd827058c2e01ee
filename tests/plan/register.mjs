// The plan's register over HTTP, and a small finished workshop to use it on. Every response is validated with the schema.

import assert from 'node:assert/strict';

import { read } from '../docs/manual.mjs';
import { poll } from '../support/agenda.mjs';
import { Calendar } from '../support/calendar.mjs';
import { call, readJson } from '../support/http.mjs';
import { need } from '../support/packages.mjs';
import { StrategyDay } from './strategy_day.mjs';

/** @typedef {import('../support/http.mjs').Workshop} Workshop */
/** @typedef {import('../../web/shared/register_types.d.ts').Register} Register */

// The published schema lets responses have further members. Here, each member must be documented.
const { $defs } = JSON.parse(read('docs/plan-register.schema.json'), (_, node) =>
  node?.type === 'object' && node.properties ? { additionalProperties: false, ...node } : node,
);

/** Ajv is optional, so it is loaded at the first use. @param {string} name of a definition in the schema */
export function validatorOf(name) {
  let validate;
  return (value) => {
    validate ??= new (need('ajv'))({ strictTypes: false }).compile({ $defs, $ref: `#/$defs/${name}` });
    assert.ok(validate(value), JSON.stringify(validate.errors));
    return value;
  };
}
const [validRegister, validCommand] = ['Register', 'Command'].map(validatorOf);

/** @param {Workshop} workshop @param {string} [query] @param {{key?: string}} [options] @returns {Promise<Register>} */
export const readRegister = async (workshop, query = '', options) =>
  validRegister(await readJson(workshop, `register?${query}`, options));

/** @param {Workshop} workshop */
export const lastEntry = async (workshop) => Number((await (await call(workshop, 'checkpoint')).text()).split('\n')[1]);

/** Sends a command that must be accepted. @param {Workshop} workshop @param {object} set @returns {Promise<number>} its entry */
export async function record(workshop, set) {
  const response = await call(workshop, 'register', { base: await lastEntry(workshop), set: validCommand(set) }),
    text = await response.text();
  assert.equal(response.status, 200, `${JSON.stringify(set).slice(0, 400)}: ${text}`);
  return JSON.parse(text).entry;
}

/** @param {{subject: string, indicator?: string, funding?: string, key?: string}} place @param {Record<string, string | null>} values by field */
export const changesOf = (place, values) =>
  Object.entries(values).map(([field, value]) => ({ ...place, field, value }));

/** @param {{objectives: {projects: any[]}[]}} plan a register, or a plan message */
export const projectsOf = ({ objectives }) => objectives.flatMap(({ projects }) => projects);

export const FIRST_DAY = '2024-03-04';
export const PEOPLE = 3;

/** By position. The last one is not on the ballot. */
export const SHEETS = {
  '1-1': { what: 'Solar roofs', lead: 'Electricians', by: '2025-11', cost: '400000' },
  '1-2': { what: 'Energy audits', lead: 'Engineers', by: '2025-03', cost: '30000' },
  '1-3': { what: 'Shared boiler', lead: 'Plumbers', by: '2026-08', cost: '71000' },
  '2-1': { what: 'Sales showroom', lead: 'Traders', by: '2026-03', cost: '90000' },
  '2-2': { what: 'Testing laboratory', lead: 'Chemists', by: '2026-01', cost: '120000' },
  '2-3': { what: 'Guarantee fund', lead: 'Bankers', by: '2027-05', cost: '35000' },
};
export const CANDIDATES = Object.keys(SHEETS).slice(0, -1);
export const SELECTED = ['1-1', '1-2', '2-1'];

const from = (item, option) => [{ item, round: 1, options: [option] }];
const sheetsOf = (table, sheets = SHEETS) => [1, 2, 3].map((place) => sheets[`${table}-${place}`]);

/** @param {string[]} approve */
export const unanimous = (approve) => Array(PEOPLE).fill({ approve });

/** @param {Pick<import('node:test').TestContext, 'after'>} t @param {typeof SHEETS} [sheets] @returns {Promise<StrategyDay & {calendar: Calendar}>} */
export async function plannedDay(t, sheets = SHEETS) {
  const calendar = new Calendar(t, FIRST_DAY),
    themes = ['energy', 'exports', 'brand'].map((id) => ({ id, text: `Sample ${id}` })),
    items = [poll('priorities', { method: 'approval', role: 'priorities', options: themes, params: { seats: 2 } })],
    day = await calendar.applyTo(() =>
      StrategyDay.open(t, { items, languages: ['en', 'ar'] }, Array(PEOPLE).fill(null)),
    ),
    tables = themes.slice(0, 2).map(({ id, text }, at) => ({ id: String(at + 1), text, from: from('priorities', id) })),
    options = CANDIDATES.map((id) => ({ id, text: sheets[id].what, from: from('tables', id) }));
  await day.holds('priorities', unanimous(['energy', 'exports']));
  await day.add(
    poll('tables', { method: 'sheets', options: tables, params: { each: 3, costs: [1000], money: 'EUR' } }),
  );
  await day.holds(
    'tables',
    tables.map(({ id }) => ({ table: id, after: 0, sheets: sheetsOf(id, sheets) })),
  );
  await day.add(poll('selection', { method: 'approval', role: 'projects', options, params: { seats: 3 } }));
  await day.holds('selection', unanimous(SELECTED));
  await day.desk.act('show', { view: 'plan' });
  return Object.assign(day, { calendar });
}

/** The second working group writes another project in place of its last one. @param {StrategyDay} day @param {object} sheet */
export async function replaceLastProject(day, sheet) {
  const writer = day.hall[1],
    { entry } = [...writer.receipts.values()].findLast(({ item }) => item === 'tables');
  await day.desk.act('open', { item: 'tables' });
  writer.cast('tables', { table: '2', after: entry, sheets: [...sheetsOf(2).slice(0, 2), sheet], ids: [1, 1, 2] });
  await writer.settled();
  for (const command of ['close', 'reveal']) await day.desk.act(command, { item: 'tables' });
}

/** Makes a new round of a vote the official one. @param {StrategyDay} day @param {string} item @param {number} round @param {string[]} winners */
export async function voteAgain(day, item, round, winners) {
  await day.desk.act('round', { item });
  await day.holds(item, unanimous(winners), round);
  return lastEntry(day.running);
}
