// Images and the participant list in PostgreSQL: on several nodes, through the migration of a released database, and in moves to and from a folder.

import assert from 'node:assert/strict';
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { gunzipSync } from 'node:zlib';

import { Databases, tool } from '../nodes/databases.mjs';
import { deskAt, Node, startNodes, stopNodes } from '../nodes/nodes.mjs';
import { assertServesLog, checkCodesAt, recordedKeysIn } from '../nodes/recorded.mjs';
import { sampleAgenda } from '../support/agenda.mjs';
import { call, create, outcome } from '../support/http.mjs';
import { runAsync, scratchFolder } from '../support/program.mjs';
import { firstWorkshop, startProcess } from '../support/server.mjs';
import { until } from '../support/until.mjs';
import { assertLacks, assertServes, download, post, upload } from './client.mjs';
import { hashOf, imageOf, jpeg } from './jpeg.mjs';

process.setMaxListeners(0); // each scratch folder has one

let databases;
before(async () => (databases = await Databases.start({ servers: 1 })));
after(() => databases.stop());

async function database(name) {
  await databases.primary.sql(`create database ${name} owner sawt`);
  return databases.address(databases.all, name);
}

async function nodeOf(t, address, data) {
  const node = await new Node(['--log', address, '--one-copy'], data).start();
  t.after(() => node.end());
  return node;
}

const query = async (address, sql) => (await tool('psql', '-XqtA', '-c', sql, address)).trim();

async function succeeds(...words) {
  const { code, stderr } = await runAsync(words);
  assert.equal(code, 0, stderr);
}

test('three nodes migrate the database of 0.2.0 at once, and each serves the images of the others', async (t) => {
  const { path } = scratchFolder(),
    address = await database('released'),
    recorded = (ending) => gunzipSync(readFileSync(new URL(`../nodes/earlier/0.2.0.sql.${ending}`, import.meta.url))),
    images = [1, 2, 3].map((seed) => jpeg(seed, { bytes: 700 * 1024 }));
  chmodSync(path, 0o755);
  writeFileSync(join(path, 'dump.sql'), recorded('gz'));
  await tool('psql', '-Xq', '-v', 'ON_ERROR_STOP=1', '-f', join(path, 'dump.sql'), address);
  const nodes = await Promise.all(images.map((_, i) => nodeOf(t, address, recordedKeysIn(join(path, `node${i}`)))));
  for (const { ready } of nodes) await assertLacks(firstWorkshop(ready), images[0]);
  assert.equal(await query(address, 'select format from sawt.log'), '1', 'nodes of 0.2.0 can still serve');

  await Promise.all(nodes.map(({ ready }, i) => upload(firstWorkshop(ready), images[i])));
  assert.equal(await query(address, 'select format from sawt.log'), '2');
  await nodes[0].end('SIGKILL');
  await query(address, "select pg_terminate_backend(pid) from pg_stat_activity where application_name like '% blobs'");
  await nodes[0].start();
  for (const node of nodes) {
    await assertServes(firstWorkshop(node.ready), ...images);
    await assertServesLog(node, String(recorded('jsonl.gz')));
    assert.deepEqual(await checkCodesAt(node), JSON.parse(recorded('json.gz')).checkCodes);
  }
});

test('images move from a folder to a database and back, are copied there, and go with their workshop', async (t) => {
  const { path } = scratchFolder(),
    address = await database('moved'),
    [data, back, file] = ['data', 'back', 'agenda.json'].map((name) => join(path, name)),
    shared = ['--data', data, '--log', address, '--one-copy'],
    page = jpeg(4);
  writeFileSync(
    file,
    JSON.stringify({ ...sampleAgenda, items: [{ id: 'page', kind: 'slide', title: 'Page', image: imageOf(page) }] }),
  );
  const { server, workshop } = await startProcess(t, [file, '--data', data]);
  await upload(workshop, page);
  await server.end('SIGTERM');
  await succeeds('backup', address, '--data', data, '--one-copy');

  const nodes = [await nodeOf(t, address, data), await nodeOf(t, address, data)],
    copy = { ...(await create(nodes[0].ready, { copy: workshop.code })), listen: nodes[1].ready.listen };
  await until('the second node serves the copy', async () => (await download(copy, hashOf(page))).ok);
  await succeeds('backup', back, ...shared);
  const { listen } = (await startProcess(t, ['--data', back])).ready;
  for (const { code } of [workshop, copy]) await assertServes({ listen, code }, page);

  await Promise.all(nodes.map((node) => node.end('SIGTERM')));
  await succeeds('take-out', workshop.code, '-o', join(path, 'log.jsonl'), '--again', workshop.code, ...shared);
  assert.equal(await query(address, 'select workshop from sawt.blob'), copy.code);
});

test('an upload is confirmed only once a standby has it, and is served after a failover', async (t) => {
  const cluster = await Databases.start(),
    nodes = await startNodes(cluster, 2),
    [first, second] = nodes.map(({ ready }) => firstWorkshop(ready)),
    [kept, unconfirmed] = [jpeg(5), jpeg(6)];
  t.after(() => stopNodes(nodes).then(() => cluster.stop()));
  await upload(first, kept);
  await assertLacks(second, unconfirmed); // opens the connection that reads images
  for (const standby of cluster.standbys) standby.signal('SIGSTOP');
  assert.deepEqual(await outcome(post(first, unconfirmed)), [503, 'not-saving']);
  for (const standby of cluster.standbys) standby.signal('SIGCONT');

  await cluster.primary.kill();
  await cluster.failOver();
  await until('the upload is accepted when it is repeated', async () => (await post(second, unconfirmed)).ok);
  await assertServes(second, kept, unconfirmed);
});

test('of two nodes that save one edition of the participant list, one wins, and a backup has its list', async (t) => {
  const { path } = scratchFolder(),
    address = await database('listed'),
    data = recordedKeysIn(join(path, 'data')),
    file = join(path, 'agenda.json');
  writeFileSync(file, JSON.stringify({ ...sampleAgenda, settings: { admission: 'cards' } }));
  const first = await new Node([file, '--log', address, '--one-copy'], data).start();
  t.after(() => first.end());
  await (await deskAt(t, first)).act('cards', undefined, { count: 2 });
  const both = [first, await nodeOf(t, address, data)].map(({ ready }) => firstWorkshop(ready)),
    rowsOf = (i) => [{ card: 1, name: `Listed-name-${i}` }],
    answers = await Promise.all(both.map((at, i) => call(at, 'roster', { edition: 0, rows: rowsOf(i) }))),
    statuses = answers.map(({ status }) => status);
  assert.deepEqual([...statuses].sort(), [200, 409]);
  await succeeds('backup', join(path, 'back'), '--data', data, '--log', address, '--one-copy');
  for (const at of [...both, (await startProcess(t, ['--data', join(path, 'back')])).workshop])
    assert.deepEqual(await (await call(at, 'roster')).json(), { edition: 1, rows: rowsOf(statuses.indexOf(200)) });
  assert.equal(await query(address, "select position('Listed-name' in bytes) from sawt.blob"), '0');
});
