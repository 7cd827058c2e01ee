// A vote's chart type and the high-contrast theme, which change only how results are presented.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { replay } from '../../web/records/recount.js';
import { agendaOf, closedRounds, serve, vote } from '../releases/client.mjs';

/** @param {import('node:test').TestContext} t @param {object[]} items */
async function served(t, items) {
  const server = await serve(agendaOf(items));
  t.after(() => server.end());
  const shown = async () => (await server.facilitator()).welcome.workshop.items[0];
  return { server, desk: await server.facilitator(), shown };
}

test('the chart can be changed while the vote is open and after its close, and no result changes', async (t) => {
  const poll = vote('poll');
  const { server, desk, shown } = await served(t, [poll, { id: 'talk', kind: 'slide', title: 'Talk' }]);
  await desk.act('open', 'poll');
  await (await server.voter()).cast('poll', { choice: poll.options[0].id });
  await desk.act('chart', 'poll', { chart: 'donut' });
  await desk.next(({ type, items }) => type === 'change' && items.some(({ chart }) => chart === 'donut'));
  await desk.act('close', 'poll');
  const closed = closedRounds(await server.get('results'));
  assert.equal(closed[0].ballots, 1);

  await desk.act('chart', 'poll', { chart: 'bars' });
  await assert.rejects(desk.act('chart', 'poll', { chart: 'pie' }), /chart must be columns, bars or donut/);
  await assert.rejects(desk.act('chart', 'talk', { chart: 'bars' }), /not-a-vote/);
  assert.equal((await shown()).chart, 'bars');
  assert.equal(JSON.parse(await server.get('agenda.json')).items[0].chart, 'bars');
  await desk.act('chart', 'poll');
  assert.equal((await shown()).chart, undefined);

  assert.deepEqual(closedRounds(await server.get('results')), closed);
  const log = await server.get('log.jsonl'),
    { newer, faults, refusals } = replay(log);
  assert.match(log, /"type":"format","version":5\}\n[^\n]*"type":"chart"/);
  assert.deepEqual([newer, faults, refusals], [0, [], []]);
});

test('a chart in the agenda needs log version 5', async (t) => {
  const { server, shown } = await served(t, [vote('poll', 'plurality', { chart: 'columns' })]);
  assert.equal((await shown()).chart, 'columns');
  assert.match(await server.get('log.jsonl'), /^[^\n]*"format":5/);
});

test('the high-contrast theme needs log version 5', async (t) => {
  const { server, desk } = await served(t, [vote('poll')]);
  await desk.act('show', undefined, { theme: 'contrast' });
  await desk.next(({ type, stage }) => type === 'change' && stage.theme === 'contrast');
  assert.match(await server.get('log.jsonl'), /"type":"format","version":5\}\n[^\n]*"theme":"contrast"/);
});
