// What a client written for release 0.1.0 relies on. This test passes against that release too.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agendaOf, serve, text, vote } from './client.mjs';

test('a client of 0.1.0 gets whole items, all languages and regular `room` messages', async (t) => {
  const server = await serve(agendaOf([vote('one'), vote('words', 'words', { params: { max_words: 30 } })]));
  t.after(() => server.end());
  const [desk, voter] = [await server.facilitator(), await server.voter({ lang: 'en' })];
  assert.deepEqual(desk.welcome.workshop.methods, ['plurality', 'words']);

  await desk.act('open', 'one');
  assert.equal((await voter.cast('one', { choice: 'b', note: 'an unknown member' })).type, 'receipt');
  await desk.act('close', 'one');
  assert.equal((await voter.next((message) => message.do === 'close')).items[0].options.length, 3);
  await desk.act('reveal', 'one');
  await desk.act('open', 'words');
  const words = Array.from({ length: 31 }, (_, index) => `word${index}`);
  assert.equal((await voter.cast('words', { words: words.slice(1) })).type, 'receipt');
  assert.equal((await voter.cast('words', { words })).reason, 'invalid-ballot');
  await desk.act('close', 'words');

  const back = await server.voter({ lang: 'en', token: voter.welcome.you.token }),
    { workshop, mine, tallies } = back.welcome;
  assert.deepEqual(workshop.methods, ['plurality', 'words']);
  assert.deepEqual(
    workshop.items.map(({ title }) => title),
    [text, text],
  );
  assert.equal(mine.one.ballot.choice, 'b');
  assert.deepEqual(tallies.find(({ item }) => item === 'one').result.winners, ['b']);
  // Nothing changes any more, so only a heartbeat can bring the third.
  for (let count = 0; count < 3; count++) await back.next(({ type }) => type === 'room');
});
