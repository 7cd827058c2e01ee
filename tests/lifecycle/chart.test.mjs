// A vote's chart type and the high-contrast theme, which change only how results are presented.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { replay } from '../../web/recount/replay.js';
import { agendaOf, closedRounds, vote } from '../releases/client.mjs';
import { connect, Facilitator } from '../support/client.mjs';
import { Server } from '../support/server.mjs';

/** @param {import('node:test').TestContext} t @param {object[]} items */
async function served(t, items) {
  const server = await Server.start(agendaOf(items));
  t.after(() => server.stop());
  const shown = async () => (await Facilitator.open(server)).welcome.workshop.items[0];
  return { server, desk: await Facilitator.open(server), shown };
}

test('the chart can be changed while the vote is open and after its close, and no result changes', async (t) => {
  const poll = vote('poll');
  const { server, desk, shown } = await served(t, [poll, { id: 'talk', kind: 'slide', title: 'Talk' }]);
  await desk.act('open', { item: 'poll' });
  await (await connect(server)).cast('poll', { choice: poll.options[0].id });
  await desk.act('chart', { item: 'poll', chart: 'donut' });
  await desk.connection.next(({ type, items }) => type === 'change' && items.some(({ chart }) => chart === 'donut'));
  await desk.act('close', { item: 'poll' });
  const closed = closedRounds(await server.read('results'));
  assert.equal(closed[0].ballots, 1);

  await desk.act('chart', { item: 'poll', chart: 'bars' });
  await assert.rejects(desk.act('chart', { item: 'poll', chart: 'pie' }), /chart must be columns, bars or donut/);
  await assert.rejects(desk.act('chart', { item: 'talk', chart: 'bars' }), /not-a-vote/);
  assert.equal((await shown()).chart, 'bars');
  assert.equal(JSON.parse(await server.read('agenda.json')).items[0].chart, 'bars');
  await desk.act('chart', { item: 'poll' });
  assert.equal((await shown()).chart, undefined);

  assert.deepEqual(closedRounds(await server.read('results')), closed);
  const log = await server.read('log.jsonl'),
    { newer, faults, refusals } = replay(log);
  assert.deepEqual([newer, faults, refusals], [0, [], []]);
});

test('a chart can be chosen in the agenda', async (t) => {
  const { shown } = await served(t, [vote('poll', 'plurality', { chart: 'columns' })]);
  assert.equal((await shown()).chart, 'columns');
});

test('the projector can take the high-contrast theme', async (t) => {
  const { desk } = await served(t, [vote('poll')]);
  await desk.act('show', { theme: 'contrast' });
  await desk.connection.next(({ type, stage }) => type === 'change' && stage.theme === 'contrast');
});
