// What keeps the messages of phones and consoles small during a long day.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { restoreItems } from '../../web/desk/shell/item_deltas.js';
import { agendaOf, serve, vote } from './client.mjs';

test('a voter gets only the current items, in its language, and past ones on request', async (t) => {
  const server = await serve(agendaOf([vote('one'), vote('two', 'approval')]));
  t.after(() => server.end());
  const [desk, voter] = [await server.facilitator(), await server.voter({ lang: 'fr' })];
  assert.deepEqual(voter.welcome.workshop.ballots, ['choice', 'approval']);
  await desk.act('open', 'one');
  const { entry } = await voter.cast('one', { choice: 'a', note: 'not for the log' });
  assert.equal((await voter.cast('one', { choice: 'b', note: 'x'.repeat(5000) })).detail, 'unknown-member');
  await desk.act('close', 'one');
  assert.equal((await voter.next((message) => message.do === 'close')).items[0].options, undefined);
  assert.doesNotMatch(await server.get('log.jsonl'), /not for the log/);
  await desk.act('open', 'two');

  const again = { lang: 'fr', token: voter.welcome.you.token };
  for (const retired of [{}, { compact: false, paced: false, on_demand: false }]) {
    const { workshop, mine } = (await server.voter({ ...again, ...retired })).welcome;
    assert.deepEqual(
      workshop.items.map(({ id, title }) => [id, title]),
      [['two', { fr: 'Exemple' }]],
    );
    assert.deepEqual(mine, {});
  }
  for (const wish of [{ also: ['one'] }, { since: entry - 1 }]) {
    const past = (await server.voter({ ...again, ...wish })).welcome;
    assert.deepEqual([past.also[0].id, past.mine.one.entry], ['one', entry]);
  }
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
