// The register has every value that a release wrote with `plan` and `project`, and invents no approval.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';

import { meetings } from '../documents/all_meetings.mjs';
import { Calendar } from '../support/calendar.mjs';
import { scratchFolder } from '../support/program.mjs';
import { startProcess } from '../support/server.mjs';
import { logOf } from '../transfer/workshops.mjs';
import { projectsOf, readRegister, record } from './register.mjs';

/** The value of an older key, such as "strategy:indicator/1/name", in the register's objects. */
function valueIn(register, key) {
  const [subject, path] = key.split(':'),
    [name, id, field, month] = path.split('/'),
    owner = [register.strategy, ...register.objectives, ...projectsOf(register)].find((one) => one.id === subject);
  if (name === 'funding') {
    const { name: source, amount, committed } = owner.sources.find((one) => one.id === id);
    return { source, amount, status: committed ? 'committed' : 'requested' }[field];
  }
  if (name === 'indicator') {
    const row = owner.indicators.find((one) => one.id === id),
      [{ value: target, date: target_date } = {}] = row.targets,
      reading = row.readings.find(({ date }) => date === month)?.value;
    return { ...row, name: row.name[''], unit: row.unit[''], target, target_date, reading }[field];
  }
  if (typeof owner[name] === 'string') return owner[name];
  return register.fields.find((one) => one.field === name && one.key === id).value;
}

/** @param {import('../../web/shared/register_types.d.ts').Project} project @param {object[]} sets of its `project` commands */
function assertEdits(project, sets) {
  const all = (name) => sets.map((set) => set[name]).filter((value) => typeof value === 'string'),
    { status, spent, by, cost, lead, updates } = project;
  for (const [name, value] of Object.entries({ status, spent, by, cost: cost?.upto, lead: lead[''] }))
    if (all(name).length > 0) assert.equal(value, all(name).at(-1), `${project.id}: ${name}`);
  assert.deepEqual(
    updates.flatMap(({ news }) => news?.[''] ?? []),
    all('news'),
  );
}

/** @returns {Promise<number>} how many commands were compared */
async function assertWhole(workshop) {
  const register = await readRegister(workshop),
    entries = (await logOf(workshop))
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line)),
    [plans, edits] = ['plan', 'project'].map((wanted) => entries.filter(({ type }) => type === wanted)),
    subjectOf = ({ item, round, option }) => `project/${item}/${round}/${option}`;
  assert.deepEqual([register.versions, register.revisions, register.detached], [[], [], []]);
  for (const [key, value] of Object.entries(Object.assign({}, ...plans.map(({ set }) => set))))
    assert.equal(valueIn(register, key), value, key);
  for (const subject of new Set(edits.map(subjectOf)))
    assertEdits(
      projectsOf(register).find(({ id }) => id === subject),
      edits.filter((edit) => subjectOf(edit) === subject).map(({ set }) => set),
    );
  return plans.length + edits.length;
}

/** The workshops of a recorded data folder. */
async function open(t, name, TZ = 'UTC0') {
  const { path, remove } = scratchFolder(),
    { archive } = meetings.find((one) => one.name === name);
  execFileSync('tar', ['-xzf', archive, '--no-same-owner', '-C', path]);
  const { ready } = await startProcess(t, ['--data', join(path, 'data')], {
    env: { ...new Calendar(t, '2027-09-01').env, TZ },
  });
  t.after(remove);
  return ready.workshops.map((workshop) => ({ listen: ready.listen, ...workshop }));
}

for (const name of ['release_0.3.0', 'release_0.4.0', 'release_0.5.0', 'release_0.6.0', 'three_years'])
  test(`the plans of ${name}`, async (t) => {
    let compared = 0;
    for (const workshop of await open(t, name)) compared += await assertWhole(workshop);
    assert.ok(compared > 0);
  });

test('a history of 0.6.0 is reported with the values of each date, and can be approved for the day of its signing', async (t) => {
  const [workshop] = await open(t, 'three_years');
  async function figuresOf(query) {
    const {
        totals,
        objectives: [energy],
      } = await readRegister(workshop, query),
      [{ targets, assessment }] = energy.indicators;
    return [
      totals.cost.upto,
      totals.spent,
      totals.funding.committed,
      energy.projects[0].by,
      targets[0].value,
      assessment.percent,
    ];
  }
  assert.deepEqual(await figuresOf('date=2025-06-30'), ['640000', '98000', '60000', '2025-11', '620', '50']);
  assert.deepEqual(await figuresOf('date=2026-06-30'), ['730000', '429000', '360000', '2026-09-30', '750', '112']);

  const date = '2024-06-17',
    { plan_entry: entry } = await readRegister(workshop, `recorded_by=${date}`);
  await record(workshop, { approve: { number: 1, body: 'Sample board', date, entry } });
  assert.deepEqual(await figuresOf('version=1'), ['640000', undefined, '60000', '2025-11', '620', undefined]);
  const { totals, revisions } = await readRegister(workshop);
  assert.deepEqual([totals.cost.upto, totals.approved_cost.upto], ['765000', '640000']);
  assert.deepEqual(revisions.map(({ number, is }) => `${number} ${is}`).sort(), [
    '1 target',
    '1.1 cost',
    '1.1 deadline',
    '1.1 funding',
    '2.1 project-dropped',
    '2.3 project-added',
  ]);
});

test('versions and issued reports have the same dates on a server in another time zone', async (t) => {
  async function objectivesIn(zone) {
    const all = [];
    for (const workshop of await open(t, 'release_0.7.0', zone)) {
      const register = await readRegister(workshop);
      for (const kind of ['version', 'report'])
        for (const { number } of register[`${kind}s`])
          all.push((await readRegister(workshop, `${kind}=${number}`)).objectives);
    }
    assert.equal(all.length, 5);
    return all;
  }
  assert.deepEqual(await objectivesIn('UTC-13'), await objectivesIn('UTC+11'));
});
