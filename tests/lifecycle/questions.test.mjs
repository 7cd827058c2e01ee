// Snapshots of audience questions on real sockets, which the server serves a few at a time.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { atEnd, facilitator, server } from '../browser/room/suite.mjs';
import { agendaOf } from '../support/agenda.mjs';
import { Connection } from '../support/client.mjs';

test('every follower gets the newest snapshot once, and other phones get none', async (t) => {
  const running = await server(t, agendaOf([]));
  await (await facilitator(t, running)).act('questions', { mode: 'open' });
  const phones = await Promise.all(
    Array.from({ length: 102 }, () => Connection.open(running, { role: 'voter', questions: true })),
  );
  atEnd(t, () => phones.forEach((phone) => phone.close()));
  const [closed, hidden, ...followers] = phones;
  closed.send({ type: 'hello', role: 'voter' });
  hidden.send({ type: 'rest' });
  for (const phone of phones) phone.send({ type: 'ping', t: 1 });
  await Promise.all(phones.map((phone) => phone.waitFor('the pong', ({ type }) => type === 'pong')));

  const lists = (count) => (message) => message.type === 'questions' && message.list.length === count;
  for (const count of [1, 2]) {
    followers[0].send({ type: 'ask', id: `question-${count}`, text: 'Why?' });
    await Promise.all(followers.map((phone) => phone.waitFor(`${count} questions`, lists(count))));
  }
  assert.deepEqual(
    phones.map(({ messages }) => messages.filter(lists(1)).length),
    [0, 0, ...followers.map(() => 1)],
  );
});
