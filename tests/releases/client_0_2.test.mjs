// What a client written for release 0.2.0 relies on. This test passes against that release too.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agendaOf, serve, vote } from './client.mjs';

test('a client of 0.2.0 gets small messages in its language, and past items on request', async (t) => {
  const server = await serve(agendaOf([vote('one'), vote('two', 'approval')]));
  t.after(() => server.end());
  const hello = { lang: 'fr', also: [], since: 0 },
    [desk, voter] = [await server.facilitator(), await server.voter(hello)];
  assert.deepEqual(voter.welcome.workshop.ballots, ['choice', 'approval']);

  await desk.act('open', 'one');
  const { entry } = await voter.cast('one', { choice: 'b' });
  assert.equal((await voter.cast('one', { chioce: 'a' })).detail, 'unknown-member');
  await desk.act('close', 'one');
  assert.equal((await voter.next((message) => message.do === 'close')).items[0].options, undefined);
  await desk.act('open', 'two');

  const again = { ...hello, token: voter.welcome.you.token, since: entry },
    { workshop, mine } = (await server.voter(again)).welcome;
  assert.deepEqual(
    workshop.items.map(({ id, title }) => [id, title]),
    [['two', { fr: 'Exemple' }]],
  );
  assert.deepEqual(mine, {});
  const past = (await server.voter({ ...again, also: ['one'] })).welcome;
  assert.deepEqual([past.also[0].id, past.mine.one.entry], ['one', entry]);
  assert.equal((await server.facilitator()).welcome.tallies.length, 2);
  assert.equal(JSON.parse(await server.get('round?item=one&round=1')).result.scores.b, 1);
  assert.match((await server.get('log.csv')).split('\n')[0], /,verdict,/);
});
