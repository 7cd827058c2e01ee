// `sawt count`, `sawt export` and the download routes, as people call them.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { sampleAgenda } from '../support/agenda.mjs';
import { Facilitator, Voter } from '../support/client.mjs';
import { request } from '../support/http.mjs';
import { commandOutput, program, runCommand } from '../support/program.mjs';
import { Server } from '../support/server.mjs';

/** @type {any} */
let running;
before(async () => {
  running = await Server.start(sampleAgenda);
  const desk = await Facilitator.open(running);
  const voter = new Voter(running, 'makers');
  await Promise.all([voter.start(), desk.act('open', { item: 'one' })]);
  voter.cast('one', { choice: 'b' });
  await voter.settled();
  const id = '-A1-B1-C1-D1-E1-F1';
  desk.connection.send({ type: 'act', id, do: 'close', item: 'one' });
  await desk.connection.waitFor('a reply to close', (message) => message.id === id);
  voter.stop();
  desk.close();
});
after(() => running.stop());

/** @param {string} path @param {string} [key] */
async function download(path, key = running.keys.organiser) {
  const answer = await request(running, `/api/workshops/${running.code}/${path}`, { key });
  return { status: answer.status, text: await answer.text(), name: answer.headers.get('content-disposition') };
}

/** @param {string[]} options */
const exported = (...options) =>
  runCommand(['export', running.code, '--data', join(running.folder, 'data'), ...options], { encoding: 'utf8' });

test('count takes its options before or after the file, and reads Notepad’s UTF-8 from standard input', () => {
  const text = readFileSync(new URL('samples/site.toi', import.meta.url), 'utf8');
  const input = Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`);
  const args = ['count', '--method', 'borda', '--param', 'start=0.5', '-', '--seats', '2'];
  const result = JSON.parse(String(commandOutput(args, { input })));
  assert.deepEqual(result.params, { seats: 2, start: '0.5' });
  assert.deepEqual(result.scores, { 1: '25/2', 2: '29/2', 3: '27/2' });
});

test('count warns on standard error and still prints the result', () => {
  const file = { format: 'sawt-count-case/1', method: 'plurality', options: ['a'], params: { seat: 2 }, ballots: [] };
  const { status, stdout, stderr } = runCommand(['count', '-'], { input: JSON.stringify(file), encoding: 'utf8' });
  assert.equal(status, 0);
  assert.deepEqual(JSON.parse(String(stdout)).winners, []);
  assert.match(String(stderr), /warning: params\.seat is not a parameter/);
});

test('count refuses a file over the limit', () => {
  const file = join(running.folder, 'huge.blt');
  writeFileSync(file, '');
  truncateSync(file, 2 ** 28 + 1);
  const { status, stderr } = runCommand(['count', file]);
  assert.equal(status, 2);
  assert.match(String(stderr), /at most 268435456/);
});

// Sanitizers reserve far more address space than any such cap.
if (!process.env.SAWT_SANITIZE)
  test('under a memory cap, ballots are counted and other bulk gets a clear error', () => {
    const file = join(running.folder, 'large.json');
    const capped = (/** @type {string} */ members) => {
      writeFileSync(file, `{"format":"sawt-count-case/1","method":"plurality","options":["a"],${members}}`);
      return spawnSync('sh', ['-c', 'ulimit -v 300000; exec "$0" count "$1"', program, file], { encoding: 'utf8' });
    };
    const list = `[${'{"choice":"a"},'.repeat(1_500_000)}{}]`;
    assert.equal(JSON.parse(capped(`"ballots":${list}`).stdout).scores.a, 1_500_000);
    const { status, stderr } = capped(`"ballots":[],"source":${list}`);
    assert.equal(status, 1);
    assert.match(stderr, /not enough memory/);
  });

test('the route and the command give the same ballot file, which counts to the same winner', async () => {
  for (const [format, extension] of Object.entries({ blt: 'blt', preflib: 'soi', abif: 'abif' })) {
    const { text, name } = await download(`ballots?format=${format}&item=one&round=1`);
    assert.equal(name, `attachment; filename="sawt-${running.code}-one-1.${extension}"`);
    assert.equal(exported('--format', format, '--item', 'one').stdout, text);
    assert.deepEqual(JSON.parse(String(commandOutput(['count', '-'], { input: text }))).winners, ['b']);
  }
});

test('a ballot file that cannot be made is refused with the reason', async () => {
  for (const [query, status, reason] of [
    ['format=xls&item=one', 400, 'bad-message'],
    ['format=blt&item=one&round=x', 400, 'bad-message'],
    ['format=blt&item=none', 404, 'unknown-item'],
    ['format=abif&item=points', 409, 'round-not-closed'],
    ['format=pabulib&item=one', 409, 'format-does-not-fit'],
  ]) {
    const answer = await download(`ballots?${query}`);
    assert.deepEqual([answer.status, JSON.parse(answer.text).error.reason], [status, reason]);
  }
  assert.equal((await download('ballots?format=blt&item=one', running.keys.stage)).status, 401);
  assert.match(String(exported('--format', 'blt').stderr), /--item/);
  assert.equal(exported('--format', 'csv', '--item', 'one').status, 2);
});

test('without --format the extension decides, and any other name gets the log', () => {
  const start = (/** @type {string} */ name, /** @type {string[]} */ ...options) => {
    const file = join(running.folder, name);
    assert.equal(exported('-o', file, ...options).status, 0);
    return readFileSync(file, 'utf8');
  };
  assert.match(start('out.XLSX'), /^PK/);
  assert.match(start('out.csv'), /^\uFEFFentry,/);
  assert.match(start('out.blt', '--item', 'one'), /^4 1\n1 2 0\n/);
  const log = start('out.jsonl');
  assert.deepEqual([start('out.json'), start('out.dat'), start('log.csv', '--format', 'jsonl')], [log, log, log]);
});

test('the CSV delimiter can be chosen, and ids are guarded against formulas', async () => {
  const { text } = await download('log.csv?lang=fr&delimiter=comma');
  assert.match(text, /^entry,time,/);
  assert.ok(text.includes(",'-A1-B1-C1-D1-E1-F1,"));
  assert.match(String(exported('--format', 'csv', '--delimiter', 'tab').stdout), /^\uFEFFentry\ttime\t/);
  assert.equal((await download('log.csv?delimiter=x')).status, 400);
  assert.equal(exported('--format', 'csv', '--delimiter', 'x').status, 2);
});
