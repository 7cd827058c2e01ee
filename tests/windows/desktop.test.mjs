// sawt.exe without arguments, under Wine. See tests/windows.sh.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { agendaOf, poll } from '../support/agenda.mjs';
import { create } from '../support/http.mjs';
import { program, scratchFolder } from '../support/program.mjs';
import { until } from '../support/until.mjs';

const folder = join(process.env.WINEPREFIX, 'drive_c/users', userInfo().username, 'AppData/Local/Sawt');
const openedFile = join(scratchFolder().path, 'opened');
const opened = () => (existsSync(openedFile) ? readFileSync(openedFile, 'utf8').split('\n').slice(0, -1) : []);

/** Starts the app and follows the link that it gives to the browser. @param {import('node:test').TestContext} t */
async function open(t) {
  const before = opened().length;
  const browser = `Z:${process.env.SAWT_PROCESS_PROBE.replaceAll('/', '\\')}`;
  const env = { ...process.env, BROWSER: browser, SAWT_OPENED: `Z:${openedFile}` };
  const child = spawn(program, [], { env, stdio: 'ignore' });
  const ended = once(child, 'close').then(([status]) => status);
  t.after(() => child.kill('SIGKILL'));
  await until('the browser is opened', () => opened().length > before);

  const link = opened()[before];
  const { origin, port } = new URL(link);
  const key = (await fetch(link, { redirect: 'manual' })).headers.get('location').replace('/desk#key=', '');
  const headers = { authorization: `Bearer ${key}`, connection: 'close' };
  /** @type {(path: string, body?: string | Buffer) => Promise<Response>} */
  const call = (path, body) => fetch(origin + path, { headers, ...(body !== undefined && { method: 'POST', body }) });
  return { ended, origin, port, call, ready: { listen: `127.0.0.1:${port}`, admin_key: key } };
}

test('the desktop app starts once, backs up, restores and quits', async (t) => {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  writeFileSync(join(folder, 'port'), '0\n');
  const app = await open(t);
  const status = async () => (await app.call('/api/app')).json();
  assert.match((await status()).data_folder, /^C:\\users\\.*\\AppData\\Local\\Sawt\\data$/);

  const second = await open(t);
  assert.deepEqual([await second.ended, second.origin], [0, app.origin]);

  await create(app.ready, agendaOf([poll('one')], { title: 'Backed up' }));
  const backup = Buffer.from(await (await app.call('/api/app/backup.zip')).arrayBuffer());
  await create(app.ready, agendaOf([poll('one')], { title: 'Added later' }));
  await app.call('/api/app/restore/upload?offset=0', backup);
  assert.equal((await (await app.call('/api/app/restore/check', '')).json()).workshops, 1);
  await app.call('/api/app/restore/apply', '');
  await until('the server is back', async () => (await status().catch(() => null))?.restores === 1);
  assert.equal((await status()).restore_problem, undefined);
  const { workshops } = await (await app.call('/api/workshops')).json();
  assert.deepEqual(
    workshops.map(({ title }) => title),
    ['Backed up'],
  );

  await app.call('/api/app/quit', '');
  assert.equal(await app.ended, 0);
});
