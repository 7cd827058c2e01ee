// Workshop files and deletion with PostgreSQL, while three nodes are running.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { after, before, test } from 'node:test';

import { entriesOf } from '../kill/ledger.mjs';
import { Databases, tool } from '../nodes/databases.mjs';
import { startNodes, stopNodes } from '../nodes/nodes.mjs';
import { changesOf, FIRST_DAY, plannedDay, projectsOf, readRegister, record } from '../plan/register.mjs';
import { agendaOf, vote } from '../releases/client.mjs';
import { releases } from '../releases/recorded.mjs';
import { connect, Facilitator } from '../support/client.mjs';
import { admin, create } from '../support/http.mjs';
import { until } from '../support/until.mjs';
import * as sample from './workshops.mjs';

const { assertComplete, emptyServer, listed, logOf, open, prepare, save, workshopAt } = sample;

let databases, nodes;
before(async () => {
  databases = await Databases.start({ servers: 2 });
  nodes = await startNodes(databases, 3);
});
after(async () => {
  await stopNodes(nodes);
  await databases.stop();
});

test('a workshop goes from SQLite to PostgreSQL and back, twice', async (t) => {
  const { ready } = await emptyServer(t),
    { workshop: office, desk, cards } = await prepare(ready),
    { code } = office;
  assert.equal((await open(nodes[0].ready, await save(ready, code))).outcome, 'added');
  const halls = await Promise.all(nodes.map((node) => workshopAt(node.ready, code)));
  for (const hall of halls) await assertComplete(hall);
  const hall_desk = await Facilitator.open(halls[1]),
    voter = await connect(halls[2], { card: cards[0].code });
  await hall_desk.act('open', { item: 'priorities' });
  await voter.next(({ type }) => type === 'change');
  assert.equal((await voter.cast('priorities', { choice: 'a' })).type, 'receipt');
  await hall_desk.act('close', { item: 'priorities' });

  assert.equal((await open(ready, await save(nodes[2].ready, code))).outcome, 'updated');
  await desk.act('reveal', { item: 'priorities' });
  assert.equal((await open(nodes[1].ready, await save(ready, code))).outcome, 'updated');
  for (const hall of halls) assert.equal(entriesOf(await logOf(hall)), entriesOf(await logOf(office)));
  await hall_desk.act('archive');
  assert.equal((await sample.verified(halls[0], '--key', await sample.logKeyOf(halls[0]))).verdict, 'sound');
  await desk.act('hide', { item: 'priorities' });
  assert.equal((await open(nodes[2].ready, await save(ready, code))).error.reason, 'file-diverged');
});

test('a plan’s history continues in PostgreSQL, is the same at every node, and comes back', async (t) => {
  const { running: office } = await plannedDay(t),
    subject = projectsOf(await readRegister(office))[0].id,
    setCost = (at, cost) =>
      record(at, { changes: changesOf({ subject }, { cost }), from: FIRST_DAY, reason: 'Sample' });
  await record(office, { approve: { number: 1, body: 'Sample board', date: FIRST_DAY } });
  await setCost(office, '410000');
  assert.equal((await open(nodes[0].ready, await save(office.ready, office.code))).outcome, 'added');
  const halls = await Promise.all(nodes.map((node) => workshopAt(node.ready, office.code)));
  await record(halls[1], { issue: { number: 1, from: FIRST_DAY, to: FIRST_DAY } });
  await setCost(halls[2], '420000');
  const { ready } = await emptyServer(t);
  await open(ready, await save(nodes[0].ready, office.code));
  const plansAt = (at) => Promise.all(['version=1', 'report=1', ''].map((query) => readRegister(at, query))),
    returned = await plansAt(await workshopAt(ready, office.code));
  assert.deepEqual(
    returned.map(({ totals }) => totals.cost.upto),
    ['520000', '530000', '540000'],
  );
  for (const hall of halls) assert.deepEqual(await plansAt(hall), returned);
});

test('an imported workshop of 0.4.0 declares the newest log version once, with its first new entries', async () => {
  const { archive } = releases.find(({ version }) => version === '0.4.0'),
    { code } = await open(nodes[0].ready, execFileSync('tar', ['-xzOf', archive, 'cards.sawt'])),
    halls = await Promise.all(nodes.map((node) => workshopAt(node.ready, code))),
    linesAt = async (hall) => (await logOf(hall)).split('\n').filter((line) => line.includes('"entry":')),
    stored = await linesAt(halls[0]),
    desks = await Promise.all(halls.map((hall) => Facilitator.open(hall)));
  assert.doesNotMatch(stored.join('\n'), /"(format|version)":11/);
  assert.deepEqual(await linesAt(halls[1]), stored);

  await Promise.all(desks.map((desk) => desk.act('show', { view: 'black' })));
  const added = (await linesAt(halls[2])).slice(stored.length).map((line) => JSON.parse(line));
  assert.deepEqual(
    added.map(({ type, version }) => version ?? type),
    [11, 'show', 'show', 'show'],
  );
});

test('a workshop is deleted at every node while another one votes, and its code stays used', async () => {
  const { workshop } = await prepare(nodes[0].ready),
    { code } = workshop,
    file = await save(nodes[0].ready, code),
    watching = await Facilitator.open(await workshopAt(nodes[2].ready, code)),
    other = await create(nodes[2].ready, agendaOf([vote('poll')]));
  await (await Facilitator.open(other)).act('open', { item: 'poll' });
  const voter = await connect(other),
    deleting = admin(nodes[1].ready, `workshops/${code}/delete`, { again: code });
  for (const choice of 'abcabcabc') assert.equal((await voter.cast('poll', { choice })).type, 'receipt');
  assert.equal((await deleting).status, 200);
  assert.equal((await watching.connection.next(({ type }) => type === 'bye')).reason, 'unknown-workshop');

  await nodes[0].end();
  await nodes[0].start();
  for (const { ready } of nodes) {
    await until('the node has no such workshop', async () => (await listed(ready)).every((one) => one.code !== code));
    assert.equal((await open(ready, file)).error.reason, 'file-code-deleted');
  }
  assert.equal((await voter.cast('poll', { choice: 'b' })).type, 'receipt');
  const dump = await tool('pg_dump', ...databases.primary.words, '-n', 'sawt', '-T', 'sawt.deleted', 'sawt');
  assert.deepEqual(
    [other.code, code].map((one) => new RegExp(`^${one}\\t`, 'm').test(dump)),
    [true, false],
  );
});
