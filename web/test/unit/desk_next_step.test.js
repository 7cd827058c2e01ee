import assert from 'node:assert/strict';
import { test } from 'node:test';

import { isShort } from '../../../tests/support/long_cases.mjs';
import { createModelServer } from './next_step/model_server.js';
import { DETOURS, STATES_PER_WALK, agendaOf, walk } from './next_step/walk.js';

const [FIRST, COUNT] = (process.env.SAWT_WALKS ?? (isShort ? '0+75' : '0+400')).split('+').map(Number);

test(`from ${COUNT * STATES_PER_WALK} states, Next and its choices reach the end with no refusal, loop or empty screen`, async () => {
  const seen = {};
  for (let seed = FIRST; seed < FIRST + COUNT; seed++)
    await walk(createModelServer(agendaOf(seed), `walk-${seed}`), seed, seen);
  assert.deepEqual(
    DETOURS.filter((name) => !(seen[name] >= COUNT / 50)),
    [],
    JSON.stringify(seen),
  );
});
