import assert from 'node:assert/strict';
import { test } from 'node:test';

import { ballotCode } from '../../support/codes.mjs';
import { compareBuilds, failuresOf } from './comparison.mjs';
import { checkLog, LostBallots } from './losses.mjs';
import { judgeRatios } from './regression.mjs';

test('a regression is both large and consistent', () => {
  for (const [verdict, ...ratios] of [
    ['passed', 0.85, 1.02, 1.07],
    ['passed', 1, 5, 0.98],
    ['passed', 1.1, 1.1, 1.1],
    ['passed', 0.5, 0.5, 0.5],
    ['inconclusive', 1.3, 0.9, 1.2],
    ['inconclusive', 1.33, 1.33],
    ['regression', 1.3, 1.36, 1.33],
    ['regression', 1.3, 1.5, 0.98, 1.4, 1.25, 1.33, 1.45],
    ['regression', ...Array(8).fill(1.3), 50],
    ['invalid'],
    ...[NaN, 0, -1, Infinity].map((ratio) => ['invalid', 1, 1, ratio]),
  ])
    assert.equal(judgeRatios(ratios, 1.15).verdict, verdict, ratios.join());
});

/** The reference always costs 1. @param {(number | Error)[]} costs of this build, in each round */
async function compare(costs, seconds_max = Infinity) {
  let order = '';
  const run = (build) => {
    order += build;
    const cost = build === 'A' ? costs.shift() : 1;
    if (cost instanceof Error) throw cost;
    return cost;
  };
  const sample = { name: 'vote', run, measures: [{ name: 'time', of: (cost) => cost, limit: 1.15 }] },
    results = await compareBuilds([sample], {
      builds: { own: 'A', reference: 'B' },
      rounds: 3,
      seconds_max,
      report() {},
    });
  return [order, ...failuresOf(results)];
}

test('the builds alternate, and only doubt adds rounds', async () => {
  assert.deepEqual(await compare([1, 1, 1]), ['BAABBA']);
  assert.deepEqual(await compare([1.3, 0.9, 1.2, 1, 1]), ['BAABBAABBA']);
  assert.deepEqual(await compare([1.3, 0.9, 1.2], 0), ['BAABBA']);
  assert.deepEqual(await compare([1.2, 1.4, 1.3, 1.3]), ['BAABBAAB', 'Regression: vote: time: 1.30 x']);
});

test('a slowdown that no single noisy case proves fails on all cases together', () => {
  const measures = [{ of: (cost) => cost, limit: 1.15, is_processor_time: true }],
    costs = [
      [1.41, 1.14, 1.46],
      [1.14, 1.21, 1.16],
      [1.53, 1.1, 1.53],
      [1.2, 1.38, 1.62],
    ],
    against = (cost) => failuresOf(costs.map((own) => ({ measures, own, reference: [cost, cost, cost] })));
  assert.deepEqual(against(1), ['Regression: Processor time in all cases: 1.29 x']);
  assert.deepEqual(against(1.33), []);
});

test('one round with a lost ballot or an error fails the comparison', async () => {
  assert.deepEqual(await compare([1, new LostBallots('one')]), ['BAA', 'Lost ballots: vote, this build: one']);
  assert.deepEqual(await compare([new Error('ended')]), ['BA', 'Invalid measurement: vote, this build: ended']);
});

test('the log must hold each acknowledged ballot once, unchanged and at its entry', () => {
  const receipt = { id: 'a', entry: 2, ballot: { choice: 'x' } },
    line = { type: 'ballot', ...receipt },
    moved = { ...line, entry: 3 };
  checkLog([receipt], [{ type: 'open', entry: 1 }, line]);
  for (const log of [[], [moved], [line, moved], [{ ...line, ballot: { choice: 'y' } }]])
    assert.throws(() => checkLog([receipt], log), LostBallots);
});

test('a sealed ballot must be at its entry, and listed unchanged under its code', () => {
  const receipt = { id: 'a', entry: 2, ballot: { choice: 'x' } },
    sealed = { type: 'sealed', entry: 2 },
    opened = { type: 'opened', entry: 4, code: ballotCode('a'), ballot: receipt.ballot };
  checkLog([receipt], [sealed, opened]);
  for (const log of [
    [sealed],
    [opened],
    [{ ...sealed, entry: 3 }, opened],
    [sealed, { ...sealed, entry: 3 }, opened],
    [sealed, { ...opened, code: ballotCode('b') }],
    [sealed, { ...opened, ballot: { choice: 'y' } }],
  ])
    assert.throws(() => checkLog([receipt], log), LostBallots);
});
