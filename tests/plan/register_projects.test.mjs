// Projects that were replaced, hidden or chosen by a budget vote, in the plan's register.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { wordText } from '../documents/office_text.mjs';
import { poll } from '../support/agenda.mjs';
import { readJson } from '../support/http.mjs';
import {
  changesOf,
  FIRST_DAY,
  plannedDay,
  projectsOf,
  readRegister,
  record,
  replaceLastProject,
  unanimous,
} from './register.mjs';

const titled = (plan, title) => projectsOf(plan).find(({ what }) => what[''] === title);

test('a replaced project leaves its content behind, and moving it replaces nothing', async (t) => {
  const day = await plannedDay(t),
    { running } = day,
    [from, to] = ['2-3', '1-1'].map((position) => `project/tables/1/${position}`);
  await record(running, {
    changes: [
      ...changesOf({ subject: from }, { included: 'on', description: 'Old description', risks: 'Old risks' }),
      ...changesOf({ subject: from, funding: 'a' }, { amount: '8000', committed: 'on' }),
      ...changesOf({ subject: to }, { description: 'Own description' }),
      ...changesOf({ subject: to, funding: 'a' }, { amount: '500', committed: 'on' }),
    ],
  });
  await replaceLastProject(day, { what: 'Study trip' });
  const before = await readRegister(running);
  assert.deepEqual(
    [before.detached, before.totals.funding.committed, titled(before, 'Study trip').planned],
    [[from], '500', false],
  );

  await record(running, { move: { from, to } });
  const after = await readRegister(running),
    { description, risks, funding } = titled(after, 'Solar roofs');
  assert.deepEqual([description, risks, funding.committed], ['Own description', 'Old risks', '8500']);
  assert.deepEqual(after.detached, [from], 'its description is still there');
});

test('a project from a budget vote is tracked, and a hidden project keeps its cost in the approved version', async (t) => {
  const day = await plannedDay(t),
    { running } = day,
    options = ['meters', 'lamps'].map((id) => ({ id, text: id, objective: 'energy' })),
    params = { budget: 700, costs: { meters: 700, lamps: 300 }, money: 'EUR' };
  await day.add(poll('budget', { method: 'pb_greedy', role: 'funding', options, params }));
  await day.holds('budget', unanimous(['meters']));
  const subject = titled(await readRegister(running), 'meters').id;
  await record(running, { changes: changesOf({ subject, key: FIRST_DAY }, { status: 'done', spent: '750' }) });
  const row = (await readJson(running, 'projects')).workshops[0].projects.find(({ what }) => what === 'meters');
  assert.deepEqual([row.origin, row.status, row.spent, row.overspent], ['budget-vote', 'done', 750, true]);

  await record(running, { approve: { number: 1, body: 'Sample board', date: FIRST_DAY } });
  await day.desk.act('project', { item: 'tables', option: '1-1', set: { hidden: true } });
  const version = await readRegister(running, 'version=1');
  assert.doesNotMatch(JSON.stringify(version), /Solar|Electricians/u);
  assert.deepEqual([titled(version, '[…]').cost.upto, version.totals.cost.upto], ['400000', '520700']);
});

test('a deadline and a target pass together: in a report to their last day, and in the live plan after it', async (t) => {
  const day = await plannedDay(t),
    { running } = day,
    subject = 'project/tables/1/1-2',
    last_day = '2025-03-31';
  async function verdicts(query) {
    const plan = await readRegister(running, query),
      { overdue, indicators } = titled(plan, 'Energy audits');
    return [overdue, plan.totals.overdue, indicators.find(({ id }) => id === 'a').assessment.verdict];
  }
  await day.calendar.turnTo(last_day, day);
  await record(running, {
    changes: [
      ...changesOf({ subject, indicator: 'a' }, { name: 'Sample audits', baseline: '0' }),
      ...changesOf({ subject, indicator: 'a', key: '0' }, { target: '20', target_date: '2025-03' }),
      ...changesOf({ subject, indicator: 'a', key: last_day }, { reading: '9' }),
    ],
  });
  await record(running, { issue: { number: 1, from: FIRST_DAY, to: last_day } });
  assert.deepEqual(await verdicts(''), [false, 0, 'not-due']);
  assert.equal((await readRegister(running, 'date=2025-03-30')).totals.overdue, 0);
  for (const query of [`date=${last_day}`, 'report=1']) assert.deepEqual(await verdicts(query), [true, 1, 'not-met']);
  await day.calendar.turnTo('2025-04-01', day);
  assert.deepEqual(await verdicts(''), [true, 1, 'not-met']);
});

test('the Arabic report calls money that is not yet raised a funding gap', async (t) => {
  const day = await plannedDay(t),
    place = { subject: 'project/tables/1/1-1', funding: 'a' };
  await record(day.running, { changes: changesOf(place, { amount: '20000', committed: 'on' }) });
  const text = wordText(await day.file('progress.docx?lang=ar')).replace(/\p{Cf}/gu, '');
  assert.match(text, /الفجوة التمويلية: 500,000/u);
});

test('funding has the day from which reports count its present amount', async (t) => {
  const day = await plannedDay(t),
    project = async (query) => titled(await readRegister(day.running, query), 'Solar roofs'),
    row = { subject: (await project()).id, funding: 'a' },
    set = (values, more) => record(day.running, { changes: changesOf(row, values), ...more }),
    state = async () => [
      (await project()).sources[0].committed_on,
      (await project('date=2024-12-31')).funding.committed,
    ];
  await day.calendar.turnTo('2025-01-01', day);
  await set({ amount: '12000', committed: 'on' }, { from: '2024-11-10' });
  await set({ amount: '12500' });
  assert.deepEqual(await state(), ['2025-01-01', '12000']);
  await set({ amount: '12000' });
  assert.deepEqual(await state(), ['2024-11-10', '12000']);
  await set({ amount: '12500' }, { from: '2024-11-10' });
  assert.deepEqual(await state(), ['2024-11-10', '12500']);
  await set({ amount: '13000' });
  await record(day.running, { approve: { number: 1, body: 'Sample board', date: '2024-10-01' } });
  assert.deepEqual(await state(), ['2024-10-01', '13000']);
  await record(day.running, { withdraw: { version: 1 }, reason: 'Sample reason' });
  assert.deepEqual(await state(), ['2025-01-01', '12500']);
});

test('a milestone is called late only if it was reported as not reached when it was due', async (t) => {
  const day = await plannedDay(t),
    set = (place, values) =>
      record(day.running, { changes: changesOf({ subject: 'strategy', indicator: 'a', ...place }, values) }),
    note = async () =>
      wordText(await day.file('progress.docx?lang=en'))
        .replace(/\p{Cf}/gu, '')
        .match(/Met after the deadline|Reached by \d+\s\w+/u)?.[0];
  await set({}, { name: 'Sample licence', kind: 'milestone' });
  await set({ key: '0' }, { target_words: 'Granted', target_date: '2023-11' });
  await set({ key: '2023-11-29' }, { reached: 'off' });
  await set({ key: '2023-12-31' }, { reached: 'on' });
  assert.equal((await readRegister(day.running)).totals.targets_met, 1);
  assert.match(await note(), /Reached by 31\sDecember/u);
  await set({ key: '2023-11-30' }, { reached: 'off' });
  assert.equal(await note(), 'Met after the deadline');
  await set({ key: '2023-11-30' }, { reached: 'on' });
  assert.equal(await note(), undefined);
});
