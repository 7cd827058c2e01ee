// Everybody on a machine can read the words that its programs were started with, so the Wi-Fi's password need not be one of them, and does not
// stay there if it is. The wall has it all the same.
//
//   SAWT_PROGRAM=… node --test tests/cli/wifi_password_test.mjs

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { agendaOf, writeAgenda } from '../support/agenda.mjs';
import { Connection } from '../support/client.mjs';
import { scratchFolder } from '../support/program.mjs';
import { startProcess } from '../support/server.mjs';

const password = 'not;for:everybody';
const agenda = agendaOf([{ id: 'hello', kind: 'slide', title: 'Hello' }]);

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
    const args = [writeAgenda(folder.path, agenda), ...data, '--wifi-name', 'Hall', ...given];
    const { server, workshop } = await startProcess(t, args, { env });
    const projector = await Connection.open(workshop, { role: 'stage', key: workshop.keys.stage, screen: [1280, 720] });
    assert.ok(JSON.stringify(await projector.next()).includes(password));
    projector.close();
    assert.ok(!readFileSync(`/proc/${server.child.pid}/cmdline`, 'latin1').includes(password));
    assert.equal((await server.end('SIGTERM')).code, 0);
  });
}
