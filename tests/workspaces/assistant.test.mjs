// The assistant's link on the socket: every command and message, and revoking it. access.test.mjs tries it on every route.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { clientMessages } from '../docs/interfaces.mjs';
import { read } from '../docs/manual.mjs';
import { agendaOf, poll } from '../support/agenda.mjs';
import { assistantLink, openAssistant } from '../support/assistant.mjs';
import { connect, Connection, Facilitator } from '../support/client.mjs';
import { call, outcome } from '../support/http.mjs';
import { Server } from '../support/server.mjs';

const ALLOWED_COMMANDS = ['cover', 'uncover', 'moderate', 'sort', 'retitle', 'flipchart', 'pile', 'hide_request'];
const ALLOWED_MESSAGES = ['hello', 'act', 'board', 'working', 'ping', 'rest', 'follow'];

async function start(t) {
  const server = await Server.start(agendaOf([poll('shown'), poll('later')]), ['--messages-per-10s', '10000']);
  t.after(() => server.stop());
  const desk = await Facilitator.open(server);
  await desk.act('open', { item: 'shown' });
  return { server, desk, assistant: (await openAssistant(server)).connection };
}

test('an assistant may send the listed commands and no other', async (t) => {
  const { assistant } = await start(t),
    table = read('server/record/state/deeds.cpp'),
    commands = [...table.matchAll(/^ {4}\{"(\w+)",/gm)].map(([, name]) => name),
    allowed = [];
  assert.equal(commands.length, Number(/command_properties, (\d+)>/.exec(table)[1]));
  // Any other refusal, even of a malformed command, counts as allowed.
  for (const command of commands) {
    const { reason } = await assistant.request({ type: 'act', do: command, item: 'shown', what: {}, set: {}, base: 0 });
    if (reason !== 'not-allowed') allowed.push(command);
  }
  assert.deepEqual(allowed, ALLOWED_COMMANDS);
  for (const item of ['later', 'unknown'])
    assert.equal((await assistant.request({ type: 'act', do: 'cover', item, word: 'a' })).reason, 'not-allowed');
});

test('an assistant may send the listed messages and no other', async (t) => {
  const { assistant } = await start(t),
    fields = { item: 'shown', round: 1, ballot: {}, text: 'When?', question: 1, host: 'a', items: [] };
  for (const type of clientMessages().filter((one) => !ALLOWED_MESSAGES.includes(one))) {
    assistant.send({ type, id: `sample-${type}`, ...fields });
    assert.equal((await assistant.next((reply) => reply.type === 'refused')).reason, 'not-allowed', type);
  }
});

test('an assistant moderates questions, and gets no key, tally or later item', async (t) => {
  const { server, desk, assistant } = await start(t),
    voter = await connect(server);
  await desk.act('questions', { mode: 'moderated' });
  await voter.cast('shown', {});
  const { entry } = await voter.request({ type: 'ask', text: 'When?' });
  await assistant.next(({ pending }) => pending === 1);
  await desk.act('close', { item: 'shown' });
  assert.equal(
    (await assistant.request({ type: 'act', do: 'moderate', question: entry, state: 'approved' })).type,
    'receipt',
  );
  assert.match(await (await call(server, 'log.jsonl')).text(), /"by":"assistant".*"type":"moderate"/);
  const heard = JSON.stringify(assistant.messages);
  for (const secret of [...Object.values(server.keys), '"pages"', '"tally"', '"later"'])
    assert.ok(!heard.includes(secret), secret);
});

test('the console sees who is at work until they leave, and phones can neither see nor report work', async (t) => {
  const { server, desk, assistant } = await start(t),
    work = { page: 'p', task: 'paper', item: 'shown', round: 1, detail: '9/12' };
  assistant.send({ type: 'working', role: 'facilitator', ...work });
  assert.deepEqual((await desk.connection.next((room) => room.work)).work, [{ role: 'assistant', ...work }]);
  const voter = await connect(server);
  assert.equal(voter.welcome.room.work, undefined);
  voter.send({ type: 'working', ...work });
  await voter.next(({ reason }) => reason === 'not-allowed');
  desk.connection.messages.length = 0;
  assistant.close();
  await desk.connection.next((room) => room.type === 'room' && !room.work);
});

test('the link survives a restart, and revoking it ends its connections for good', async (t) => {
  const { server } = await start(t),
    { id, key } = await assistantLink(server),
    revoke = () => outcome(call(server, 'assistant-link/revoke', { id }));
  await server.kill();
  await server.restart();
  const assistant = await connect(server, { role: 'assistant', key }),
    desk = await Facilitator.open(server);
  assert.deepEqual(await revoke(), [200, undefined]);
  assert.equal(await assistant.closed, 4401);
  await desk.act('close', { item: 'shown' });
  assert.equal(await (await Connection.open(server, { role: 'assistant', key: '' })).closed, 4401);
  assert.notEqual((await assistantLink(server)).key, key);
  assert.deepEqual(await revoke(), [404, 'unknown-link']);
  assert.equal(await (await Connection.open(server, { role: 'assistant', key })).closed, 4401);
  assert.deepEqual(await outcome(call(server, 'questions', undefined, { key })), [401, 'wrong-key']);
});
