// What a client written for release 0.4.0 relies on. This test passes against that release too.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { unzipped } from '../plan/word_file.mjs';
import { admin, call, outcome } from '../support/http.mjs';
import { emptyServer, open, save, workshopAt } from '../transfer/workshops.mjs';
import { read } from './features.mjs';
import { contentOf, runTiedDay } from './features_0_4.mjs';

test('a client of 0.4.0 imports a workshop, breaks a tie and casts encrypted ballots', async (t) => {
  const { ready } = await emptyServer(t),
    workshop = await runTiedDay(ready),
    { rounds, ...content } = await contentOf(workshop);
  assert.deepEqual(
    rounds.map(({ id, scores }) => [id, scores]),
    [
      ['tied', { a: 3, b: 3, c: 0 }],
      ['secret', { a: 4, b: 1, c: 1 }],
    ],
  );
  assert.deepEqual(content, {
    adopted: ['b'],
    tie_break: ['b'],
    quorum_met: true,
    chart: 'donut',
    outdated: { title: { fr: 'Ancien' } },
    backdrop: 'dark',
    theme: 'contrast',
  });
  assert.equal((await read(workshop, 'transfers')).transfers.length, 1);

  const asOrganiser = (route) => call(workshop, route, undefined, { key: workshop.keys.organiser }),
    slides = unzipped(Buffer.from(await (await asOrganiser('slides.pptx')).arrayBuffer())),
    comparison = await (await asOrganiser('comparison.json')).json();
  assert.ok(slides.has('ppt/slides/slide1.xml'));
  assert.equal(comparison.voters, 6);
  for (const name of ['entries', 'created', 'workshop', 'tallies']) assert.ok(comparison[name], name);
});

test('a client of 0.4.0 saves an encrypted file and a template, and opens them on another server', async (t) => {
  const [here, there] = await Promise.all([emptyServer(t), emptyServer(t)]),
    workshop = await runTiedDay(here.ready),
    { code } = workshop,
    file = await save(here.ready, code, { passphrase: 'sample' });
  assert.equal((await open(there.ready, file)).error.reason, 'passphrase-needed');
  assert.deepEqual(await open(there.ready, file, { passphrase: 'sample' }), { code, outcome: 'added' });
  assert.deepEqual(await contentOf(await workshopAt(there.ready, code)), await contentOf(workshop));
  assert.equal((await open(there.ready, await save(here.ready, code, { template: true }))).outcome, 'created');
});

test('a client of 0.4.0 reads and changes the settings for online access', async (t) => {
  const { ready } = await emptyServer(t),
    url = 'https://vote.example.org';
  assert.equal((await (await admin(ready, 'online')).json()).state, 'off');
  assert.equal((await (await admin(ready, 'online', { url })).json()).url, url);
  assert.deepEqual(await outcome(admin(ready, 'online', { url: 'no address' })), [400, 'bad-online-settings']);
});
