// What a client written for release 0.5.0 relies on. This test passes against that release too.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { request } from '../support/http.mjs';
import { emptyServer } from '../transfer/workshops.mjs';
import { meetingAccess, meetingContent, runMeeting } from './features_0_5.mjs';

test('a client of 0.5.0 holds a meeting in a workspace, with a motion, a runoff and a fifth language', async (t) => {
  const { ready } = await emptyServer(t),
    meeting = await runMeeting(ready),
    { rounds, ...content } = await meetingContent(ready, meeting);
  assert.deepEqual(
    rounds.map(({ id }) => id),
    ['motion', 'priorities', 'rating', 'budget', 'words', 'tables', 'runoff'],
  );
  assert.deepEqual(content, {
    languages: ['en', 'fr', 'tr'],
    translations: { ışık: { en: 'light' } },
    original: 'fr',
    motion: 'rejected',
    priorities: ['a', 'c'],
    labels: ['Useless', 'Useful'],
    money: 'EUR',
    words: { ışık: 2 },
    based_on: 'priorities',
    cost: '1200',
    spent: 300,
  });
  assert.deepEqual(await meetingAccess(ready, meeting), {
    manager: ['manager', 2, true],
    viewer: ['viewer', 2, true],
    watcher: 'watcher',
    ranks: { a: 1, b: 2, c: 2 },
  });

  const metrics = await (await request(ready, '/metrics', { key: ready.admin_key })).text();
  assert.match(metrics, /^sawt_tally_interval_seconds 0\.333$/m);
  assert.match(metrics, /^sawt_event_loop_lag_seconds 0$/m);
});
