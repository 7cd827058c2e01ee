// Archiving makes a workshop read-only, and deleting removes it without disturbing the others.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { compareRounds } from '../../web/recount/compare.js';
import { replay } from '../../web/recount/replay.js';
import { facilitator, server, voters } from '../browser/room/suite.mjs';
import { agendaOf, poll } from '../support/agenda.mjs';
import { admin, call, create, outcome } from '../support/http.mjs';
import { program } from '../support/program.mjs';
import { until } from '../support/until.mjs';

const post = (workshop, route, body = {}, key) => call(workshop, route, body, { key });
const hello = async (workshop, token) =>
  (await post(workshop, 'hello', { type: 'hello', role: 'voter' }, token)).json();

test('an archived workshop refuses joins and commands, also after a restart, and can be restored', async (t) => {
  const running = await server(t, agendaOf([poll('one'), poll('two')]));
  const console = await facilitator(t, running);
  const [voter] = await voters(t, running, [null]);
  await console.act('open', { item: 'one' });
  voter.cast('one', { choice: 'a' });
  await voter.settled();
  const refused = await post(running, 'archive');
  assert.deepEqual(await outcome(refused.clone()), [409, 'bad-act']);
  assert.match((await refused.json()).error.text, /still open/);
  await console.act('close', { item: 'one' });
  assert.deepEqual(await outcome(post(running, 'archive', {}, running.keys.organiser)), [401, 'wrong-key']);
  assert.equal((await post(running, 'archive')).status, 200);
  await console.connection.waitFor('the console is told', ({ workshop }) => workshop?.archived);
  await assert.rejects(console.act('open', { item: 'two' }), /refused: archived/);

  await running.kill();
  await running.restart();
  assert.equal((await running.workshops())[0].archived, true);
  const log = await running.log('jsonl');
  assert.equal((await hello(running, 'f'.repeat(32))).reason, 'archived');
  const cast = { type: 'cast', id: 'ballot-01', item: 'two', round: 1, ballot: { choice: 'a' } };
  assert.equal((await (await post(running, 'cast', cast, 'f'.repeat(32))).json()).reason, 'archived');
  assert.ok((await hello(running, voter.token)).mine.one.code, 'a participant can still read the receipt');
  assert.equal(await running.log('jsonl'), log);

  execFileSync(program, ['verify', '-', '--key', running.ready.workshops[0].log_key], { input: log });
  const recount = replay(log);
  assert.deepEqual([recount.faults, recount.refusals], [[], []]);
  for (const { differences } of compareRounds(recount, await running.results())) assert.deepEqual(differences, []);
  assert.match(await running.log('csv'), /,close,[^]*,archive,/);
  assert.match(await running.get(`/api/workshops/${running.code}/report.html`, running.keys.organiser), /archived/i);

  await (await facilitator(t, running)).act('unarchive');
  assert.equal((await hello(running, 'f'.repeat(32))).type, 'welcome');
});

test('deleting needs the admin key, the code and an archived or sample workshop', async (t) => {
  const running = await server(t, agendaOf([poll('one')]));
  const { code } = running,
    { admin_key } = running.ready;
  assert.deepEqual(await outcome(post(running, 'delete', { again: code }, admin_key)), [409, 'not-archived']);
  await post(running, 'archive');
  assert.deepEqual(await outcome(post(running, 'delete', { again: code })), [401, 'wrong-key']);
  for (const body of [{}, [], { again: '000000' }, { again: Number(code) }])
    assert.deepEqual(await outcome(post(running, 'delete', body, admin_key)), [400, 'wrong-confirmation']);
  assert.deepEqual(await outcome(admin(running.ready, `workshops/${code}/delete`)), [405, 'wrong-method']);
  assert.equal((await running.workshops()).length, 1);
  assert.equal((await post(running, 'delete', { again: code }, admin_key)).status, 200);
  assert.deepEqual(await running.workshops(), []);
});

test('deleting a workshop in the middle of a vote erases it and loses no ballot of another', async (t) => {
  const running = await server(t, agendaOf([poll('kept')]));
  const doomed = await create(running.ready, agendaOf([poll('xylophone')], { sample: true }));
  const [staying, leaving] = await Promise.all([running, doomed].map((one) => voters(t, one, Array(10).fill(null))));
  await (await facilitator(t, running)).act('open', { item: 'kept' });
  const console = await facilitator(t, doomed);
  await console.act('open', { item: 'xylophone' });

  let deleted = null;
  const deleting = post(doomed, 'delete', { again: doomed.code }, running.ready.admin_key).then(
    (answer) => (deleted = answer),
  );
  for (let turn = 0; turn < 100 && (deleted === null || turn < 3); turn += 1) {
    for (const voter of leaving) voter.cast('xylophone', { choice: 'a' });
    for (const voter of staying) voter.cast('kept', { choice: 'b' });
    await until('the ballots have receipts', () => staying.every(({ receipts }) => receipts.size > turn));
  }
  assert.equal((await deleting).status, 200);
  assert.deepEqual(
    staying.flatMap(({ refusals }) => refusals),
    [],
  );
  assert.equal(
    (await console.connection.waitFor('the console is sent away', ({ type }) => type === 'bye')).reason,
    'unknown-workshop',
  );
  leaving.forEach((voter) => voter.stop());

  const data = join(running.folder, 'data');
  for (const name of readdirSync(data)) {
    const bytes = readFileSync(join(data, name));
    for (const trace of ['xylophone', doomed.keys.facilitator])
      assert.ok(!bytes.includes(trace), `${trace} in ${name}`);
  }
  assert.equal(readFileSync(join(data, 'deleted-codes'), 'utf8'), `${doomed.code}\n`);
  await running.kill();
  await running.restart();
  assert.deepEqual(
    (await running.workshops()).map(({ code }) => code),
    [running.code],
  );
  const [vote] = (await running.results()).items;
  await (await facilitator(t, running)).act('close', { item: vote.id });
  assert.equal((await running.results()).items[0].rounds[0].result.scores.b, 10);
});
