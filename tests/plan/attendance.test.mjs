// The attendance that the log records when a round closes.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { StrategyDay } from './strategy_day.mjs';

test('a vote records its attendance, and group work, where ballots are not people, records none', async (t) => {
  const day = await StrategyDay.open(t);
  await day.findsPriorities();
  await day.sitsAtTables();
  const lines = (await day.running.log('jsonl')).trim().split('\n');
  const closeOf = (id) =>
    lines.map((line) => JSON.parse(line)).find(({ type, item }) => type === 'close' && item === id);
  assert.equal(closeOf('priorities').voters.all, day.hall.length);
  assert.equal(closeOf('tables').voters, undefined);
});
