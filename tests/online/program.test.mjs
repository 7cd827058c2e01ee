// Sawt starts the tunnel program, restarts it, never leaves it running, and never takes it from a data folder.

import assert from 'node:assert/strict';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { computer } from '../cli/desktop_app.mjs';
import { agendaOf, vote } from '../releases/client.mjs';
import { admin, create } from '../support/http.mjs';
import { runAsync, scratchFolder } from '../support/program.mjs';
import { until } from '../support/until.mjs';
import { standIn, startLaptop } from './laptop.mjs';
import { useOwnNetwork } from './mock_service.mjs';

useOwnNetwork();

/** A process that nobody has waited for yet is a zombie. */
function isRunning(pid) {
  try {
    return !/\) [ZX] /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return false;
  }
}

test('the program runs without a shell while a workshop is online, and ends with Sawt', async (t) => {
  const folder = scratchFolder().path,
    program = standIn(),
    words = ['--tunnel-command', `${program.command} "$HOME; two words"`];
  let runs = 0;
  async function nextProgram(laptop) {
    const started = await until('a new tunnel', () => program.runs()[runs]);
    runs += 1;
    assert.deepEqual(started.words, [(await laptop.online()).port, '$HOME; two words']);
    return started.pid;
  }
  const ends = (pid) => until('the program has ended', () => !isRunning(pid));

  let laptop = await startLaptop(t, words, { folder });
  const workshops = [laptop.workshop.code];
  assert.equal((await laptop.online()).state, 'off');
  await laptop.online({ workshops });
  process.kill(await nextProgram(laptop), 'SIGKILL');
  const restarted = await nextProgram(laptop);
  await laptop.online({ workshops: [] });
  await ends(restarted);

  await laptop.online({ workshops });
  for (const signal of ['SIGKILL', 'SIGTERM']) {
    const pid = await nextProgram(laptop);
    await laptop.server.end(signal);
    await ends(pid);
    laptop = await startLaptop(t, words, { folder });
  }
});

test('a program that cannot start, and wrong options, are reported', async (t) => {
  const laptop = await startLaptop(t, ['--tunnel-command', 'no-such-tunnel {port}']);
  await laptop.online({ workshops: [laptop.workshop.code] });
  assert.match(
    (await laptop.reaches('it is down', ({ state }) => state === 'down')).message,
    /cannot run no-such-tunnel/,
  );
  for (const [pattern, ...words] of [
    [/USER@HOST/, '--tunnel-ssh=-v'],
    [/quotation mark/, '--tunnel-command', '"tunnel'],
    [/must be https/, '--online-url', 'http://vote.example.org'],
    [/needs no tunnel/, '--tunnel-command', 'true', '--public-url', 'https://vote.example.org'],
  ]) {
    const { code, stderr } = await runAsync(['serve', '--log', 'memory', '--data', laptop.folder, ...words]);
    assert.equal(code, 2);
    assert.match(stderr, pattern);
  }
});

test('a program that the data folder names is kept, and does not run', async (t) => {
  const first = await startLaptop(t, []),
    { command, runs } = standIn(),
    file = join(first.folder, 'data/online.json');
  await first.server.end();
  writeFileSync(file, JSON.stringify({ workshops: [first.workshop.code], command }));
  const laptop = await startLaptop(t, [], { folder: first.folder }),
    { state, cause, has_program, unconfirmed_program } = await laptop.online();
  assert.deepEqual([state, cause, has_program], ['down', 'no-program', false]);
  assert.deepEqual(unconfirmed_program, { ssh: '', remote_port: 8081 });
  assert.match(laptop.server.stderr, /online\.json .* is not run/);
  await laptop.online({ workshops: [] });
  assert.equal(JSON.parse(readFileSync(file)).command, command);
  assert.deepEqual(runs(), []);
});

test('the desktop app runs a program of 0.4.0 once it is confirmed, and then keeps it outside the data folder', async (t) => {
  const machine = computer(t),
    { command, runs } = standIn(),
    file = join(machine.folder, 'data/online.json');
  let app = await machine.open();
  const online = async (changes) => (await admin(app.ready, 'online', changes)).json(),
    workshops = [(await create(app.ready, agendaOf([vote('poll')]))).code];
  async function restart(change) {
    app.child.kill();
    await app.ended;
    change?.();
    app = await machine.open();
  }
  await restart(() => writeFileSync(file, JSON.stringify({ workshops, command })));
  const { unconfirmed_program } = await online();
  assert.deepEqual([unconfirmed_program.command, runs()], [command, []]);
  assert.equal((await online(unconfirmed_program)).unconfirmed_program, undefined);
  await until('it runs', () => runs().length === 1);
  assert.equal(JSON.parse(readFileSync(file)).command, '');

  const foreign = standIn();
  await restart(() => writeFileSync(file, JSON.stringify({ workshops, command: foreign.command })));
  await until('the confirmed one runs again', () => runs().length === 2);
  assert.deepEqual(foreign.runs(), []);
});

test('a link in a data folder cannot make the server write to another file', async (t) => {
  const { path } = scratchFolder(),
    victim = join(path, 'notes');
  writeFileSync(victim, 'mine');
  for (const name of ['sawt.lock', 'left-out']) {
    const data = scratchFolder().path;
    symlinkSync(victim, join(data, name));
    const { code, stderr } = await runAsync(['serve', '--data', data, '--listen', '127.0.0.1:0']);
    assert.deepEqual([code, stderr.includes(`${name} is a symbolic link`)], [2, true]);
  }
  const laptop = await startLaptop(t, []);
  symlinkSync(victim, join(laptop.folder, 'data/online.json.new'));
  assert.equal((await laptop.online({ url: 'https://vote.example.test' })).url, 'https://vote.example.test');
  assert.equal(readFileSync(victim, 'utf8'), 'mine');
});
