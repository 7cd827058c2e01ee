// The room must not be able to work out one person's number from the results.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { verify } from '../../web/recount/verify.js';
import { named } from '../browser/room/taken_home.mjs';
import { readCsv } from '../browser/room/recount.mjs';
import { wordText } from '../documents/office_text.mjs';
import { setPlan } from '../plan/plan_fields.mjs';
import { changesOf, record } from '../plan/register.mjs';
import { agendaOf, poll } from '../support/agenda.mjs';
import { connect, Facilitator } from '../support/client.mjs';
import { call } from '../support/http.mjs';
import { Server } from '../support/server.mjs';
import { holdVote } from '../workspaces/programme.mjs';

const ANSWERS = [14, 4000, 9, 3, 22, 31, 12, 18, 40, 7, 25, 11, 16, 28, 8, 35, 13];

test('an open number question tells nobody more than its turnout', async (t) => {
  const question = { id: 'staff', kind: 'vote', title: 'Sample', method: 'number', results: 'live' },
    server = await Server.start(agendaOf([{ ...question, options: [{ id: 'unit', text: 'employees' }] }]));
  t.after(() => server.stop());
  const desk = await Facilitator.open(server),
    voters = await Promise.all(ANSWERS.map(() => connect(server))),
    projector = await Facilitator.open(server, 'stage');
  const { entry } = await desk.act('open', { item: 'staff' });
  for (const [at, number] of ANSWERS.entries()) await voters[at].cast('staff', { number });
  for (const { connection } of [desk, projector])
    await connection.waitFor('the turnout', ({ type, ballots }) => type === 'tally' && ballots === ANSWERS.length);
  for (const { messages } of [desk.connection, projector.connection, voters[0]])
    assert.deepEqual(
      messages.filter((one) => one.type === 'tally' && one.entry >= entry && one.result),
      [],
    );
  for (const key of [undefined, server.keys.organiser]) {
    const [round] = JSON.parse(await server.get(`/api/workshops/${server.code}/results`, key)).items[0].rounds;
    assert.deepEqual([round.status, round.result], ['open', undefined]);
  }
});

/** A question that is closed and, unless `reveals` is false, revealed. */
async function asked(t, answers, { reveals = true, ...more } = {}) {
  const question = { id: 'staff', kind: 'vote', title: 'Sample', method: 'number', params: { min: -1000 }, ...more },
    server = await Server.start(agendaOf([{ ...question, options: [{ id: 'unit', text: 'employees' }] }]));
  t.after(() => server.stop());
  const desk = await Facilitator.open(server),
    voters = await Promise.all(answers.map(() => connect(server))),
    act = (command, fields) => desk.act(command, { item: 'staff', ...fields }),
    publicRound = async () => JSON.parse(await server.get(`/api/workshops/${server.code}/results`)).items[0].rounds[0];
  await act('open');
  await Promise.all(answers.map((number, at) => voters[at].cast('staff', { number })));
  await act('close');
  if (reveals) await act('reveal');
  /** The organisers' total and the public's, once the independent recount agrees. */
  async function totals() {
    const results = await server.read('results'),
      { status, verdicts } = await verify({ results: new Blob([results]), log: new Blob([await server.log('jsonl')]) });
    assert.equal(status, 'right', JSON.stringify(verdicts));
    return [JSON.parse(results).items[0].rounds[0], await publicRound()].map(({ result }) => result?.stats.unit.total);
  }
  return { server, desk, voters, act, publicRound, totals };
}

const SMALL = [2, 3, 3, 4, 5, 5, 6, 7, 8, 9, 11]; // 63 in all

for (const [name, answers, expected] of [
  ['two answers of exactly 85%', [5, 5, 5, 42, 43], [100, 100]],
  ['two equal answers of more than 85%', [4, 5, 5, 43, 43], [100, undefined]],
  ['a loss that cancels a gain', [-400, 1, 2, 3, 400], [6, undefined]],
  ['one answer beyond an exact histogram', [...Array(7).fill([1, 2, 3]).flat(), 30], [72, undefined]],
  ['three answers beyond it', [...Array(7).fill([1, 2, 3]).flat(), 10, 20, 30], [102, 102]],
  ['only zeros', [0, 0, 0, 0, 0], [0, 0]],
])
  test(`the total of ${name} is ${expected[1] === undefined ? 'withheld' : 'public'}`, async (t) =>
    assert.deepEqual(await (await asked(t, answers)).totals(), expected));

test('only the organisers get a sensitive total, also as a baseline', async (t) => {
  const { server, desk, voters, publicRound } = await asked(t, [...SMALL, 487_000]),
    projector = await Facilitator.open(server, 'stage'),
    row = 'strategy:indicator/a',
    sums = /\b(?:487,?063|40,?588)\b/;
  const set = { 'strategy:published': 'on', [`${row}/name`]: 'Jobs', [`${row}/baseline`]: '487063' };
  let { entry: base } = await setPlan(desk, set);
  await desk.act('show', { view: 'plan' });
  await desk.act('show', { item: 'staff', view: 'item', face: 'explained' });
  const tallies = [projector.connection, voters[0]].map((line) =>
    line.waitFor('a result', ({ result }) => result?.stats),
  );
  for (const view of await Promise.all([...tallies, publicRound()])) {
    assert.deepEqual(Object.keys(view.result.stats.unit), ['median', 'q1', 'q3']);
    assert.doesNotMatch(JSON.stringify(view), sums);
  }
  const report = await server.read('report.html?lang=en'),
    plan = await server.get(`/plan/${server.code}?lang=en`);
  assert.match(report, /The total and mean are withheld/);
  assert.match(plan, /Withheld to protect/);
  assert.equal(sums.exec(report + plan)?.[0], undefined);
  assert.match(await server.read('results'), /"total":487063.*number_sums_private/s);
  assert.match(await server.read('strategy.html?lang=en'), /487,063.{0,30}do not publish/);

  for (const [baseline, is_withheld] of Object.entries({ 500000: true, 490: true, 520: false, 300000: false })) {
    ({ entry: base } = await setPlan(desk, { [`${row}/baseline`]: baseline }, base));
    const page = await server.get(`/plan/${server.code}?lang=en`);
    assert.equal(/Withheld to protect/.test(page), is_withheld, baseline);
  }
});

test('a sensitive baseline is in no chart, and only the organisers see that it was revised', async (t) => {
  const { server, desk } = await asked(t, [...SMALL, 487_000]),
    jobs = { subject: 'strategy', indicator: 'a' },
    set = (place, values) => record(server, { changes: changesOf(place, values) }),
    approve = (number) => record(server, { approve: { number, body: 'Sample board', date: '2025-01-01' } });
  await desk.act('add', {
    what: poll('aims', { role: 'priorities', options: ['a', 'b'].map((id) => ({ id, text: id })) }),
  });
  await holdVote(server, desk, 'aims', [{ choice: 'a' }]);
  await desk.act('show', { view: 'plan' });
  await set({ subject: 'strategy' }, { published: 'on' });
  await set(jobs, { name: 'Jobs', baseline: '487063', baseline_date: '2024' });
  for (const key of ['2025-03', '2025-09']) await set({ ...jobs, key }, { reading: '70' });
  await approve(1);
  const charts = (await server.read('report.html?lang=en')).match(/<figure data-trend.*<\/figure>/s)[0],
    report = wordText(Buffer.from(await (await call(server, 'progress.docx?lang=en')).arrayBuffer()));
  assert.doesNotMatch(charts, /\d{3},\d{3}(?! )|487/);
  assert.match(report, /\[chart: Reading 2025-03-31 = 70 · Reading 2025-09-30 = 70\]/);
  await set(jobs, { baseline: '60' });
  for (const next of [2, 3]) {
    const page = await server.get(`/plan/${server.code}?lang=en`),
      own = await server.read('strategy.html?lang=en');
    assert.match(page, /data-trend/);
    assert.doesNotMatch(page, /\d\d\d,\d\d\d</);
    assert.doesNotMatch(page, /487,?063/);
    assert.match(own, /487,063/);
    assert.doesNotMatch(own, /487,063(?!.{0,30}do not publish)/);
    await approve(next);
  }
});

for (const secrecy of ['pseudonymous', 'secret'])
  test(`a typing error is excluded from a ${secrecy} question, and counted again`, async (t) => {
    const { server, act, publicRound, totals } = await asked(t, [...SMALL, 599_123, undefined], { secrecy }),
      before = await publicRound();
    await act('limit', { max: '500' });
    assert.deepEqual(await totals(), [63, 63]);
    const { check, notices, limits } = await publicRound();
    assert.deepEqual([check, limits], [before.check, undefined]);
    assert.deepEqual(notices, [{ kind: 'typing-errors', message: { say: 'notice_typing_errors', n: 1 } }]);
    assert.match(await server.log('jsonl'), /"type":"limit"/);
    assert.match(await server.log('csv'), /,invalid,.*= 599123/);
    const rows = named(readCsv(await server.read('votes.csv?lang=en'))).filter(({ type }) => type === 'ballot');
    assert.deepEqual(
      rows.map(({ value }) => Number(value)).sort((a, b) => a - b),
      SMALL,
    );
    await act('limit');
    assert.deepEqual(await totals(), [599_186, undefined]);
    assert.deepEqual(await publicRound(), before);
  });

test('the public never gets two totals that differ by an excluded or corrected answer', async (t) => {
  const { act, voters, totals } = await asked(t, [599_123, 0, ...SMALL]);
  for (const [max, expected] of [
    ['500', [63, 63]],
    ['10', [52, undefined]],
    ['20', [63, 63]],
  ]) {
    await act('limit', { max });
    assert.deepEqual(await totals(), expected);
  }
  await act('open');
  await voters[0].cast('staff', { number: 5 });
  await act('close');
  assert.deepEqual(await totals(), [68, undefined]);
});

test('limits must exclude a few answers, and must not expose the highest one that remains', async (t) => {
  const { act } = await asked(t, [1, 2, 3, 4, 5, 6, 70, 9000], { reveals: false });
  for (const max of ['many', '2.5', '-1000', '1000000001'])
    await assert.rejects(act('limit', { max }), /valid answers/);
  await assert.rejects(act('limit', { max: '9000' }), /no answer is outside/);
  await assert.rejects(act('limit', { min: '2', max: '6' }), /must remain/);
  await assert.rejects(act('limit'), /no answer is excluded/);
  await act('limit', { max: '100' });
  await act('limit');
  await act('reveal');
  await assert.rejects(act('limit', { max: '100' }), /would reveal/);
  await act('open');
  await assert.rejects(act('limit', { max: '100' }), /close the question/);
});
