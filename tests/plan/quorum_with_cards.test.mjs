// With voting cards, a quorum without `eligible` is a share of the valid cards.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { compareRounds } from '../../web/recount/compare.js';
import { replay } from '../../web/recount/replay.js';
import { agendaOf, poll } from '../support/agenda.mjs';
import { Facilitator } from '../support/client.mjs';
import { admin } from '../support/http.mjs';
import { Server } from '../support/server.mjs';

test('a prepared and an added vote count their quorum by the cards; without cards, `eligible` is needed', async (t) => {
  const motion = (/** @type {string} */ id) => poll(id, { params: { quorum: '1/2' } }),
    running = await Server.start(agendaOf([motion('prepared')], { settings: { admission: 'cards' } }));
  t.after(() => running.stop());
  const desk = await Facilitator.open(running);
  t.after(() => desk.close());
  await desk.act('add', { what: motion('added') });
  await desk.act('cards', { count: 4 });
  for (const item of ['prepared', 'added']) for (const command of ['open', 'close']) await desk.act(command, { item });

  const results = await running.results(),
    log = await running.get(`/api/workshops/${running.code}/log.jsonl`, running.keys.organiser);
  assert.deepEqual(
    results.items.map(({ rounds: [{ voters, result }] }) => [voters, result.turnout.quorum_met]),
    [
      [4, false],
      [4, false],
    ],
  );
  assert.deepEqual(
    compareRounds(replay(log), results).flatMap(({ differences }) => differences),
    [],
  );

  const refused = await admin(running.ready, 'workshops', agendaOf([motion('open')]));
  assert.equal(refused.status, 400);
  assert.match((await refused.json()).error.text, /params\.eligible/);
});
