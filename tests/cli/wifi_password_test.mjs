// Everybody on a machine can read the words that its programs were started with, so the Wi-Fi's password need not be one of them, and does not
// stay there if it is. The wall has it all the same.
//
//   SAWT_PROGRAM=… node --test tests/cli/wifi_password_test.mjs

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { need } from '../support/packages.mjs';
import { scratchFolder } from '../support/program.mjs';
import { ServerProcess } from '../support/server.mjs';

const WebSocket = need('ws');
const password = 'not;for:everybody';
const agenda = { sawt: 1, title: 'Sample', languages: ['en'], items: [{ id: 'hello', kind: 'slide', title: 'Hello' }] };

/** What the wall is told first. */
async function onWall({ listen, workshops: [{ code, keys }] }) {
  const line = new WebSocket(`ws://127.0.0.1:${listen.split(':').pop()}/ws/${code}`, 'sawt.1');
  await new Promise((open) => line.once('open', open));
  line.send(JSON.stringify({ type: 'hello', role: 'stage', key: keys.stage, screen: [1280, 720] }));
  const told = await new Promise((done) => line.once('message', done));
  line.close();
  return told.toString();
}

for (const [way, words, env] of [
  ['a word', ['--wifi-password', password]],
  ['one word with its name', [`--wifi-password=${password}`]],
  ['the environment', [], { SAWT_WIFI_PASSWORD: password }],
  ['a file', ['--wifi-password-file', 'FILE']],
]) {
  test(`from ${way} the password reaches the wall, and not the list of processes`, async (t) => {
    const folder = scratchFolder();
    t.after(folder.remove);
    const file = (name, text) => (writeFileSync(join(folder.path, name), text), join(folder.path, name));
    const given = words.map((word) => (word === 'FILE' ? file('password', `${password}\n`) : word));
    const data = ['--data', join(folder.path, 'data')];
    const life = new ServerProcess(
      [file('agenda.json', JSON.stringify(agenda)), ...data, '--wifi-name', 'Hall', ...given],
      { env },
    );
    const ready = await life.ready;
    assert.ok(ready, life.stderr);
    assert.ok((await onWall(ready)).includes(password));
    assert.ok(!readFileSync(`/proc/${life.child.pid}/cmdline`, 'latin1').includes(password));
    life.child.kill('SIGTERM');
    assert.equal((await life.ended).code, 0);
  });
}
