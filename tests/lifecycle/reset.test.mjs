// The clean start after a test, and the state of each workshop in the list.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { replay } from '../../web/records/recount.js';
import { agendaOf, closedRounds, serve, vote } from '../releases/client.mjs';
import { scratchFolder } from '../support/program.mjs';
import { request } from './api.mjs';

/** @param {Awaited<ReturnType<typeof serve>>} server @param {string} path @param {string} key */
const read = async (server, path, key) => (await request({ port: server.ready.listen.split(':')[1] }, path, key)).body;
/** @param {Awaited<ReturnType<typeof serve>>} server */
async function listed(server) {
  const [{ state, participants, held }] = (await read(server, '', server.ready.admin_key)).workshops;
  return [state, participants, held !== undefined];
}
/** @param {Awaited<ReturnType<typeof serve>>} server */
const itemsOf = async (server) => (await server.facilitator()).welcome.workshop.items;

test('a reset clears a test, keeps it in the log, and allows cards', async (t) => {
  const { path } = scratchFolder(),
    data = join(path, 'data');
  const next = { ...vote('next'), options: undefined, carries: 'poll' };
  let server = await serve(agendaOf([vote('poll'), vote('secret', 'plurality', { secrecy: 'secret' }), next]), data);
  t.after(() => server.end());
  assert.deepEqual(await listed(server), ['draft', 0, false]);
  const [desk, tester] = [await server.facilitator(), await server.voter()];
  await desk.act('questions', undefined, { mode: 'open' });
  for (const item of ['poll', 'secret']) {
    await desk.act('open', item);
    await tester.cast(item, { choice: 'a' });
    await assert.rejects(desk.act('reset'), /close it first/);
    await desk.act('close', item);
  }
  await desk.act('lock');
  assert.deepEqual(await listed(server), ['running', 1, true]);
  const cards = { what: { settings: { admission: 'cards' } } };
  await assert.rejects(desk.act('agenda', undefined, cards), /admission-fixed/);
  const before = (await server.get('log.jsonl')).split('\n').filter((line) => /"entry":/.test(line));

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

  await desk.act('agenda', undefined, cards);
  await desk.act('cards', undefined, { count: 2 });
  const { cards: printed } = await read(server, `/${server.workshop.code}/cards`, server.workshop.keys.facilitator);
  await server.voter({ card: printed[0].code });
  await desk.act('reset');
  const holder = await server.voter({ card: printed[0].code });
  await desk.act('open', id);
  assert.equal((await holder.cast(id, { choice: 'b' })).type, 'receipt', 'a tested card works on another phone');
  await desk.act('close', id);

  await server.end();
  server = await serve(undefined, data);
  const [result, ...others] = closedRounds(await server.get('results'));
  assert.deepEqual([result.ballots, result.winners, others], [1, ['b'], []]);
  const log = await server.get('log.jsonl'),
    recount = replay(log);
  assert.deepEqual(log.split('\n').slice(0, before.length), before);
  assert.deepEqual([recount.newer, recount.faults, recount.refusals, recount.participants], [0, [], [], 1]);
  const rows = (await server.get('log.csv')).split('\n').filter((row) => /,ballot,/.test(row));
  assert.deepEqual(
    rows.map((row) => /cleared|counted/.exec(row)?.[0]),
    ['cleared', 'counted'],
  );
  assert.match(await server.get('report.html?lang=en'), /Clean start/);
  writeFileSync(join(path, 'log.jsonl'), log);
  const { stdout } = spawnSync(process.env.SAWT_PROGRAM, ['verify', join(path, 'log.jsonl')], { encoding: 'utf8' });
  assert.match(stdout, /Clean start at entry \d+: earlier participants and 2 ballots were cleared/);
});

test('a workshop of more than ten people cannot be reset, and is listed as held', async (t) => {
  const server = await serve(agendaOf([vote('poll')]));
  t.after(() => server.end());
  const desk = await server.facilitator();
  await desk.act('open', 'poll');
  for (let count = 0; count < 11; count++) await (await server.voter()).cast('poll', { choice: 'a' });
  await desk.act('close', 'poll');
  await assert.rejects(desk.act('reset'), /not-a-test/);
  assert.deepEqual(await listed(server), ['held', 11, true]);
});
