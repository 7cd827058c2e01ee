// Images on one server: the routes and their limits, and what happens to images when a workshop is killed, backed up,
// copied or removed.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { Shim } from '../faults/shim.mjs';
import { closedRounds } from '../releases/client.mjs';
import { releases } from '../releases/recorded.mjs';
import { admin, call, create, outcome } from '../support/http.mjs';
import { test } from '../support/long_cases.mjs';
import { runAsync, scratchFolder } from '../support/program.mjs';
import { startProcess } from '../support/server.mjs';
import { assertLacks, assertServes, download, post, upload } from './client.mjs';
import { hashOf, imageOf, jpeg } from './jpeg.mjs';

process.setMaxListeners(0); // each scratch folder has one

const [page, thumbnail, picture, logo, unused] = [1, 2, 3, 4, 5].map((seed) => jpeg(seed, { bytes: 30_000 }));
const used = [page, thumbnail, picture, logo];
const agenda = {
  sawt: 1,
  title: 'Sample',
  languages: ['en'],
  sample: true,
  branding: { logos: [imageOf(logo)] },
  items: [
    { id: 'page', kind: 'slide', title: 'Page', image: imageOf(page, thumbnail) },
    {
      ...{ id: 'design', kind: 'vote', method: 'plurality', title: 'Design' },
      options: [
        { id: 'a', text: 'A', image: imageOf(picture) },
        { id: 'b', text: 'B', image: imageOf(jpeg(99)) }, // never uploaded
      ],
    },
  ],
};

async function served(t, { settings, with_shim = false, words = [] } = {}) {
  const { path } = scratchFolder(),
    data = join(path, 'data'),
    shim = with_shim ? new Shim(data, join(path, 'control')) : null;
  writeFileSync(join(path, 'agenda.json'), JSON.stringify({ ...agenda, settings }));
  return {
    path,
    data,
    shim,
    ...(await startProcess(t, [join(path, 'agenda.json'), '--data', data, ...words], { env: shim?.env })),
  };
}

const isInFolder = (folder, text) =>
  readdirSync(folder).some((name) => readFileSync(join(folder, name)).includes(text));

test('an image is served by its hash, without a key or the long code, and only in its workshop', async (t) => {
  const { ready, workshop } = await served(t, { settings: { long_code: true } });
  await assertLacks(workshop, page);
  await upload(workshop, page, page);
  await Promise.all(Array.from({ length: 20 }, () => assertServes(workshop, page)));
  const { headers } = await download(workshop, hashOf(page));
  assert.equal(headers.get('content-type'), 'image/jpeg');
  assert.equal(headers.get('x-content-type-options'), 'nosniff');
  assert.match(headers.get('cache-control'), /immutable/);
  await assertLacks(await create(ready, agenda), page);
  for (const name of ['roster', hashOf(page).toUpperCase(), `${hashOf(page)}/x`])
    assert.deepEqual(await outcome(download(workshop, name)), [404, 'unknown-image']);
});

test('a file that is not a complete JPEG within the limits is refused, and nothing is stored', async (t) => {
  const { workshop } = await served(t),
    small = jpeg(6);
  await upload(workshop, jpeg(7, { bytes: 700 * 1024 }), jpeg(8, { width: 1920, height: 8 }));
  for (const [bytes, expected] of [
    [Buffer.alloc(0), [400, 'not-a-jpeg']],
    [Buffer.from('<svg xmlns="http://www.w3.org/2000/svg"/>'), [400, 'not-a-jpeg']],
    [Buffer.from('\xff\xd8\xff<html>', 'latin1'), [400, 'not-a-jpeg']],
    ...[3, 50, 120, small.length - 2].map((end) => [small.subarray(0, end), [400, 'not-a-jpeg']]),
    [jpeg(7, { bytes: 700 * 1024 + 1 }), [413, 'image-too-big']],
    [jpeg(8, { width: 1921, height: 8 }), [413, 'image-too-big']],
    [jpeg(8, { width: 8, height: 1921 }), [413, 'image-too-big']],
  ]) {
    assert.deepEqual(await outcome(post(workshop, bytes)), expected);
    await assertLacks(workshop, bytes);
  }
  const { error } = await (await post(workshop, Buffer.from('text'), { language: 'ar' })).json();
  assert.match(error.text, /ليس صورة JPEG/);
  for (const body of [{}, [], 'data', { data: 7 }, { data: 'not base64' }])
    assert.deepEqual(await outcome(call(workshop, 'images', body)), [400, 'bad-message']);
  assert.deepEqual(await outcome(post(workshop, small, { key: workshop.keys.organiser })), [401, 'wrong-key']);
  assert.equal((await call(workshop, 'archive', {})).status, 200);
  assert.deepEqual(await outcome(post(workshop, small)), [409, 'archived']);
  await assertLacks(workshop, small);
});

test('a workshop holds 100 MB of images, and serves them all through a smaller cache', { long: true }, async (t) => {
  const { ready, workshop } = await served(t, { words: ['--log', 'memory'] }),
    large = (seed) => jpeg(seed, { width: 8, height: 8, bytes: 700_000 }),
    all = Array.from({ length: 142 }, (_, seed) => large(seed));
  await upload(workshop, ...all);
  assert.deepEqual(await outcome(post(workshop, large(142))), [409, 'images-full']);
  await upload(workshop, all[0], jpeg(0, { bytes: 600_000 }));
  await upload(await create(ready, agenda), large(142));
  await assertServes(workshop, ...all.slice(0, 60), all[0]);
});

test('an upload does not read the images that are already stored', { long: true }, async (t) => {
  const { server, workshop } = await served(t),
    reads = () => Number(/^syscr: (\d+)/m.exec(readFileSync(`/proc/${server.child.pid}/io`, 'utf8'))[1]),
    images = (from, count) =>
      Array.from({ length: count }, (_, i) => jpeg(from + i, { width: 8, height: 8, bytes: 8000 }));
  async function readsFor(batch) {
    const before = reads();
    await upload(workshop, ...batch);
    return reads() - before;
  }
  await upload(workshop, ...images(0, 100));
  const count = await readsFor(images(100, 20));
  assert.ok(count < 20 * 10, `${count} reads for 20 uploads`);
});

test('a full disk is named as the cause, leaves no half of a copy, and passes', { long: true }, async (t) => {
  const { ready, workshop, shim } = await served(t, { with_shim: true });
  shim.fail('ENOSPC');
  const answer = await post(workshop, page),
    { error } = await answer.json();
  assert.deepEqual([answer.status, error.reason], [503, 'not-saving']);
  assert.match(error.text, /image was not saved.*disk is full/);
  shim.heal();
  await assertLacks(workshop, page);
  await upload(workshop, ...used);

  shim.count();
  await create(ready, { copy: workshop.code });
  const middle = shim.calls >> 1;
  shim.fail('ENOSPC', middle, middle);
  assert.deepEqual(await outcome(admin(ready, 'workshops', { copy: workshop.code })), [503, 'not-saving']);
  const listed = await admin(ready, 'workshops');
  assert.equal((await listed.json()).workshops.length, 2);
});

test('images survive kill -9 and are in a backup', async (t) => {
  const { path, data, server, workshop } = await served(t);
  await upload(workshop, ...used);
  await server.end('SIGKILL');
  await assertServes((await startProcess(t, ['--data', data])).workshop, ...used);
  const backup = await runAsync(['backup', join(path, 'backup'), '--data', data]);
  assert.match(backup.stdout, /1 entries, 4 images, all verified/, backup.stderr);
  await assertServes((await startProcess(t, ['--data', join(path, 'backup')])).workshop, ...used);
});

test('a copy and a rehearsal get the images that they use, and keep them when the source is deleted', async (t) => {
  const { data, ready, workshop } = await served(t, { settings: { admission: 'cards' } });
  await upload(workshop, ...used, unused);
  const copy = await create(ready, { copy: workshop.code }),
    rehearsal = await create(ready, { copy: workshop.code, rehearsal: true }),
    admission = async (of) => (await (await call(of, 'agenda.json')).json()).settings?.admission ?? 'open';
  assert.deepEqual([await admission(copy), await admission(rehearsal)], ['cards', 'open']);
  assert.ok(isInFolder(data, 'test image 5.'));
  await assertServes(workshop, unused);
  assert.equal((await call(workshop, 'delete', { again: workshop.code }, { key: ready.admin_key })).status, 200);
  assert.ok(!isInFolder(data, 'test image 5.'));
  assert.equal((await download(workshop, hashOf(unused))).status, 404);
  for (const each of [copy, rehearsal]) {
    await assertServes(each, ...used);
    await assertLacks(each, unused);
  }
});

test('a copy that was killed halfway is completed when its request is repeated', { long: true }, async (t) => {
  const { data, server, ready, workshop, shim } = await served(t, { with_shim: true }),
    request = { copy: workshop.code, id: 'second-copy' };
  await upload(workshop, ...used);
  shim.count();
  await create(ready, { copy: workshop.code });
  shim.fail('kill before', shim.calls >> 1);
  await assert.rejects(admin(ready, 'workshops', request));
  await server.ended;
  const again = (await startProcess(t, ['--data', data])).ready;
  assert.equal(again.workshops.length, 3);
  const copy = await create(again, request);
  assert.ok(again.workshops.some(({ code }) => code === copy.code));
  await assertServes(copy, ...used);
});

test('take-out saves the images beside the log, and removes them from the folder', async (t) => {
  const { path, data, server, workshop } = await served(t),
    file = join(path, 'log.jsonl');
  await upload(workshop, page, unused);
  await server.end('SIGTERM');
  const { code, stderr } = await runAsync([
    'take-out',
    workshop.code,
    '--data',
    data,
    '-o',
    file,
    '--again',
    workshop.code,
  ]);
  assert.equal(code, 0, stderr);
  for (const bytes of [page, unused]) assert.deepEqual(readFileSync(`${file}.images/${hashOf(bytes)}.jpg`), bytes);
  assert.ok(!isInFolder(data, 'test image'));
});

for (const release of ['0.1.0', '0.2.0'])
  test(`the data of ${release} keeps its entries and check codes when its first image migrates it`, async (t) => {
    const { archive, expected } = releases.find(({ version }) => version === release),
      { path } = scratchFolder(),
      data = join(path, 'data'),
      format = () => readFileSync(join(data, 'sawt.db')).readUInt32BE(60);
    execFileSync('tar', ['-xzf', archive, '--no-same-owner', '-C', path]);
    const before = await startProcess(t, ['--data', data]);
    await assertLacks(before.workshop, page);
    await before.server.end('SIGTERM');
    assert.equal(format(), 2, 'without an image, release 0.2.0 can still open the folder');
    const migrating = await startProcess(t, ['--data', data]);
    await upload(migrating.workshop, page);
    await migrating.server.end('SIGKILL');
    const { ready, workshop } = await startProcess(t, ['--data', data]);
    assert.equal(format(), 3);
    assert.deepEqual(ready.workshops, [expected.workshop]);
    assert.equal(await (await call(workshop, 'checkpoint')).text(), expected.checkpoint);
    assert.deepEqual(closedRounds(await (await call(workshop, 'results')).text()), expected.rounds);
    await assertServes(workshop, page);
  });
