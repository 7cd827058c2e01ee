// What `sawt serve` needs of the machine: no sleep, a local disk, private keys and valid environment variables.
// It runs in network and mount namespaces of its own, which takes root; otherwise it is skipped (77).
//
//   SAWT_PROGRAM=… node tests/cli/machine_test.mjs

import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { writeAgenda } from '../support/agenda.mjs';
import { program, runAsync, scratchFolder } from '../support/program.mjs';
import { until } from '../support/until.mjs';

if (process.argv[2] !== 'isolated') {
  if (spawnSync('unshare', ['-nm', 'ip', 'link', 'set', 'lo', 'up']).status !== 0) {
    console.log('skipped: needs root, unshare and ip');
    process.exit(77);
  }
  const words = ['-nm', process.execPath, fileURLToPath(import.meta.url), 'isolated'];
  process.exit(spawnSync('unshare', words, { stdio: 'inherit' }).status ?? 1);
}
for (const words of [
  'link set lo up',
  'link add eth0 type veth peer name peer',
  'link set peer up',
  'link set eth0 up',
])
  execFileSync('ip', words.split(' '));
execFileSync('ip', 'addr add 10.1.2.3/24 dev eth0'.split(' '));
process.setMaxListeners(0); // each scratch folder has one

/**
 * Starts the server, and returns when it is ready or has ended. Its PATH is `folder`, which holds the data folder.
 * @param {string} folder
 * @param {{words?: string[], env?: object, mounts?: string}} [how] `mounts` is a file that replaces the mount table
 */
async function serve(t, folder, { words = [], env, mounts } = {}) {
  const command = [
    program,
    'serve',
    writeAgenda(folder),
    '--data',
    join(folder, 'data'),
    '--listen',
    '0.0.0.0:0',
    ...words,
  ];
  const mount = mounts ? `mount --bind '${mounts}' /proc/$$/mountinfo && ` : '';
  const child = spawn('sh', ['-c', `${mount}PATH='${folder}' exec "$@"`, 'sh', ...command], {
    env: { ...process.env, SAWT_PRINT_KEYS: 'true', ...env },
  });
  const closed = once(child, 'close');
  const server = {
    output: '',
    status: null,
    isReady: () => /^ready /m.test(server.output),
    async end(signal = 'SIGKILL') {
      child.kill(signal);
      await closed;
      return server.output;
    },
  };
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (server.output += text));
  void closed.then(([status]) => (server.status = status));
  t.after(() => server.end());
  await until('the server is ready or has ended', () => server.isReady() || server.status !== null);
  return server;
}

/** A folder with a mock of systemd-inhibit, and the program that it is asked to run. @param {string} script */
function withInhibitor(script) {
  const { path } = scratchFolder();
  writeFileSync(join(path, 'systemd-inhibit'), `#!/bin/sh\ncd '${path}'\n${script}\n`, { mode: 0o755 });
  symlinkSync('/bin/cat', join(path, 'cat'));
  return path;
}

test('sleep is inhibited while the server runs, and no longer once it is killed', async (t) => {
  const folder = withInhibitor('echo "$@" >asked; for last; do :; done; "$last"; : >released');
  const server = await serve(t, folder);
  assert.match(readFileSync(join(folder, 'asked'), 'utf8'), /--what=sleep:idle --mode=block/);
  assert.equal(existsSync(join(folder, 'released')), false);
  assert.doesNotMatch(await server.end('SIGKILL'), /awake/);
  await until('the lock is released', () => existsSync(join(folder, 'released')));
});

test('the server runs and says why if sleep cannot be inhibited', async (t) => {
  for (const [folder, cause] of [
    [withInhibitor('echo "Failed to inhibit: Access denied" >&2; exit 1'), /awake \(.*Access denied\)/],
    [scratchFolder().path, /awake \(cannot run systemd-inhibit/],
  ]) {
    const server = await serve(t, folder);
    assert.ok(server.isReady());
    assert.match(await server.end(), cause);
  }
});

test('a service does not inhibit sleep', async (t) => {
  const folder = withInhibitor(': >asked');
  assert.ok((await serve(t, folder, { words: ['--no-keys'] })).isReady());
  assert.equal(existsSync(join(folder, 'asked')), false);
});

test('the projector and console get loopback URLs, unless there is a public one', async (t) => {
  const hosts = async (words) => {
    const output = await (await serve(t, scratchFolder().path, { words })).end();
    return ['phones +', 'projector +', 'console +', 'start page.* ', '"url":"'].map(
      (label) => output.match(new RegExp(`${label}http://([\\w.]+)`))[1],
    );
  };
  assert.deepEqual(await hosts([]), ['10.1.2.3', '127.0.0.1', '127.0.0.1', '127.0.0.1', '10.1.2.3']);
  assert.deepEqual(await hosts(['--public-url', 'http://hall.lan']), Array(5).fill('hall.lan'));
});

/** Serves as if `folder` were on a mount of this type and source. */
function serveOn(t, folder, mount, words) {
  const device = execFileSync('stat', ['-c', '%Hd:%Ld', folder], { encoding: 'utf8' }).trim();
  const mounts = join(folder, 'mounts');
  writeFileSync(
    mounts,
    `1 1 999:1 / /other rw - nfs a:/b rw\n2 1 ${device} / /mnt/my\\040disk rw shared:1 - ${mount} rw\n`,
  );
  return serve(t, folder, { words, mounts });
}

test('no log is created on a network share', async (t) => {
  for (const mount of ['nfs4 nas:/votes', 'cifs //nas/votes', 'fuse.sshfs me@nas:', 'fuse https://nas/dav']) {
    const { path } = scratchFolder();
    const server = await serveOn(t, path, mount);
    assert.equal(server.status, 2, mount);
    assert.match(server.output, /network share.*--allow-network-folder/);
    assert.equal(existsSync(join(path, 'data')), false);
  }
});

test('a log on a network share is served with a warning if it is allowed or exists already', async (t) => {
  const { path } = scratchFolder();
  for (const words of [['--allow-network-folder'], []]) {
    const server = await serveOn(t, path, 'nfs4 nas:/votes', words);
    assert.ok(server.isReady());
    assert.match(await server.end(), /network share \(nfs4\)/);
  }
});

test('FUSE drivers of local disks are not network shares', async (t) => {
  for (const mount of ['fuseblk /dev/sdb1', 'fuse.ntfs-3g /dev/disk/by-id/usb-0:0']) {
    const server = await serveOn(t, scratchFolder().path, mount);
    assert.ok(server.isReady());
    assert.doesNotMatch(await server.end(), /network share/);
  }
});

test('keys that other users can read are reported', async (t) => {
  const { path } = scratchFolder();
  const output = async () => (await serve(t, path)).end();
  assert.doesNotMatch(await output(), /other users/);
  chmodSync(join(path, 'data/log-key'), 0o777);
  assert.doesNotMatch(await output(), /other users/, 'the folder still protects it');
  chmodSync(join(path, 'data'), 0o777);
  assert.match(await output(), /other users can read the keys in .* \(log-key\)/);
});

test('a backup has every file of the data folder', async (t) => {
  const { path } = scratchFolder();
  const [data, copy] = [join(path, 'data'), join(path, 'copy')];
  await (await serve(t, path)).end('SIGTERM');
  for (const name of ['left-out', 'deleted-codes']) writeFileSync(join(data, name), '482913\n');
  assert.equal((await runAsync(['backup', copy, '--data', data])).code, 0);
  const state = (folder) =>
    readdirSync(folder)
      .filter((name) => !name.startsWith('sawt.'))
      .map((name) => [name, readFileSync(join(folder, name), 'utf8')]);
  assert.ok(existsSync(join(data, 'agendas')));
  assert.deepEqual(state(copy), state(data));
});

test('an invalid environment variable is refused by name, unless the command line overrides it', async (t) => {
  const { path } = scratchFolder();
  for (const [name, value] of Object.entries({
    SAWT_LOG: 'postgre://sawt:secret@db1/sawt',
    SAWT_EDITED: 'kept',
    SAWT_THREADS: '0',
    SAWT_PHONE_TALLIES: '11',
    SAWT_MESSAGES_PER_10S: 'many',
    SAWT_PRINT_KEYS: 'perhaps',
    SAWT_TRUSTED_PROXY: '100.64.0.0/10,proxy',
  })) {
    const { status, output } = await serve(t, path, { env: { [name]: value } });
    assert.equal(status, 2, name);
    assert.match(output, new RegExp(`${name} is not valid`));
    assert.doesNotMatch(output, /secret/);
  }
  assert.match((await runAsync(['keys', '--data', path], { SAWT_LOG: 'sqlit' })).stderr, /SAWT_LOG is not valid/);
  assert.ok((await serve(t, path, { words: ['--threads', '1'], env: { SAWT_THREADS: '0' } })).isReady());
});
