// A fault in the work of one room: that room ends with a sentence, and all others go on, at once and after the next start. What nothing
// can catch is brought about as well. The faults are those of faulty_words.cpp, each by a word that a voter writes.
//
//   SAWT_PROGRAM=… SAWT_FAULTY_WORDS=… node --test tests/faults/room_test.mjs

import assert from 'node:assert/strict';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { agendaOf } from '../support/agenda.mjs';
import { Connection, newId } from '../support/client.mjs';
import { get } from '../support/http.mjs';
import { runAsync, scratchFolder } from '../support/program.mjs';
import { startProcess } from '../support/server.mjs';
import { until } from '../support/until.mjs';

const LD_PRELOAD =
  process.env.SAWT_FAULTY_WORDS ??
  fileURLToPath(new URL('../../build/release/tests/faults/libfaulty_words.so', import.meta.url));
const env = { LD_PRELOAD, ASAN_OPTIONS: `${process.env.ASAN_OPTIONS ?? ''}:verify_asan_link_order=0` };

const client = ({ listen }, { code }, hello) =>
  Connection.open({ listen, code }, { lang: 'en', ...hello }, { headers: { 'accept-language': 'en' } });
const isWelcome = ({ type }) => type === 'welcome';

/** A vote of words that is open, and its first voter. */
async function opened(ready, workshop) {
  const desk = await client(ready, workshop, { role: 'facilitator', key: workshop.keys.facilitator });
  await desk.next(isWelcome);
  desk.send({ type: 'act', id: newId(), do: 'open', item: 'words' });
  await desk.next(({ type, do: what }) => type === 'change' && what === 'open');
  const voter = await client(ready, workshop, { role: 'voter', name: 'Sample' });
  await voter.next(isWelcome);
  return { desk, voter };
}

/** The answer to a ballot, or the close code. It has no time limit, because an endless loop is stopped by processor time. */
function casts(voter, word) {
  const id = newId(),
    answer = new Promise((done) => (voter.onMessage = (message) => message.id === id && done(message)));
  voter.send({ type: 'cast', id, item: 'words', round: 1, ballot: { words: [word] } });
  return Promise.race([answer, voter.closed.then((close) => ({ close }))]);
}

function hall(t, secrecy = 'pseudonymous') {
  const folder = scratchFolder();
  t.after(folder.remove);
  const data = join(folder.path, 'data');
  const files = ['Faulty', 'Sound'].map((title) => {
    const file = join(folder.path, `${title}.json`);
    const items = [{ id: 'words', kind: 'vote', method: 'words', title: 'In a word?', results: 'live', secrecy }];
    writeFileSync(file, JSON.stringify(agendaOf(items, { title })));
    return file;
  });
  return {
    folder: folder.path,
    data,
    async starts(...words) {
      const { server: life, ready } = await startProcess(t, [...files, '--data', data, ...words], { env });
      const named = (title) => ready.workshops.find((one) => JSON.stringify(one.title).includes(title));
      return { life, ready, faulty: named('Faulty'), sound: named('Sound') };
    },
    async stops(life) {
      assert.deepEqual(await life.end('SIGTERM'), { code: 0, signal: null }, life.stderr);
    },
  };
}

const isStopped = ({ type, reason, text }) =>
  type === 'bye' && reason === 'workshop-stopped' && text.includes('server error');

for (const kind of ['throw', 'memory'])
  test(`what a room throws (${kind}) stops that room with a sentence, and the others go on`, async (t) => {
    const { starts, stops } = hall(t);
    const { life, ready, faulty, sound } = await starts();
    const broken = await opened(ready, faulty),
      other = await opened(ready, sound);
    const { entry } = await casts(broken.voter, 'leather');
    assert.equal((await casts(broken.voter, `défaut ${kind}`)).close, 4500);
    await broken.desk.next(isStopped);
    await (await client(ready, faulty, { role: 'voter' })).next(isStopped);
    assert.match(life.stderr, new RegExp(`workshop ${faulty.code} was stopped after an internal error`));
    assert.equal((await casts(other.voter, 'leather')).type, 'receipt');

    const results = await get(ready, `/api/workshops/${faulty.code}/results`);
    assert.deepEqual([results.status, JSON.parse(results.text).error.reason], [503, 'workshop-stopped']);
    const log = await get(ready, `/api/workshops/${faulty.code}/log.jsonl`, faulty.keys.organiser);
    assert.equal(JSON.parse(log.text.split('\n')[entry - 1]).type, 'sealed');
    await stops(life);

    const again = await starts();
    assert.equal(again.ready.workshops.length, 2, 'what was never kept harms no later start');
    await stops(again.life);
  });

for (const kind of ['crash', 'abort', 'depth', 'endless'])
  test(`what nothing can catch (${kind}) costs the others a moment, and does not come again`, async (t) => {
    const { starts, stops, data, folder } = hall(t);
    const { life, ready, faulty, sound } = await starts();
    const broken = await opened(ready, faulty),
      other = await opened(ready, sound);
    const receipt = await casts(other.voter, 'leather');
    await casts(broken.voter, `défaut ${kind}`); // without an end: after twenty seconds of processor time

    // The same process, under the same address.
    for (let status = 0; status !== 200;)
      status = await get(ready, '/readyz').then(
        (answer) => answer.status,
        () => 0,
      );
    const proof = await get(ready, `/api/workshops/${sound.code}/proof?entry=${receipt.entry}`);
    assert.equal(proof.status, 200, 'what was acknowledged is there');
    const voter = await client(ready, sound, { role: 'voter' });
    await voter.next(isWelcome);
    assert.equal((await casts(voter, 'wool')).type, 'receipt');
    await (await client(ready, faulty, { role: 'voter' })).next(isStopped);
    assert.match(life.stderr, new RegExp(`workshop ${faulty.code} is quarantined`));
    assert.equal(life.child.exitCode, null);
    if (kind !== 'crash') return stops(life);

    const away = ['take-out', faulty.code, '--data', data, '-o', join(folder, 'taken.jsonl'), '--again', faulty.code];
    assert.match((await runAsync(away)).stderr, /another server is running/);
    await stops(life);
    const second = await starts();
    assert.equal(second.faulty, undefined, 'it stays out');
    await stops(second.life);
    const third = await starts('--retry', faulty.code);
    assert.equal(third.faulty.code, faulty.code);
    await stops(third.life);

    assert.equal((await runAsync(away.slice(0, -2))).code, 2, 'it asks, and nobody answers');
    assert.ok(!existsSync(join(folder, 'taken.jsonl')));
    const taken = await runAsync(away);
    assert.equal(taken.code, 0, taken.stderr);
    assert.equal(statSync(join(folder, 'taken.jsonl')).mode & 0o777, 0o600);
    const verdict = await runAsync(['verify', join(folder, 'taken.jsonl'), '--key', faulty.log_key]);
    assert.equal(verdict.code, 0, verdict.stdout);
    assert.match((await runAsync(['export', faulty.code, '--data', data])).stderr, /there is no workshop/);
    assert.ok(!readFileSync(join(data, 'sawt.db')).includes(faulty.keys.facilitator), 'nothing of it is left');
    assert.equal((await runAsync(away)).code, 2, 'a file that is there is never written over');
  });

test('a log that has a fault in it harms its downloads and its next start, and nothing else', async (t) => {
  const { starts, stops } = hall(t, 'named'); // downloads do not read an open sealed round
  const { life, ready, faulty } = await starts();
  const { voter } = await opened(ready, faulty);
  assert.equal((await casts(voter, 'défaut later')).type, 'receipt');
  const log = await get(ready, `/api/workshops/${faulty.code}/log.csv`, faulty.keys.organiser);
  assert.equal(log.status, 500);
  await until('the terminal says so', () => /a download of workshop \d+ could not be created/.test(life.stderr));
  assert.equal((await casts(voter, 'leather')).type, 'receipt', 'the room goes on');
  await stops(life);

  const again = await starts();
  assert.equal(again.ready.workshops.length, 1);
  await until('the terminal says so', () => again.life.stderr.includes(`workshop ${faulty.code} is quarantined`));
  await (await client(again.ready, faulty, { role: 'voter' })).next(isStopped);
  await stops(again.life);
});
