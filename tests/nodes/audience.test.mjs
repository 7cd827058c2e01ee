// Voting cards, assistants and audience questions on two real nodes that share PostgreSQL.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { assistantLink } from '../support/assistant.mjs';
import { connect } from '../support/client.mjs';
import { call, request } from '../support/http.mjs';
import { until } from '../support/until.mjs';
import { Databases } from './databases.mjs';
import { deskAt, guest, startNodes, stopNodes } from './nodes.mjs';

const agenda = {
  sawt: 1,
  title: 'Sample',
  languages: ['en'],
  settings: { admission: 'cards' },
  items: [{ id: 'v', kind: 'vote', title: 'V', method: 'plurality', options: [{ id: 'a', text: 'A' }] }],
};

let databases, nodes;
before(async () => {
  databases = await Databases.start({ servers: 1 });
  nodes = await startNodes(databases, 2, { agenda, words: ['--one-copy'] });
});
after(async () => {
  await stopNodes(nodes);
  await databases.stop();
});

async function read({ ready }, path) {
  const [{ code, keys }] = ready.workshops;
  const response = await request(ready, `/api/workshops/${code}/${path}`, { key: keys.facilitator });
  return response.json();
}

test('of two phones that claim a card on two nodes at once, exactly one can vote', async (t) => {
  const desk = await deskAt(t, nodes[0]);
  await desk.act('cards', undefined, { count: 20 });
  await desk.act('open', 'v');
  for (const { code } of (await read(nodes[0], 'cards')).cards) {
    const phones = await Promise.all(nodes.map((node) => guest(t, node, { role: 'voter', card: code }))),
      answers = await Promise.all(phones.map((phone) => phone.cast('v', { choice: 'a' })));
    assert.deepEqual(phones.map(({ welcome }) => welcome.you.card_problem).sort(), ['card-used', undefined]);
    assert.deepEqual(answers.map(({ type, reason }) => reason ?? type).sort(), ['card-needed', 'receipt']);
  }
  await desk.act('close', 'v');
  assert.equal((await read(nodes[0], 'results')).items[0].rounds[0].ballots, 20);
});

test('assistants see each other’s work across nodes, and revoking their link disconnects them on every node', async () => {
  const places = nodes.map(({ ready }) => ({ listen: ready.listen, ...ready.workshops[0] })),
    { id, key } = await assistantLink(places[0]),
    statusAt = async (place) => (await call(place, 'questions', undefined, { key })).status;
  await until('the other node knows the link', async () => (await statusAt(places[1])) === 200);
  const assistants = await Promise.all(places.map((place) => connect(place, { role: 'assistant', key })));
  assistants[1].send({ type: 'working', page: 'p', task: 'questions' });
  await assistants[0].next(({ work }) => work?.[0].task === 'questions');
  await call(places[0], 'assistant-link/revoke', { id });
  for (const assistant of assistants) await assistant.next(({ reason }) => reason === 'key-changed');
  assert.deepEqual(await Promise.all(places.map(statusAt)), [401, 401]);
});

test('a question and an upvote count once when they are sent again to another node after a kill', async (t) => {
  const desk = await deskAt(t, nodes[1]);
  await desk.act('cards', undefined, { count: 1 });
  await desk.act('questions', undefined, { mode: 'open' });
  const hello = { role: 'voter', token: 'c'.repeat(32), card: (await read(nodes[1], 'cards')).cards.at(-1).code },
    first = await guest(t, nodes[0], hello),
    question = { type: 'ask', id: 'question-1', text: 'When?' },
    asked = await first.ask(question),
    upvote = { type: 'upvote', id: 'upvote-01', question: asked.entry },
    upvoted = await first.ask(upvote);
  await nodes[0].end('SIGKILL');
  const second = await guest(t, nodes[1], hello);
  assert.deepEqual([await second.ask(question), await second.ask(upvote)], [asked, upvoted]);
  assert.deepEqual((await read(nodes[1], 'questions')).list, [
    { question: asked.entry, state: 'approved', text: 'When?', votes: 1 },
  ]);
});
