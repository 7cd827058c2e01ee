// The language of a workshop's participant pages for a browser that asks for none of Sawt's.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agenda } from '../browser/room/agenda.mjs';
import { facilitator, server } from '../browser/room/suite.mjs';
import { request } from '../support/http.mjs';

const visit = (running, path, wish, headers) =>
  request(running, path, { headers: { 'accept-language': wish, ...headers } });
const languageOf = async (response) => /<html[^>]* lang="?(\w+)/.exec(await (await response).text())[1];

test("the participant pages fall back to the workshop's first language", async (t) => {
  const running = await server(t, { ...agenda(), languages: ['fr', 'en'] }),
    { code } = running;
  for (const path of [`/${code}`, `/plain/${code}`])
    for (const [wish, expected] of [
      ['tr-TR,tr;q=0.9', 'fr'],
      ['*', 'fr'],
      ['tr, en;q=0.001', 'en'],
      ['es', 'es'],
      ['ar', 'ar'],
    ])
      assert.equal(await languageOf(visit(running, path, wish)), expected, `${path} for ${wish}`);
  assert.equal(await languageOf(visit(running, `/${code}?lang=ar`, 'tr')), 'ar');
  assert.equal(await languageOf(visit(running, `/plain?code=${code}`, 'tr')), 'fr');
});

test('a cached page is replaced when the first language changes', async (t) => {
  const running = await server(t, { ...agenda(), languages: ['fr', 'en'] }),
    path = `/${running.code}`,
    { headers } = await visit(running, path, 'tr'),
    again = () => visit(running, path, 'tr', { 'if-none-match': headers.get('etag') });
  assert.match(headers.get('vary'), /Accept-Language/);
  assert.equal((await again()).status, 304);
  await (await facilitator(t, running)).act('agenda', { what: { languages: ['en', 'fr'] } });
  assert.equal(await languageOf(again()), 'en');
});
