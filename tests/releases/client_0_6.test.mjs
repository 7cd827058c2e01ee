// What a client written for release 0.6.0 relies on. This test passes against that release too.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { connect } from '../support/client.mjs';
import { call, create, outcome } from '../support/http.mjs';
import { emptyServer } from '../transfer/workshops.mjs';
import { agendaOf, vote } from './client.mjs';
import { facilitate, join, read } from './features.mjs';
import { recordStrategy } from './features_0_6.mjs';

test('a client of 0.6.0 holds a strategy day and an assembly, and writes the plan', async (t) => {
  const { ready } = await emptyServer(t),
    { day, content } = await recordStrategy(ready),
    { rounds, ...rest } = content.day;
  assert.deepEqual(
    rounds.map(({ id }) => id),
    ['staff', 'words', 'priorities', 'why', 'tables', 'budget', 'last'],
  );
  assert.deepEqual(rest, {
    roles: { board: 'swot', priorities: 'priorities', why: 'reasons', budget: 'funding', last: 'evaluation' },
    prompts: ['question'],
    number: { median: '25/2', q1: 4, q3: 20, total: '257/2' },
    words: { الجودة: 3, ποιοτητα: 2 },
    reasons: [
      ['a', [['Sample reason', 3]], []],
      ['b', [], [['Sample reason', 2]]],
    ],
    project_ids: [2],
    head_count: 9,
    notices: { reworded: ['priorities'], 'cut-off': ['last'] },
    strategy: {
      fields: {
        'strategy:vision': 'Sample vision',
        'strategy:language': 'en',
        'strategy:start': '2027',
        'strategy:chapter/signatures': 'off',
        'objective/priorities/a:indicator/1/name': 'Sample indicator',
        'objective/priorities/a:indicator/1/baseline': '10',
        'objective/priorities/a:indicator/1/target': '20',
        'objective/priorities/a:indicator/1/reading/2027-06': '12.5',
        'project/budget/1/x:risks': 'Sample risk',
        'project/budget/1/x:funding/1/source': 'Sample fund',
        'project/budget/1/x:funding/1/amount': '40.5',
        'project/budget/1/x:funding/1/status': 'committed',
      },
      progress: { 'objective/priorities/a:indicator/1': '1/4' },
      committed: '81/2',
      objectives: [['objective/priorities/a', ['project/budget/1/x']]],
    },
  });
  assert.deepEqual(
    [content.assembly.rounds[0].scores, content.assembly.basis, content.assembly.notices],
    [{ a: 1, b: 3, c: 0 }, 'cards', { 'raised-hands': ['hands'], 'more-than-cards': ['hands'] }],
  );

  const workshop = { listen: ready.listen, ...day },
    stale = await call(workshop, 'strategy', { base: 1, set: { 'strategy:vision': 'Another sample vision' } });
  assert.deepEqual(await outcome(stale), [409, 'overtaken']);
  assert.equal((await read(workshop, 'strategy')).fields['strategy:vision'].value, 'Sample vision');
  assert.match(await (await call(workshop, 'strategy.html')).text(), /Sample vision/);
  for (const name of ['minutes', 'strategy', 'plan', 'progress']) {
    const response = await call(workshop, `${name}.docx`);
    assert.deepEqual([response.status, (await response.text()).slice(0, 2)], [200, 'PK'], name);
  }
});

test('a client of 0.6.0 gets live tallies after it asks for them, and the final result in any case', async (t) => {
  const { ready } = await emptyServer(t),
    workshop = await create(ready, agendaOf([vote('one', 'plurality', { results: 'live', batch: 1 })])),
    desk = await facilitate(workshop),
    [idle, follower] = await Promise.all([0, 1].map(() => connect(workshop, { compact: true, on_demand: true }))),
    counting = (count) => (message) => message.type === 'tally' && message.ballots === count;
  await desk.act('open', 'one');
  follower.send({ type: 'follow', item: 'one' });
  for (const [at, choice] of [...'aab'].entries()) {
    assert.equal((await (await join(workshop)).cast('one', { choice })).type, 'receipt');
    assert.equal((await follower.next(counting(at + 1))).result.scores.a, Math.min(at + 1, 2));
  }
  await desk.act('close', 'one');
  assert.deepEqual((await idle.next(counting(3))).result.scores, { a: 2, b: 1, c: 0 });
  assert.deepEqual([...idle.messages.filter(counting(1)), ...idle.messages.filter(counting(2))], []);
});
