// A data folder that has lost a file, or the end of its database, is refused until the operator decides how to go on.

import assert from 'node:assert/strict';
import { cpSync, existsSync, readFileSync, renameSync, rmSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { opened, Workshop } from '../faults/short_run.mjs';
import { runAsync } from '../support/program.mjs';
import { ServerProcess, startProcess } from '../support/server.mjs';

/** A workshop whose server was killed after eight ballots, with a backup from before them. */
async function afterCrash(t) {
  const workshop = new Workshop(),
    { data } = workshop,
    backup = join(workshop.folder.path, 'backup');
  t.after(async () => {
    await workshop.stopAll();
    workshop.remove();
  });
  const { life, ready } = await opened(workshop);
  assert.equal((await runAsync(['backup', backup, '--data', data])).code, 0);
  for (let i = 0; i < 8; i++) assert.equal((await workshop.cast()).type, 'receipt');
  await workshop.end(life, 'SIGKILL');
  return { workshop, data, backup, log_key: ready.workshops[0].log_key };
}

/** @param {string} data @returns {Promise<string>} why the server does not start */
async function refusal(t, data, ...args) {
  const server = new ServerProcess(['--data', data, ...args]);
  t.after(() => server.end());
  assert.equal(await server.ready, null, 'the server started');
  assert.equal((await server.ended).code, 2);
  return server.stderr;
}

/** Starts and stops a server. @param {string} data */
async function workshopsIn(t, data, ...args) {
  const { server, ready } = await startProcess(t, ['--data', data, ...args]);
  await server.end('SIGTERM');
  return ready.workshops;
}

test('without its write-ahead log a folder is not served, exported or backed up, until the file is back', async (t) => {
  const { workshop, data, backup } = await afterCrash(t),
    wal = join(data, 'sawt.db-wal');
  renameSync(wal, `${backup}.wal`);
  assert.match(await refusal(t, data), /incomplete.*sawt\.db-wal is missing.*from a backup.*sawt\.progress/);
  for (const args of [
    ['export', workshop.code],
    ['backup', `${backup}-2`],
  ]) {
    const { code, stderr } = await runAsync([...args, '--data', data]);
    assert.notEqual(code, 0);
    assert.match(stderr, /incomplete/);
  }
  renameSync(`${backup}.wal`, wal);
  await workshop.recovers();
});

test('a shortened write-ahead log is refused until the loss is accepted', async (t) => {
  const { workshop, data } = await afterCrash(t),
    wal = join(data, 'sawt.db-wal');
  truncateSync(wal, statSync(wal).size - 1);
  assert.match(await refusal(t, data), new RegExp(`acknowledged entries of workshop ${workshop.code}`));
  rmSync(join(data, 'sawt.progress'));
  assert.equal((await workshopsIn(t, data)).length, 1);
});

test('an older database alone is refused, but a whole backup is served, also in the old folder', async (t) => {
  const { data, backup } = await afterCrash(t);
  await workshopsIn(t, data);
  cpSync(join(backup, 'sawt.db'), join(data, 'sawt.db'));
  assert.match(await refusal(t, data), /older copy/);
  cpSync(backup, data, { recursive: true });
  for (const folder of [data, backup]) assert.equal((await workshopsIn(t, folder)).length, 1);
});

test('a lost log-key is replaced only on request', async (t) => {
  const { data, log_key } = await afterCrash(t),
    file = join(data, 'log-key');
  assert.equal((await workshopsIn(t, data, '--new-log-key'))[0].log_key, log_key, 'an existing key stays');
  rmSync(file);
  for (const args of [[], ['--log', 'memory']])
    assert.match(await refusal(t, data, ...args), /log-key.*is missing.*--new-log-key/);
  assert.equal(existsSync(file), false);
  assert.notEqual((await workshopsIn(t, data, '--new-log-key'))[0].log_key, log_key);
});

test('a workshop that was taken out is not missed', async (t) => {
  const { workshop, data, backup } = await afterCrash(t);
  await workshop.recovers(); // closes the vote
  const { code } = workshop,
    taken = await runAsync(['take-out', code, '--again', code, '-o', `${backup}.jsonl`, '--data', data]);
  assert.equal(taken.code, 0, taken.stderr);
  assert.ok(!readFileSync(join(data, 'sawt.progress'), 'utf8').includes(code));
  assert.deepEqual(await workshopsIn(t, data), []);
});
