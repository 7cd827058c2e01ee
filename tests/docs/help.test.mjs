// The manual's pages that the server has built in.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { request } from '../support/http.mjs';
import { Server } from '../support/server.mjs';

test('every link, heading and image of the help pages is on the server', async (t) => {
  const running = await Server.start(null);
  t.after(() => running.stop());
  const pages = new Map(),
    waiting = [['/help', '', '']];
  for (const [path, fragment, from] of waiting) {
    if (!pages.has(path)) {
      const answer = await request(running, path);
      assert.equal(answer.status, 200, `${path}, from ${from}`);
      pages.set(path, answer.headers.get('content-type').startsWith('text/html') ? await answer.text() : '');
      for (const [, link] of pages.get(path).matchAll(/<(?:a href|img src)="(?!https?:)([^"]*)"/g)) {
        const { pathname, hash } = new URL(link, `http://sawt${path}`);
        waiting.push([pathname, decodeURIComponent(hash.slice(1)), path]);
      }
    }
    assert.ok(!fragment || pages.get(path).includes(`id="${fragment}"`), `${path}#${fragment}, from ${from}`);
  }
  for (const name of ['editing', 'facilitating.ar', 'exports', 'images/console.ar.webp'])
    assert.ok(pages.has(`/help/${name}`), name);
  assert.match(pages.get('/help/editing'), /<table>/);
});
