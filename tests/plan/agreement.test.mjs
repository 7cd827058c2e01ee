// The list of priorities that is agreed after a vote: who may change it, and what follows it.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { poll } from '../support/agenda.mjs';
import { Page } from '../support/page.mjs';
import { wordOf } from './documents.mjs';
import { PEOPLE, changesOf, plannedDay, readRegister, record, unanimous, voteAgain } from './register.mjs';

const separate = (...ids) => ids.map((id) => ({ options: [id] }));
const WINNERS = separate('energy', 'exports'),
  WITH_BRAND = separate('energy', 'exports', 'brand'),
  COMBINED = [{ options: ['exports', 'energy'], text: 'Clean exports' }, ...separate('brand')];

async function openDay(t) {
  const day = await plannedDay(t),
    desk = await Page.open(day.running, { role: 'facilitator', key: day.running.keys.facilitator });
  t.after(() => desk.close());
  const request = (list, more) => ({ item: 'priorities', what: { list, ...more } });
  return Object.assign(day, {
    agree: (list, more) => day.desk.act('agree', request(list, more)),
    causeOf: async (list, more) => (await desk.request({ type: 'act', do: 'agree', ...request(list, more) })).cause,
    agreement: async () => (await desk.reload()).items.priorities.agreement,
    objectives: async () => (await readRegister(day.running)).objectives,
    ids: async () => (await day.objectives()).map(({ id }) => id.split('/').pop()),
    text: async (name) => (await wordOf(day, 'en', name)).map(({ text }) => text).join('\n'),
    async propose(id, list) {
      const options = ['yes', 'no'].map((answer) => ({ id: answer, text: answer }));
      await day.add(poll(id, { role: 'motion', in_favour: 'yes', options }), 'priorities');
      await day.agree(list, { motion: id });
    },
  });
}

const answers = (...choices) => choices.map((choice) => ({ choice }));

test('an option that is combined with a winner is no added priority, and is marked as not adopted', async (t) => {
  const day = await openDay(t);
  await day.agree([{ options: ['energy'] }, { options: ['exports', 'brand'], text: 'Selling abroad' }]);
  const text = await day.text('strategy');
  assert.match(text, /Changed after the vote: 2 priorities combined\./);
  assert.match(text, /“Sample exports”, “Sample brand” \(not adopted by the vote\)/);
});

test('a combined objective keeps the projects and indicators of its parts, and the vote stays as it was', async (t) => {
  const day = await openDay(t),
    before = await day.objectives(),
    voteAsLogged = async () => [(await day.running.results()).items[0].rounds, String(await day.file('votes.csv'))],
    vote = await voteAsLogged();
  await record(day.running, {
    changes: before.flatMap(({ id }) => changesOf({ subject: id, indicator: 'first' }, { name: `Measure of ${id}` })),
  });
  const with_indicators = await day.objectives();
  await day.agree(COMBINED, { reason: 'They overlap', decided_by: 'The room' });

  const { objectives, agreements } = await readRegister(day.running),
    [combined, added] = objectives;
  assert.deepEqual([objectives.length, combined.id, combined.people, added.added], [2, before[0].id, 0, true]);
  assert.deepEqual(
    combined.projects.map(({ id }) => id).sort(),
    before.flatMap(({ projects }) => projects.map(({ id }) => id)).sort(),
  );
  assert.equal(combined.indicators.length, 2);
  assert.deepEqual([agreements[0].reason, agreements[0].decided_by], ['They overlap', 'The room']);
  assert.deepEqual(await voteAsLogged(), vote);
  for (const name of ['strategy', 'minutes']) {
    const text = await day.text(name);
    assert.match(text, /1 priority added, 2 priorities combined\. Recorded by the facilitator on 4 March 2024\./, name);
    assert.match(text, /On the ballot: “Sample energy”, “Sample exports”/, name);
    assert.doesNotMatch(text, /not adopted in the end/i, name);
  }

  await day.agree(WINNERS);
  assert.deepEqual(await day.objectives(), with_indicators);
  assert.doesNotMatch(await day.text(), /after the vote|Recorded by/);
});

test('a list cannot drop a winner, adopt an annulled option or come before the result', async (t) => {
  const day = await openDay(t);
  assert.equal(await day.causeOf(separate('energy', 'brand')), 'list-winner');
  assert.equal(await day.causeOf([...WINNERS, ...separate('energy')]), 'list-option');
  await day.desk.act('void', { item: 'priorities', option: 'brand', text: 'Withdrawn' });
  assert.equal(await day.causeOf(WITH_BRAND), 'list-option');
  await day.desk.act('hide', { item: 'priorities' });
  assert.equal(await day.causeOf(WINNERS), 'list-no-result');
});

test('a list that was put to a vote holds only if that passes, and only another vote changes it', async (t) => {
  const day = await openDay(t);
  await day.propose('first', WITH_BRAND);
  assert.equal(await day.causeOf(WITH_BRAND), 'list-vote-pending');
  await day.holds('first', answers('yes', 'no', 'no'));
  assert.deepEqual(await day.ids(), ['energy', 'exports']);
  assert.equal(await day.causeOf(WITH_BRAND), 'list-needs-vote');

  await day.propose('second', WITH_BRAND);
  await day.holds('second', answers('yes', 'yes', 'no'));
  assert.deepEqual(await day.ids(), ['energy', 'exports', 'brand']);
  assert.match(await day.text(), /1 priority added\. Agreed by a vote, 2 to 1, on 4 March 2024\./);
  assert.equal(await day.causeOf(WINNERS), 'list-needs-vote');

  await day.propose('third', WINNERS);
  await day.holds('third', answers(...Array(PEOPLE).fill('no')));
  assert.deepEqual(await day.ids(), ['energy', 'exports', 'brand']);
});

test('reopening or repeating the vote suspends its list, and the console and the strategy say so', async (t) => {
  const day = await openDay(t);
  await day.agree(WITH_BRAND);
  await day.desk.act('open', { item: 'priorities' });
  assert.deepEqual(await day.agreement(), { suspended: WITH_BRAND });
  await day.holds('priorities', unanimous(['energy', 'exports']));
  assert.deepEqual((await day.agreement()).list, WITH_BRAND);

  await voteAgain(day, 'priorities', 2, ['energy', 'exports']);
  assert.deepEqual(await day.agreement(), { suspended: WITH_BRAND });
  assert.deepEqual(await day.ids(), ['energy', 'exports']);
  assert.match(await day.text(), /agreed after “priorities” is suspended/);
});

test('an approved version keeps its objectives when two are combined later', async (t) => {
  const day = await openDay(t);
  await record(day.running, { approve: { number: 1, body: 'The board', date: '2024-03-04' } });
  const approved = async () => (await readRegister(day.running, 'version=1')).objectives,
    before = await approved();
  await day.agree(COMBINED);
  assert.deepEqual(await approved(), before);
  assert.deepEqual(await day.ids(), ['energy', 'exports', 'brand']);
});

test('a selected project brings its priority into the plan, which says so', async (t) => {
  const day = await openDay(t);
  await voteAgain(day, 'priorities', 2, ['energy', 'brand']);
  assert.deepEqual(
    (await day.objectives()).filter(({ by_project }) => by_project).map(({ text }) => text['']),
    ['Sample exports'],
  );
  assert.match(await day.text(), /in the plan because one of its projects was selected/);
});
