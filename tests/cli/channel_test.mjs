// The encrypted channel between the pages' code (TweetNaCl) and the running program (libsodium).

import assert from 'node:assert/strict';
import { createHmac } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { fetchEncrypted, openSocketChannel } from '../../web/shared/channel.js';
import { Connection, Facilitator, connect, newId } from '../support/client.mjs';
import { Server } from '../support/server.mjs';

const options = ['a', 'a-very-long-option-'.repeat(3)].flatMap((id) =>
  [1, 2, 3, 4, 5, 6].map((n) => ({ id: `${id}${n}`, text: `Sample ${id}${n}` })),
);
const [short, long] = [options.slice(0, 1), options.slice(6)].map((some) => ({ approve: some.map(({ id }) => id) }));
const vote = (id, secrecy) => ({ id, kind: 'vote', method: 'approval', title: id, options, secrecy });
const agenda = {
  ...{ sawt: 1, title: 'Sample', languages: ['en'], sample: true, settings: { group_limit: 1 } },
  items: [vote('anonymous', 'pseudonymous'), vote('secret', 'secret'), vote('named', 'named')],
};

let running, desk, base;
before(async () => {
  running = await Server.start(agenda);
  desk = await Facilitator.open(running);
  base = `http://127.0.0.1:${running.port}/api/workshops/${running.code}`;
  for (const { id } of agenda.items) await desk.act('open', { item: id });
});
after(() => running.stop());

const newToken = () => newId().padEnd(32, '0');
const cast = (item, ballot) => ({ type: 'cast', id: newId(), item, round: 1, ballot });
const reasonOfBye = async (connection) => (await connection.next(({ type }) => type === 'bye')).reason;

/** Runs `send`, and returns its request without sending it. */
async function withheld(t, send) {
  const { fetch } = globalThis;
  let request;
  const mock = t.mock.method(globalThis, 'fetch', async (url, init) => {
    if (url.endsWith('/api/number')) return fetch(url, init);
    request = { url, ...init };
    return new Response();
  });
  await send();
  mock.mock.restore();
  return request;
}

test('staff and the projector get everything in boxes, and voters share the broadcasts in clear', async () => {
  const roles = ['facilitator', 'stage', 'organiser', 'voter'],
    pages = await Promise.all(
      roles.map((role) => connect(running, { role, key: running.keys[role] }, { encrypts: true })),
    );
  const clear = pages.map(({ socket }) => {
    const types = [];
    socket.on('message', (frame, is_binary) => is_binary || types.push(JSON.parse(frame).type));
    return types;
  });
  assert.equal((await pages[3].cast('anonymous', short)).type, 'receipt');
  await desk.act('show', { item: 'anonymous' });
  for (const page of pages) await page.next(({ type }) => type === 'change');
  assert.deepEqual(clear.slice(0, 3), [[], [], []]);
  assert.ok(clear[3].includes('change') && !clear[3].includes('receipt'));
  for (const page of pages) page.close();
});

test('a socket ends at a message in clear, an altered box, a box of another socket, or one that is too big', async () => {
  const hello = JSON.stringify({ type: 'hello', role: 'voter' });
  async function open() {
    const connection = await Connection.open(running, null, { search: '?box' }),
      key = await connection.next(({ type }) => type === 'key');
    return [connection, openSocketChannel(key.public)];
  }
  const [, earlier] = await open();
  for (const [frameFor, reason] of [
    [() => hello, 'bad-message'],
    [() => new Uint8Array(400), 'bad-message'],
    [(channel) => channel.encrypt(hello).map((byte, at) => (at === 100 ? byte ^ 1 : byte)), 'bad-message'],
    [() => earlier.encrypt(hello), 'bad-message'],
    [(channel) => channel.encrypt(hello.padEnd(65_537)), 'too-big'],
  ]) {
    const [connection, channel] = await open();
    connection.socket.send(frameFor(channel));
    assert.equal(await reasonOfBye(connection), reason);
  }
  const largest = await Connection.open(running, null, { encrypts: true });
  largest.send(hello.padEnd(65_536));
  await largest.next(({ type }) => type === 'welcome');
  largest.close();
});

test('a request is valid once, and only with its own method, URL and body', async (t) => {
  const post = (ballot) =>
      fetchEncrypted(newToken(), `${base}/cast`, { method: 'POST', body: JSON.stringify(cast('anonymous', ballot)) }),
    [request, other] = [await withheld(t, () => post(short)), await withheld(t, () => post(long))],
    statusOf = async (changes) => (await fetch(changes.url ?? request.url, { ...request, ...changes })).status;
  for (const changes of [
    { body: other.body },
    { body: undefined },
    { body: request.body.map((byte, at) => (at === 100 ? byte ^ 1 : byte)) },
    { url: `${base}/hello` },
    { url: `${base}/cast?more` },
    { method: 'PUT' },
    { headers: { Authorization: request.headers.Authorization.slice(0, -8) } },
  ])
    assert.equal(await statusOf(changes), 400, Object.keys(changes)[0]);
  assert.deepEqual([await statusOf({}), await statusOf({})], [200, 400]);
});

test('a response reads like a plain one, and a download is not encrypted', async () => {
  const { organiser } = running.keys;
  for (const [key, route] of [
    [organiser, 'checkpoint'],
    [organiser, 'log.jsonl'],
    ['wrong', 'results'],
  ]) {
    const read = async (answer) => [answer.status, answer.headers.get('Content-Type'), await answer.text()];
    assert.deepEqual(
      await read(await fetchEncrypted(key, `${base}/${route}`)),
      await read(await fetch(`${base}/${route}`, { headers: { Authorization: `Bearer ${key}` } })),
    );
  }
});

test('a key proof opens the results, but no route that carries keys, cards or names', async () => {
  const statusOf = async (key, path) => {
    const { number } = JSON.parse(await running.get('/api/number')),
      proof = createHmac('sha256', key).update(`${number}\nGET\n${path}`).digest('base64url');
    return (await fetch(new URL(path, base), { headers: { Authorization: `Bearer ${number}.${proof}` } })).status;
  };
  const at = new URL(base).pathname;
  assert.equal(await statusOf(running.keys.facilitator, `${at}/results`), 200);
  for (const path of [`${at}/cards`, `${at}/roster`]) assert.equal(await statusOf(running.keys.facilitator, path), 400);
  for (const path of ['/api/workshops', '/api/access'])
    assert.equal(await statusOf(running.ready.admin_key, path), 400);
});

test('an admin key that an operator has chosen may contain a dot', async (t) => {
  const own = await Server.start(agenda),
    key = 'a.sample.key.chosen.by.hand';
  t.after(() => own.stop());
  await own.kill();
  writeFileSync(join(own.folder, 'data', 'admin-key'), `${key}\n`);
  await own.restart();
  assert.equal((await fetchEncrypted(key, `http://127.0.0.1:${own.port}/api/workshops`)).status, 200);
});

test('the length of a welcome or a proof says nothing about the ballot in it', async () => {
  const lengths = [];
  for (const ballot of [short, long, {}]) {
    const voter = await connect(running);
    await voter.cast('anonymous', ballot);
    await voter.cast('secret', ballot);
    const headers = { Authorization: `Bearer ${voter.welcome.you.token}` },
      text = await (await fetch(`${base}/hello`, { method: 'POST', headers, body: '{"role":"voter"}' })).text();
    assert.deepEqual(JSON.parse(text).mine.anonymous.ballot, ballot);
    lengths.push(/"anonymous":\{"round":1,"id":"\w+","ballot":(.*?),"entry"/.exec(text)[1].length);
    voter.close();
  }
  const { items } = (await connect(running)).welcome.workshop,
    [{ ballot_bytes }] = items;
  assert.deepEqual(lengths, Array(3).fill(ballot_bytes));
  assert.deepEqual(
    items.map((item) => item.ballot_bytes),
    [ballot_bytes, ballot_bytes, undefined],
  );

  await desk.act('close', { item: 'secret' });
  const entries = (await running.log('jsonl')).trim().split('\n'),
    opened = entries.map((line) => JSON.parse(line)).filter(({ type }) => type === 'opened'),
    proofs = await Promise.all(
      opened.map(async ({ code }) => (await fetch(`${base}/proof?item=secret&round=1&code=${code}`)).text()),
    );
  assert.deepEqual([proofs.length, new Set(proofs.map(({ length }) => length)).size], [3, 1]);
});
