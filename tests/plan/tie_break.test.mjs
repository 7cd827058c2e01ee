// Two priorities tie for the last place, and working groups write projects for both. Every output has all of them.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { compareRounds } from '../../web/recount/compare.js';
import { replay } from '../../web/recount/replay.js';
import { need } from '../support/packages.mjs';
import { StrategyDay } from './strategy_day.mjs';
import { paragraphsOf, unzipped } from './word_file.mjs';

const { default: readSheets } = need('read-excel-file/node');

const THEMES = ['lab', 'school', 'water'];
const FREE_ANSWERS = ['what', 'lead', 'with', 'step', 'sign'];
const priorities = {
  ...{ id: 'priorities', kind: 'vote', title: 'Priorities', method: 'approval', params: { seats: 2 } },
  options: THEMES.map((id) => ({ id, text: `Theme ${id}` })),
};

/** @param {string} theme */
const projectOf = (theme) => ({
  ...Object.fromEntries(FREE_ANSWERS.map((name) => [name, `Sample ${name} of ${theme}`])),
  by: `203${THEMES.indexOf(theme)}-01`,
  cost: 'a',
});

/** @param {import('node:test').TestContext} t @param {string} [chosen] by a tie-break */
async function tiedDay(t, chosen) {
  const day = await StrategyDay.open(t, { items: [priorities] });
  await day.holds('priorities', [{ approve: THEMES }, { approve: ['lab'] }]);
  if (chosen) await day.desk.act('tiebreak', { item: 'priorities', options: [chosen] });
  const options = priorities.options.map((one) => ({ ...one, from: [{ item: 'priorities', options: [one.id] }] }));
  await day.add({ id: 'tables', kind: 'vote', title: 'Tables', method: 'sheets', params: { costs: [1000] }, options });
  await day.holds(
    'tables',
    THEMES.map((table) => ({ table, after: 0, sheets: [projectOf(table)] })),
  );
  await day.desk.act('show', { view: 'plan' });
  return day;
}

/** @param {StrategyDay} day @returns {Promise<Record<string, string>>} the plain text of each output */
async function outputsOf(day) {
  const word = String(unzipped(await day.file('strategy.docx?lang=en')).get('word/document.xml')),
    sheets = await readSheets(await day.file('log.xlsx?lang=en')),
    texts = {
      page: await day.running.get(`/plan/${day.running.code}?lang=en`),
      report: String(await day.file('report.html?lang=en')),
      word: paragraphsOf(word)
        .map(({ text }) => text)
        .join('\n'),
      workbook: JSON.stringify(sheets.find(({ data }) => data[0]?.includes('Success indicator'))?.data),
    };
  return Object.fromEntries(
    Object.entries(texts).map(([name, text]) => [name, text.replace(/<[^>]*>|[\u2066-\u2069\u200e]/g, '')]),
  );
}

/** @param {Record<string, string>} outputs */
function assertAllProjects(outputs) {
  for (const [name, text] of Object.entries(outputs))
    for (const [at, theme] of THEMES.entries())
      for (const answer of [...FREE_ANSWERS.map((question) => projectOf(theme)[question]), `January 203${at}`])
        assert.ok(text.includes(answer), `${name} lacks "${answer}"`);
}

/** @param {StrategyDay} day */
const planOf = async (day) => JSON.parse(await day.file('comparison.json')).plan;
/** @param {{text: string}[]} all */
const textsOf = (all) => all.map(({ text }) => text);

test('the option that the facilitator chose is an objective, and every output says why', async (t) => {
  const day = await tiedDay(t, 'water'),
    outputs = await outputsOf(day),
    plan = await planOf(day);
  assert.deepEqual(textsOf(plan.objectives), ['Theme lab', 'Theme water']);
  assert.deepEqual(plan.objectives[1].tied_with, ['Theme school']);
  assert.deepEqual(textsOf(plan.not_adopted), ['Theme school']);
  assert.deepEqual([plan.cost.upto, plan.open.filter(({ is }) => is === 'tied')], [2000, []]);
  assertAllProjects(outputs);
  for (const [name, text] of Object.entries(outputs)) {
    assert.match(text, /Tied with Theme school, and adopted by the facilitator’s tie-break/, name);
    assert.doesNotMatch(text, /need to decide/, name);
  }

  const log = String(await day.file('log.jsonl')),
    results = await day.running.results(),
    differences = (/** @type {string} */ text) =>
      compareRounds(replay(text), results).flatMap((one) => one.differences);
  assert.deepEqual([replay(log).refusals, differences(log)], [[], []]);
  const kinds = differences(log.replace('"options":["water"],"round"', '"options":["school"],"round"')).map(
    ({ what }) => what,
  );
  assert.ok(kinds.includes('adopted') && kinds.includes('tie_break'), kinds.join());
});

test('without a tie-break, as in logs of 0.3.0, the projects of the tied priorities are printed in full', async (t) => {
  const day = await tiedDay(t),
    plan = await planOf(day);
  assert.deepEqual(
    [textsOf(plan.objectives), textsOf(plan.not_adopted)],
    [['Theme lab'], ['Theme school', 'Theme water']],
  );
  assertAllProjects(await outputsOf(day));
});
