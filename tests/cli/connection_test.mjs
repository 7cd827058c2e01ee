// The connection check: GET /api/connection, and the page that a phone opens.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';

import { get } from '../support/http.mjs';
import { need } from '../support/packages.mjs';
import { scratchFolder } from '../support/program.mjs';
import { startProcess } from '../support/server.mjs';
import { PHONE, visitFrom } from './desktop_app.mjs';

const WebSocket = need('ws');

async function serve(t, ...options) {
  const { ready } = await startProcess(t, ['--data', scratchFolder().path, ...options]),
    read = async (path) => JSON.parse((await get(ready, path, ready.admin_key)).text);
  return { ready, read, address: async () => (await read('/api/connection')).addresses[0] };
}

test('only another device at the tested address passes the check', async (t) => {
  const { ready, read, address } = await serve(t),
    { url } = await address();
  assert.equal(url, `${ready.url}/test`);
  assert.deepEqual(await read('/api/workshops'), {
    workshops: [],
    connection_check: true,
    desktop_app: false,
    online_access: true,
    backup: true,
    role: 'admin',
    workspaces: [{ id: 'default', name: '' }],
  });
  assert.equal((await get(ready, '/api/connection')).status, 401);

  assert.match((await visitFrom('127.0.0.1', url)).text, /data-view="same-computer"/);
  await visitFrom(PHONE, url.replace('127.0.0.1', 'localhost'));
  assert.equal((await address()).reached, false);

  const page = await visitFrom(PHONE, url, { 'accept-language': 'en-GB' });
  assert.match(page.text, /This phone can reach Sawt/);
  assert.equal(page.headers['cache-control'], 'no-store');
  assert.equal((await address()).reached, true);
  assert.match((await visitFrom(PHONE, `${url}?lang=ar`)).text, /dir="rtl".*href="\/test\?lang=en".*هذا الهاتف/s);
});

test('a phone that opens a socket passes it too', async (t) => {
  const { ready, address } = await serve(t),
    socket = new WebSocket(`ws://${ready.listen}/ws/123456`, { localAddress: PHONE });
  await once(socket, 'close'); // there is no such workshop
  assert.equal((await address()).reached, true);
});

test('a server with a public URL has no check', async (t) => {
  const { ready, read } = await serve(t, '--public-url', 'https://vote.example.org');
  assert.equal((await read('/api/workshops')).connection_check, false);
  for (const path of ['/api/connection', '/test']) assert.equal((await get(ready, path, ready.admin_key)).status, 404);
});
