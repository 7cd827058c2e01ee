// Sawt starts the tunnel program, reads its address, restarts it, and never leaves it running.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { runAsync, scratchFolder } from '../support/program.mjs';
import { until } from '../support/until.mjs';
import { startLaptop } from './laptop.mjs';

const standIn = fileURLToPath(new URL('stand_in_tunnel.mjs', import.meta.url));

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
    record = join(folder, 'started programs'),
    words = ['--tunnel-command', `"${process.execPath}" "${standIn}" "${record}" {port} "$HOME; two words"`];
  let previous = '';
  async function nextProgram(laptop) {
    const status = await laptop.reaches(
        'a new tunnel',
        ({ state, address }) => state === 'connected' && address !== previous,
      ),
      started = JSON.parse(readFileSync(record, 'utf8').trim().split('\n').at(-1));
    previous = status.address;
    assert.equal(status.address, `https://tunnel-${started.pid}.example.org`);
    assert.deepEqual(started.words, [status.port, '$HOME; two words']);
    await until(
      'the console has the address',
      async () => (await laptop.link().catch(() => null))?.origin === previous,
    );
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
