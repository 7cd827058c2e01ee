// The clean start after a test, and the state of each workshop in the list.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { replay } from '../../web/recount/replay.js';
import { agendaOf, closedRounds, vote } from '../releases/client.mjs';
import { connect, Facilitator } from '../support/client.mjs';
import { readJson } from '../support/http.mjs';
import { Server } from '../support/server.mjs';

/** @param {Server} server */
async function listed(server) {
  const [{ state, participants, held }] = await server.workshops();
  return [state, participants, held !== undefined];
}
/** @param {Server} server */
const itemsOf = async (server) => (await Facilitator.open(server)).welcome.workshop.items;

test('a reset clears a test, keeps it in the log, and allows cards', async (t) => {
  const next = { ...vote('next'), options: undefined, carries: 'poll' };
  const server = await Server.start(agendaOf([vote('poll'), vote('secret', 'plurality', { secrecy: 'secret' }), next]));
  t.after(() => server.stop());
  assert.deepEqual(await listed(server), ['draft', 0, false]);
  const [desk, tester] = [await Facilitator.open(server), await connect(server)];
  await desk.act('questions', { mode: 'open' });
  for (const item of ['poll', 'secret']) {
    await desk.act('open', { item });
    await tester.cast(item, { choice: 'a' });
    await assert.rejects(desk.act('reset'), /close it first/);
    await desk.act('close', { item });
  }
  await desk.act('lock');
  assert.deepEqual(await listed(server), ['running', 1, true]);
  const cards = { what: { settings: { admission: 'cards' } } };
  await assert.rejects(desk.act('agenda', cards), /admission-fixed/);
  const before = (await server.read('log.jsonl')).split('\n').filter((line) => /"entry":/.test(line));

  await desk.act('reset');
  assert.equal((await tester.next(({ type }) => type === 'bye')).reason, 'workshop-reset');
  assert.deepEqual(await listed(server), ['draft', 0, false]);
  const items = await itemsOf(server),
    [{ id }] = items;
  assert.deepEqual(
    items.map((item) => [['poll', 'secret', 'next'].includes(item.id), item.status, item.carries]),
    [
      [false, 'waiting', undefined],
      [false, 'waiting', undefined],
      [true, 'waiting', id],
    ],
  );

  await desk.act('agenda', cards);
  await desk.act('cards', { count: 2 });
  const { cards: printed } = await readJson(server, 'cards');
  await connect(server, { card: printed[0].code });
  await desk.act('reset');
  const holder = await connect(server, { card: printed[0].code });
  await desk.act('open', { item: id });
  assert.equal((await holder.cast(id, { choice: 'b' })).type, 'receipt', 'a tested card works on another phone');
  await desk.act('close', { item: id });

  await server.kill();
  await server.restart();
  const [result, ...others] = closedRounds(await server.read('results'));
  assert.deepEqual([result.ballots, result.winners, others], [1, ['b'], []]);
  const log = await server.read('log.jsonl'),
    recount = replay(log);
  assert.deepEqual(log.split('\n').slice(0, before.length), before);
  assert.deepEqual([recount.newer, recount.faults, recount.refusals, recount.participants], [0, [], [], 1]);
  const rows = (await server.read('log.csv')).split('\n').filter((row) => /,ballot,/.test(row));
  assert.deepEqual(
    rows.map((row) => /cleared|counted/.exec(row)?.[0]),
    ['cleared', 'counted'],
  );
  assert.match(await server.read('report.html?lang=en'), /Clean start/);
  writeFileSync(join(server.folder, 'log.jsonl'), log);
  const { stdout } = spawnSync(process.env.SAWT_PROGRAM, ['verify', join(server.folder, 'log.jsonl')], {
    encoding: 'utf8',
  });
  assert.match(stdout, /Clean start at entry \d+: earlier participants and 2 ballots were cleared/);
});

test('a workshop of more than ten people cannot be reset, and is listed as held', async (t) => {
  const server = await Server.start(agendaOf([vote('poll')]));
  t.after(() => server.stop());
  const desk = await Facilitator.open(server);
  await desk.act('open', { item: 'poll' });
  for (let count = 0; count < 11; count++) await (await connect(server)).cast('poll', { choice: 'a' });
  await desk.act('close', { item: 'poll' });
  await assert.rejects(desk.act('reset'), /not-a-test/);
  assert.deepEqual(await listed(server), ['held', 11, true]);
});
