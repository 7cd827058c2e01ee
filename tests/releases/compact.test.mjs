// What protocol 1.2 adds for clients that ask for it, and what it keeps out of the log.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { restoreItems } from '../../web/desk/shell/item_deltas.js';
import { agendaOf, serve, vote } from './client.mjs';

test('a compact voter gets small messages, without depriving an older client', async (t) => {
  const server = await serve(agendaOf([vote('one'), vote('two')]));
  t.after(() => server.end());
  const [desk, voter] = [await server.facilitator(), await server.voter({ compact: true })];
  await desk.act('open', 'one');
  assert.equal((await voter.cast('one', { choice: 'a', note: 'not for the log' })).type, 'receipt');
  assert.equal((await voter.cast('one', { choice: 'b', note: 'x'.repeat(5000) })).detail, 'unknown-member');
  await desk.act('close', 'one');
  assert.equal((await voter.next((message) => message.do === 'close')).items[0].options, undefined);
  assert.doesNotMatch(await server.get('log.jsonl'), /not for the log/);

  const older = await server.voter();
  await desk.act('open', 'two');
  await desk.act('close', 'two');
  assert.equal((await older.next((message) => message.do === 'close')).items[0].options.length, 3);
  assert.equal((await server.voter({ compact: true })).welcome.workshop.items.length, 1);
});

test('a compact console gets the tallies that it needs at once, in a welcome of at most 200 KB', async (t) => {
  const server = await serve(agendaOf(Array.from({ length: 200 }, (_, index) => vote(`vote-${index}`, 'schulze'))));
  t.after(() => server.end());
  const desk = await server.facilitator();
  await desk.act('open', 'vote-150');
  await desk.act('show', 'vote-199');
  const { welcome } = await server.facilitator({ compact: true }),
    has = (id) => welcome.tallies.some(({ item }) => item === id);
  assert.deepEqual([desk.welcome.tallies.length, desk.welcome.partial], [200, undefined]);
  assert.deepEqual([welcome.partial, has('vote-150'), has('vote-199'), has('vote-198')], [true, true, true, false]);
  assert.ok(Buffer.byteLength(JSON.stringify(welcome)) <= 200_000);

  const { items } = (await server.facilitator({ compact: true, item_deltas: true })).welcome.workshop;
  assert.deepEqual([items[1].base, items[1].form], [0, undefined]);
  assert.deepEqual(restoreItems(items), welcome.workshop.items);
});
