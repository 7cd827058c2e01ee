// Transparent logos: PNG files in the store and in the exports.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { unzipped } from '../plan/word_file.mjs';
import { agendaOf, vote } from '../releases/client.mjs';
import { call, outcome } from '../support/http.mjs';
import { firstWorkshop, Server } from '../support/server.mjs';
import { assertLacks, assertServes, download, post, upload } from './client.mjs';
import { hashOf, imageOf, jpeg } from './jpeg.mjs';
import { png } from './png.mjs';

const opaque = jpeg(1);

/** @param {number} at @param {number} value of the four bytes there */
function changed(at, value) {
  const file = Buffer.from(png);
  file.writeUInt32BE(value, at);
  return file;
}

/** @param {import('node:test').TestContext} t */
async function served(t) {
  const branding = { logos: [imageOf(png, png, { backdrop: 'dark' }), imageOf(opaque)] };
  const server = await Server.start(agendaOf([vote('poll')], { branding })),
    workshop = firstWorkshop(server.ready);
  t.after(() => server.stop());
  await upload(workshop, png, opaque);
  return { server, workshop };
}

test('a PNG is served as one, and an incomplete or oversized one is refused', async (t) => {
  const { workshop } = await served(t);
  await assertServes(workshop, png);
  assert.equal((await download(workshop, hashOf(png))).headers.get('content-type'), 'image/png');
  const incomplete = [
    ...[8, 20, 33, png.length - 12, png.length - 1].map((end) => png.subarray(0, end)),
    Buffer.concat([png.subarray(0, 8), png.subarray(33)]), // no header
    Buffer.concat([png.subarray(0, 33), png.subarray(8)]), // two headers
    Buffer.concat([png.subarray(0, 33), png.subarray(-12)]), // no data
    changed(33, 0xffffffff), // a chunk longer than the file
    changed(16, 0), // no width
  ];
  for (const [files, expected] of [
    [incomplete, [400, 'not-a-jpeg']],
    [
      [changed(16, 1921), changed(20, 0x10001)],
      [413, 'image-too-big'],
    ],
  ])
    for (const bytes of files) {
      assert.deepEqual(await outcome(post(workshop, bytes)), expected);
      await assertLacks(workshop, bytes);
    }
});

test('exports keep each logo in its format, and only a light one gets a dark plate', async (t) => {
  const { server, workshop } = await served(t),
    file = async (route) => Buffer.from(await (await call(workshop, route)).arrayBuffer());
  const report = await server.read('report.html');
  assert.deepEqual(
    [...report.matchAll(/<img class="([^"]*)"[^>]*src="data:([^;]*)/g)].map((found) => found.slice(1)),
    [
      ['logo on-dark', 'image/png'],
      ['logo', 'image/jpeg'],
    ],
  );
  const word = unzipped(await file('strategy.docx'));
  assert.deepEqual([word.get('word/media/logo1.png'), word.get('word/media/logo2.jpg')], [png, opaque]);
  assert.equal(String(word.get('word/header1.xml')).match(/<a:solidFill>/g).length, 1);
  assert.ok((await file('hand-over.zip')).includes(`/images/${hashOf(png)}.png`));
  assert.equal(JSON.parse(await server.read('agenda.json')).branding.logos[0].backdrop, 'dark');
});
