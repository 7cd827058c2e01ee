// sawt.exe under Wine ($SAWT_PROGRAM), compared with the Linux program ($SAWT_LINUX_PROGRAM). See tests/windows.sh.

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, readFileSync, readdirSync, renameSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';

import { chances } from '../kill/chance.mjs';
import { Season } from '../kill/season.mjs';
import { writeAgenda } from '../support/agenda.mjs';
import { need } from '../support/packages.mjs';
import { program as windows, scratchFolder } from '../support/program.mjs';
import { ServerProcess } from '../support/server.mjs';
import { timeLimit } from '../support/time_limit.mjs';

const { SAWT_EXE: exe, SAWT_LINUX_PROGRAM: linux, SAWT_PROCESS_PROBE: probe } = process.env;
const scratch = scratchFolder().path;
const here = (/** @type {string} */ path) => fileURLToPath(new URL(path, import.meta.url));

/** @type {ServerProcess[]} */
const servers = [];
after(() => Promise.all(servers.map((server) => server.end())));

/** @param {string} name @returns {string} a new folder whose name is in no single Windows code page */
function folderFor(name) {
  const path = join(scratch, `ورشة الخليل é ${name}`);
  mkdirSync(path);
  return path;
}

/** @param {string} program @param {string[]} args @param {import('node:child_process').SpawnSyncOptions} [options] */
const run = (program, args, options) =>
  spawnSync(program, args, { timeout: timeLimit(120_000), maxBuffer: 2 ** 28, ...options });

/** @type {(...args: Parameters<run>) => Buffer} the standard output of a command that must succeed */
function outputOf(program, args, options) {
  const { status, stdout, stderr } = run(program, args, options);
  assert.equal(status, 0, `${args.join(' ').slice(0, 200)}: ${stderr}`);
  return stdout;
}

/** @param {string[]} args of `sawt serve` @param {string} [program] */
async function serve(args, program = windows) {
  const server = new ServerProcess(args, { build: program });
  servers.push(server);
  assert.ok(await server.ready, server.stderr);
  return server;
}

/** Lets people vote, audits every receipt so far against the log, and kills the server. */
async function voteOn(/** @type {Season} */ workshop, /** @type {string} */ program) {
  const server = await serve(workshop.words, program);
  const gone = workshop.enter(await workshop.served(server));
  await workshop.receiptsAre(50, server);
  await server.end();
  for (const person of workshop.people) person.leave();
  await gone;
}

test('the executable needs only DLLs of Windows', () => {
  const headers = execFileSync('llvm-objdump', ['-p', exe], { encoding: 'utf8', maxBuffer: 2 ** 28 });
  const needed = [...headers.matchAll(/DLL Name: (\S+)\.dll/gi)].map(([, name]) => name.toLowerCase());
  const system = 'advapi32 bcrypt crypt32 iphlpapi kernel32 mswsock ole32 powrprof shell32 user32 ws2_32'.split(' ');
  assert.ok(needed.includes('kernel32'));
  assert.deepEqual(
    needed.filter((name) => !system.includes(name) && !name.startsWith('api-ms-win-crt-')),
    [],
  );
  const resources = execFileSync('wrestool', ['--list', exe], { encoding: 'utf8' });
  for (const type of [14, 16, 24]) assert.match(resources, new RegExp(`--type=${type} `)); // icon, version, manifest
});

test('every counting case has the same result as on Linux', () => {
  const cwd = here('../counting/cases');
  const cases = readdirSync(cwd).filter((name) => name.endsWith('.json'));
  assert.ok(cases.length >= 100);
  const [got, expected] = [windows, linux].map((program) => String(outputOf(program, ['count', ...cases], { cwd })));
  assert.deepEqual(got.split('\n'), expected.split('\n'));
});

test('an Arabic data folder moves both ways, also after a kill', async () => {
  const workshop = new Season(folderFor('moving'), chances(1));
  for (const program of [windows, linux, windows]) await voteOn(workshop, program);
  await workshop.lastLife();
  const args = ['export', workshop.code, '--data', workshop.data];
  assert.deepEqual(outputOf(windows, args), outputOf(linux, args));
});

test('every export equals that of Linux, in a file and on standard output', async () => {
  const folder = folderFor('exports');
  execFileSync('tar', ['-xzf', here('../releases/data/0.2.0.tar.gz'), '-C', folder]);
  const database = readdirSync(folder, { recursive: true }).find((name) => name.endsWith('sawt.db'));
  const data = join(folder, database, '..');
  const server = await serve(['--data', data]);
  const { workshops } = await server.ready;
  await server.end('SIGTERM');
  assert.ok(workshops.length > 0);

  /** The check page depends on how hard its build compressed. @param {Buffer} zip */
  const withoutCheckPage = (zip) =>
    need('fflate').unzipSync(zip, { filter: ({ name }) => !name.endsWith('/check.html') });
  const file = join(folder, 'النتائج');
  for (const { code } of workshops) {
    for (const format of ['jsonl', 'csv', 'xlsx', 'report', 'votes', 'strategy', 'hand-over', 'agenda']) {
      const args = ['export', code, '--data', data, '--format', format];
      const content = format === 'hand-over' ? withoutCheckPage : (/** @type {Buffer} */ bytes) => bytes;
      const expected = content(outputOf(linux, args));
      assert.ok(isDeepStrictEqual(content(outputOf(windows, args)), expected), format);
      outputOf(windows, [...args, '-o', file]);
      assert.ok(isDeepStrictEqual(content(readFileSync(file)), expected), format);
    }
    const input = outputOf(linux, ['export', code, '--data', data, '--format', 'hand-over']);
    const [got, expected] = [windows, linux].map((program) => run(program, ['verify', '-', '--json'], { input }));
    assert.deepEqual(
      [got.status, JSON.parse(String(got.stdout))],
      [expected.status, JSON.parse(String(expected.stdout))],
    );
  }
  const temporary = readdirSync(join(process.env.WINEPREFIX, 'drive_c/users'), { recursive: true });
  assert.deepEqual(
    temporary.filter((name) => /Temp\/sawt-/.test(name)),
    [],
  );
});

test('a data folder has one server and private keys, and can be backed up meanwhile', async () => {
  const folder = folderFor('lock');
  const data = join(folder, 'بيانات');
  renameSync(writeAgenda(folder), join(folder, 'جدول.json'));
  const first = await serve([join(folder, 'جدول.json'), '--data', data]);
  const second = run(windows, ['serve', '--data', data, '--listen', '127.0.0.1:0']);
  assert.equal(second.status, 2);
  assert.match(String(second.stderr), /another server is running on the data folder .*بيانات \(process \d+\)/);

  const copy = join(folder, 'نسخة');
  assert.match(String(outputOf(windows, ['backup', copy, '--data', data])), /holds 1 workshop/);
  // Wine stores an access control list as Unix permissions, and gives the group what the owner has.
  for (const name of ['', 'admin-key', 'log-key', 'sawt.db']) {
    for (const parent of [data, copy]) assert.equal(statSync(join(parent, name)).mode & 0o007, 0, name);
  }
  assert.equal(statSync(join(data, 'sawt.db-wal')).mode & 0o007, 0);
  await first.end('SIGTERM');
  assert.doesNotMatch(first.stderr, /other users can read/);

  chmodSync(join(copy, 'log-key'), 0o644);
  const exposed = await serve(['--data', copy]);
  await exposed.end('SIGTERM');
  assert.match(exposed.stderr, /other users can read the keys in .* \(log-key\)/);
});

test('a killed server starts again on its port', async () => {
  const data = folderFor('port');
  const first = await serve(['--data', data]);
  const { listen } = await first.ready;
  await (await fetch(`http://${listen}/healthz`)).text();
  await first.end();
  const second = new ServerProcess(['--data', data], { build: windows, listen });
  servers.push(second);
  assert.equal((await second.ready)?.listen, listen, second.stderr);
});

test('closing the console window stops the server cleanly', async () => {
  const data = join(folderFor('console'), 'data');
  const server = await serve(['--data', data]);
  outputOf('wine', [probe, 'close-console', readFileSync(join(data, 'sawt.lock'), 'utf8').trim()]);
  assert.equal((await server.ended).code, 0);
  assert.match(server.stderr, /stopping: finishing pending writes/);
});

test('a crashed process restarts with its arguments', () => {
  const words = ['كلمة', 'two words', 'a "quote"', 'C:\\folder\\', '\\"', ''];
  for (const how of ['fault', 'abort']) {
    const file = join(folderFor(how), 'left-out');
    const printed = String(run('wine', [probe, how, file, ...words]).stdout).split('\n');
    assert.deepEqual(printed.slice(1, -1), ['print', file, ...words]);
    assert.equal(readFileSync(file, 'utf8'), 'crashed\n');
  }
});

test('PostgreSQL is refused by name', () => {
  const address = 'postgres://127.0.0.1/sawt';
  for (const args of [
    ['serve', '--log', address],
    ['backup', address],
  ]) {
    const { status, stderr } = run(windows, args, { cwd: scratch });
    assert.notEqual(status, 0);
    assert.match(String(stderr), /this build of Sawt has no PostgreSQL support/);
  }
});
