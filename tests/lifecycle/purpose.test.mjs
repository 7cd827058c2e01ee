// What a vote is for: a poll, a motion or a selection.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { replay } from '../../web/recount/replay.js';
import { agendaOf } from '../releases/client.mjs';
import { connect, Facilitator } from '../support/client.mjs';
import { Server } from '../support/server.mjs';

const optionsOf = (...texts) => texts.map((text) => ({ id: text.toLowerCase(), text }));
const choice = (id, more) => ({
  ...{ id, kind: 'vote', title: id, method: 'plurality', options: optionsOf('Keep', 'Raise') },
  ...more,
});
const budget = (money) =>
  choice('budget', { method: 'pb_greedy', params: { budget: 10, costs: { keep: 4, raise: 8 }, money } });

async function served(t, items) {
  const server = await Server.start(agendaOf(items));
  t.after(() => server.stop());
  return { server, desk: await Facilitator.open(server) };
}

/** The decision of a vote that gets these choices. */
async function decisionOf(t, item, choices) {
  const { server, desk } = await served(t, [item]);
  await desk.act('open', { item: item.id });
  for (const one of choices) await (await connect(server)).cast(item.id, { choice: one });
  await desk.act('close', { item: item.id });
  const { is, options = [] } = JSON.parse(await server.read('results')).items[0].rounds[0].result.decision;
  return [is, ...options];
}

test('a motion needs more votes in favour than against, and more than its majority', async (t) => {
  const motion = choice('fee', { in_favour: 'raise' });
  assert.deepEqual(await decisionOf(t, motion, ['raise', 'raise', 'keep']), ['adopted', 'raise']);
  assert.deepEqual(await decisionOf(t, motion, ['raise', 'keep', 'keep']), ['rejected']);
  assert.deepEqual(await decisionOf(t, motion, ['raise', 'keep']), ['rejected']);
  const strict = { ...motion, params: { majority: '3/4' } };
  assert.deepEqual(await decisionOf(t, strict, ['raise', 'raise', 'keep']), ['rejected']);
});

test('a Yes or No vote without in_favour keeps the decision that earlier releases gave it', async (t) => {
  const vote = choice('fee', { options: optionsOf('Yes', 'No') });
  assert.deepEqual(await decisionOf(t, vote, ['yes', 'no', 'no']), ['adopted', 'no']);
  assert.deepEqual(await decisionOf(t, vote, ['yes', 'no']), ['tied']);
});

test('a purpose that does not fit its vote is refused with the cause', async (t) => {
  const { desk } = await served(t, [choice('first')]);
  for (const [what, cause] of [
    [choice('a', { in_favour: 'lower' }), /in_favour.* must be the id of one of the vote's options/],
    [choice('b', { in_favour: 'raise', method: 'approval' }), /needs the method .*plurality.* and two options/],
    [choice('c', { in_favour: 'raise', options: optionsOf('Keep', 'Raise', 'Lower') }), /two options/],
    [choice('d', { in_favour: 'raise', decides: false }), /cannot have .*decides/],
    [choice('e', { priorities: true, decides: false }), /priorities.* is only for a selection/],
    [budget('x'.repeat(33)), /money/],
  ])
    await assert.rejects(desk.act('add', { what }), cause);
});

for (const [field, what] of Object.entries({
  in_favour: choice('fee', { in_favour: 'raise' }),
  priorities: choice('themes', { priorities: true }),
  money: budget('JOD'),
}))
  test(`the recount accepts an added vote with ${field}`, async (t) => {
    const { server, desk } = await served(t, [choice('first')]);
    await desk.act('add', { what });
    const log = await server.read('log.jsonl'),
      { newer, faults, refusals } = replay(log);
    assert.deepEqual([newer, faults, refusals], [0, [], []]);
  });
