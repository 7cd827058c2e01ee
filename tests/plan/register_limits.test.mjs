// Each limit and refusal of docs/plan-register.md, with the last value that is accepted.

import assert from 'node:assert/strict';

import { call } from '../support/http.mjs';
import { test } from '../support/long_cases.mjs';
import { changesOf, FIRST_DAY, lastEntry, plannedDay, projectsOf, readRegister, record } from './register.mjs';

const FUTURE = '2024-03-07';
const strategy = { subject: 'strategy' },
  project = { subject: 'project/tables/1/1-1' },
  indicator = { ...project, indicator: 'a' },
  funding = { ...project, funding: 'a' },
  target = { ...indicator, key: '0' },
  reading = { ...indicator, key: FIRST_DAY },
  update = { ...project, key: FIRST_DAY };

const letters = (count) => 'ع'.repeat(count);
const paragraphs = (count) => `${letters(999)}\n`.repeat(7) + letters(count - 7000);
const times = (count, make) => Array.from({ length: count }, (_, at) => make(at));
const setting = (place, values) => ({ changes: changesOf(place, values) });
const approval = (number, more) => ({ approve: { number, body: 'Sample board', date: FIRST_DAY, ...more } });
const report = (number, more) => ({ issue: { number, from: FIRST_DAY, to: FIRST_DAY, ...more } });

function explanationOf(field) {
  if (['status', 'kind', 'bound', 'committed'].includes(field)) return /^bad-act/;
  return ['by', 'start', 'end', 'target_date'].includes(field) ? /valid date/ : /12 digits/;
}

async function workshop(t) {
  const { running } = await plannedDay(t);
  /** @param {RegExp} explanation of its reason and message */
  async function refuses(set, explanation, base) {
    const response = await call(running, 'register', { base: base ?? (await lastEntry(running)), set }),
      { error } = await response.json(),
      what = `${JSON.stringify(set).slice(0, 200)}: ${JSON.stringify(error)}`;
    assert.ok([400, 409].includes(response.status), what);
    assert.match(`${error.reason}: ${error.cause_text} ${error.text}`, explanation, what);
  }
  async function acceptsAll(changes) {
    for (let at = 0; at < changes.length; at += 500) await record(running, { changes: changes.slice(at, at + 500) });
  }
  return { running, refuses, acceptsAll, accepts: (set) => record(running, set) };
}

test('the length of every text', async (t) => {
  const { accepts, refuses } = await workshop(t);
  for (const [limit, place, fields, textOf = letters] of [
    [200, strategy, 'language'],
    [200, indicator, 'unit'],
    [400, funding, 'name'],
    [240, update, 'news'],
    [240, { ...project, key: `${FIRST_DAY}/ar` }, 'news_translation'],
    [400, strategy, 'vision'],
    [400, project, 'what lead with step sign'],
    [400, indicator, 'name source baseline_words'],
    [400, target, 'target_words'],
    [400, reading, 'note'],
    [1300, strategy, 'background'],
    [8000, strategy, 'background governance description risks', paragraphs],
    [8000, { ...strategy, key: FIRST_DAY }, 'narrative', paragraphs],
  ])
    for (const field of fields.split(' ')) {
      await accepts(setting(place, { [field]: textOf(limit) }));
      await refuses(setting(place, { [field]: textOf(limit + 1) }), /longer than/);
    }
  await refuses({ ...setting(project, { cost: '5' }), reason: letters(401) }, /longer than/);
  await accepts({ ...setting(project, { cost: '5' }), reason: letters(400) });
  await refuses(approval(1, { body: letters(201) }), /longer than/);
  await accepts(approval(1, { body: letters(200) }));
});

test('the form of numbers, dates and choices; the documents hold the largest numbers', async (t) => {
  const { running, accepts, refuses } = await workshop(t),
    numbers = ['-999999999999.9999', '1000000000000', '0.00001', '1e3', 'many'];
  await accepts(setting(indicator, { name: 'Sample' }));
  for (const [place, field, accepted, ...refused] of [
    [indicator, 'baseline', ...numbers],
    [target, 'target', '999999999999.9999', ...numbers.slice(1)],
    [reading, 'reading', '0.0001', ...numbers.slice(1)],
    [reading, 'women', '0.0001', ...numbers.slice(1)],
    [funding, 'amount', '999999999999.99', '1000000000000', '0.001', '-1'],
    [project, 'cost', '999999999999', '1000000000000', '1.5', '-1'],
    [update, 'spent', '999999999999', '1000000000000', '1.5', '-1'],
    [project, 'by', '2028-02-29', '2027-02-29', '2027'],
    [project, 'start', '2025-12', '2025-13', '2025'],
    [strategy, 'end', '2027', '2027-01-01'],
    [target, 'target_date', '2027-12-31', '2027-12-32', 'soon'],
    [update, 'status', 'done', 'finished'],
    [indicator, 'kind', 'total', 'sum'],
    [indicator, 'bound', 'less-than', '<'],
    [funding, 'committed', 'on', 'yes'],
  ]) {
    await accepts(setting(place, { [field]: accepted }));
    for (const value of refused) await refuses(setting(place, { [field]: value }), explanationOf(field));
  }
  for (const place of [project, indicator, { ...indicator, key: '2023' }])
    await refuses(setting(place, { reading: '1' }), /^bad-/);
  await refuses(setting(strategy, { colour: 'red' }), /^bad-/);
  await refuses({ ...approval(1), ...report(1) }, /^bad-/);
  assert.equal((await readRegister(running)).totals.cost.upto, '1000000119999');
  assert.match(await running.read('strategy.html?lang=en'), /999,999,999,999\.9999/);
  await running.read('progress.docx');
});

test('future dates, conflicts, and the order of versions and reports', async (t) => {
  const { running, accepts, refuses } = await workshop(t);
  for (const set of [
    { ...setting(project, { cost: '5' }), from: FUTURE },
    setting({ ...reading, key: FUTURE }, { reading: '1' }),
    setting({ ...reading, key: '2024-04' }, { reading: '1' }),
    setting({ ...update, key: FUTURE }, { status: 'done' }),
    approval(1, { date: FUTURE }),
    report(1, { to: FUTURE }),
  ])
    await refuses(set, /future/);

  const entry = await accepts(setting(project, { cost: '7' }));
  await refuses(setting(project, { by: '2030-01', cost: '8' }), /^overtaken/, entry - 1);
  await refuses(setting(project, { by: '2030-01', cost: 'many' }), /12 digits/);
  assert.equal(projectsOf(await readRegister(running))[0].by, '2025-11', 'all or none');

  await refuses(approval(1, { entry: 3 }), /no copy/);
  for (const make of [approval, report]) {
    await refuses(make(2), /^overtaken/);
    await accepts(make(1));
    await refuses(make(1), /^overtaken/);
    await accepts(make(2));
  }
  await refuses(approval(3, { date: '2024-03-03' }), /older than/);
  await refuses(approval(3, { entry: entry - 1 }), /older than/);
  await refuses(report(3, { to: '2024-03-03' }), /end before/);
  const reason = 'Sample mistake';
  await refuses({ withdraw: { version: 2 } }, /reason/);
  for (const withdraw of [{ version: 1 }, { version: 3 }, { report: 3 }])
    await refuses({ withdraw, reason }, /withdraw only/);
  for (const withdraw of [{ version: 2 }, { report: 1 }]) {
    await accepts({ withdraw, reason });
    await refuses({ withdraw, reason }, /withdraw only/);
  }
  await refuses(approval(2), /^overtaken/);
  for (const [status, routes] of [
    [200, 'register?version=2 strategy.docx?version=2 progress.docx?report=1'],
    [
      404,
      'register?version=3 register?report=3 register?entry=3 register?recorded_by=2020-01-01 strategy.docx?version=3 progress.docx?report=3',
    ],
    [400, 'register?date=2024-02-30'],
  ])
    for (const route of routes.split(' ')) assert.equal((await call(running, route)).status, status, route);
});

test('the numbers of rows, keys and projects', { long: true }, async (t) => {
  const { acceptsAll, refuses } = await workshop(t),
    dayOf = (at) => new Date(Date.UTC(2020, 0, 1 + at)).toISOString().slice(0, 10),
    objective = 'objective/priorities/energy';
  /** @param {number} limit @param {(at: number) => object[]} changesAt */
  async function assertLimit(limit, changesAt) {
    await acceptsAll(times(limit, changesAt).flat());
    await refuses({ changes: changesAt(limit) }, new RegExp(`\\b${limit.toLocaleString('en')}\\b`));
  }
  for (const row of ['indicator', 'funding']) {
    const rowsOf = (position, values) => (at) =>
      changesOf({ subject: `project/tables/1/${position}`, [row]: `r${at}` }, values);
    await assertLimit(10, rowsOf('1-2', { name: 'Sample' }));
    await assertLimit(100, rowsOf('2-1', { name: 'Sample', removed: 'on' }));
  }
  await assertLimit(40, (at) => changesOf({ ...indicator, key: String(at) }, { target: '1' }));
  await assertLimit(1000, (at) => changesOf({ ...indicator, key: dayOf(at) }, { reading: '1' }));
  await refuses(
    { changes: times(501, (at) => changesOf({ ...indicator, key: dayOf(at) }, { reading: '2' })).flat() },
    /500/,
  );
  await assertLimit(100, (at) => changesOf({ subject: `added-${at}` }, { included: 'on', objective }));
});

test('the numbers of versions and reports', { long: true }, async (t) => {
  const { accepts, refuses } = await workshop(t);
  for (const [limit, make] of [
    [50, approval],
    [200, report],
  ]) {
    for (let number = 1; number <= limit; number++) await accepts(make(number));
    await refuses(make(limit + 1), new RegExp(`\\b${limit}\\b`));
  }
});

test('100,000 changes', { long: true }, async (t) => {
  const { acceptsAll, refuses } = await workshop(t);
  await acceptsAll(times(100_000, (at) => ({ ...strategy, field: 'slide', key: `s${at % 500}`, value: 'off' })));
  await refuses(setting(strategy, { vision: 'One more' }), /100,000/);
});
