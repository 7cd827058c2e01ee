// `sawt serve` prints access keys only where a person reads them, or on request.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';

import { writeAgenda } from '../support/agenda.mjs';
import { program, ProgramProcess, scratchFolder } from '../support/program.mjs';
import { ServerProcess } from '../support/server.mjs';
import { until } from '../support/until.mjs';

const env = { SAWT_PRINT_KEYS: '' };

/** @param {string[]} args */
async function servedIntoPipe(t, ...args) {
  const { path } = scratchFolder(),
    server = new ServerProcess([writeAgenda(path), '--data', join(path, 'my data'), ...args], { env });
  t.after(() => server.end());
  const ready = await server.ready;
  assert.ok(ready, server.stderr);
  return { server, ready };
}

/** Whether the admin key appears on a pseudo-terminal, which script(1) provides. @param {string} options */
async function showsKeyOnTerminal(t, options) {
  const { path } = scratchFolder(),
    command = `exec '${program}' serve --listen 127.0.0.1:0 --data '${path}' ${options}`,
    terminal = new ProgramProcess(['-qec', command, '/dev/null'], { env, build: '/usr/bin/script' });
  t.after(() => terminal.end());
  await until('the server is ready', () => /^ready \{.*\}/m.test(terminal.stdout));
  process.kill(Number(readFileSync(join(path, 'sawt.lock'), 'utf8')), 'SIGTERM');
  await terminal.ended;
  return terminal.stdout.includes(readFileSync(join(path, 'admin-key'), 'utf8').trim());
}

test('redirected output has no key, but a command that prints the links', async (t) => {
  const { server, ready } = await servedIntoPipe(t);
  assert.deepEqual(Object.keys(ready), ['listen', 'url']);
  const [command] = /sawt keys .*/.exec(server.stdout),
    links = execFileSync('/bin/sh', ['-c', command], { env: { ...process.env, PATH: dirname(program) } }).toString(),
    keys = links.match(/(?<=#key=)\S+/g);
  assert.ok(links.includes(`${ready.url}/desk#key=`));
  assert.equal(keys.length, 4);
  await server.end('SIGTERM');
  for (const key of keys) assert.ok(!(server.stdout + server.stderr).includes(key));
});

test('--print-keys prints them into a pipe, also for a service', async (t) => {
  for (const args of [[], ['--no-keys']]) assert.ok((await servedIntoPipe(t, '--print-keys', ...args)).ready.admin_key);
});

test('a terminal gets the keys, unless it belongs to a service', async (t) => {
  assert.equal(await showsKeyOnTerminal(t, ''), true);
  assert.equal(await showsKeyOnTerminal(t, '--no-keys'), false);
});

test('only a service survives SIGHUP', async (t) => {
  assert.equal((await (await servedIntoPipe(t)).server.end('SIGHUP')).signal, 'SIGHUP');
  const { server } = await servedIntoPipe(t, '--no-keys');
  server.child.kill('SIGHUP');
  await until('the signal is handled', () => /no certificate to reload/.test(server.stderr));
  assert.equal((await server.end('SIGTERM')).code, 0);
});
