// A join address that works only on this computer, and its replacement. Every request goes to the test's own server.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { writeAgenda } from '../support/agenda.mjs';
import { connect } from '../support/client.mjs';
import { admin, outcome, request } from '../support/http.mjs';
import { scratchFolder } from '../support/program.mjs';
import { startProcess } from '../support/server.mjs';
import { PHONE, visitFrom } from './desktop_app.mjs';

const LOCAL = 'http://localhost:8080';

async function serve(t, url, folder = scratchFolder().path) {
  const args = [writeAgenda(folder), '--data', `${folder}/data`, ...(url ? ['--public-url', url] : [])],
    { server, ready, workshop } = await startProcess(t, args),
    stage = await connect(workshop, { role: 'stage', key: workshop.keys.stage });
  const set = (address) => admin(ready, 'connection/address', { address }),
    current = async () => (await (await admin(ready, 'connection')).json()).addresses[0];
  return { server, ready, workshop, stage, folder, set, current };
}

test('the terminal, the start page and the projector agree that an address is local', async (t) => {
  for (const url of ['', LOCAL, 'http://0.0.0.0:8080']) {
    const { server, stage, current } = await serve(t, url);
    assert.match(server.stdout, /only (on )?this computer/, url);
    assert.equal(stage.welcome.join.local, true, url);
    assert.equal((await current()).local, true, url);
  }
});

test('a usable public URL has no warning and cannot be replaced', async (t) => {
  const { server, stage, set } = await serve(t, 'http://127.localhost.example.test');
  assert.doesNotMatch(server.stdout, /this computer/);
  assert.equal(stage.welcome.join.local, undefined);
  assert.equal((await set('192.0.2.20')).status, 404);
});

test('a typed address is completed, and an unusable one is refused', async (t) => {
  const { set, current } = await serve(t, LOCAL);
  for (const [typed, url] of [
    [' 192.0.2.20 ', 'http://192.0.2.20:8080'],
    ['١٩٢.٠.٢.٢١', 'http://192.0.2.21:8080'],
    ['192.0.2.20:9000', 'http://192.0.2.20:9000'],
    ['http://192.0.2.22/', 'http://192.0.2.22:8080'],
    ['http://192.0.2.22:80', 'http://192.0.2.22:80'],
    ['https://192.0.2.22', 'https://192.0.2.22'],
    ['http://vote.example.test', 'http://vote.example.test'],
    ['192.0.2.20/24', 'http://192.0.2.20:8080'],
    ['HTTPS://Vote.Example.test/desk#key=sample', 'https://vote.example.test'],
    ['2001:db8::7', 'http://[2001:db8::7]:8080'],
    ['', LOCAL],
  ]) {
    assert.equal((await set(typed)).status, 200, typed);
    assert.equal((await current()).url, `${url}/test`);
  }
  const refused = {
    'local-join-address': ['LocalHost.', 'sawt.localhost', '127.8.9.1', '::1', '[::]', '0.0.0.0', '::ffff:127.0.0.1'],
    'bad-join-address': [
      ' ',
      '192.0.2',
      '192.0.2.256',
      '0x7f000001',
      'a b',
      'a..test',
      'a:0',
      'a:65536',
      'ftp://a',
      'user@a',
      '<b>',
      'a'.repeat(5000),
    ],
    'bad-message': [undefined, 7],
  };
  for (const [reason, inputs] of Object.entries(refused))
    for (const typed of inputs) assert.deepEqual(await outcome(set(typed)), [400, reason], String(typed));
  assert.equal((await current()).url, `${LOCAL}/test`);
});

test('only the administrator sets the address, which pages and the host check follow until a restart', async (t) => {
  const { server, ready, workshop, stage, folder, set, current } = await serve(t, LOCAL),
    address = 'laptop.example.test',
    visit = async (host) =>
      (await visitFrom(PHONE, `http://${ready.listen}/test`, { host, 'x-forwarded-host': host })).status;
  for (const key of [undefined, ...Object.values(workshop.keys)])
    assert.equal(
      (await request(ready, '/api/connection/address', { key, body: JSON.stringify({ address }) })).status,
      401,
    );
  assert.equal(await visit('192.0.2.20'), 200);
  assert.equal(await visit(address), 421);
  assert.equal((await current()).url, `${LOCAL}/test`);

  await set(address);
  const { join } = await stage.next(({ type }) => type === 'join');
  assert.deepEqual([join.url, join.local], [`http://${address}:8080/${workshop.code}`, undefined]);
  assert.equal((await current()).reached, false);
  assert.equal(await visit(address), 200);
  assert.equal((await current()).reached, true);
  await set('other.example.test');
  assert.equal(await visit(address), 421);

  await server.end();
  assert.equal((await serve(t, LOCAL, folder)).stage.welcome.join.local, true);
});
