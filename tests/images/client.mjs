// The image routes of a test server. A `workshop` is {listen, code, keys}.

import assert from 'node:assert/strict';

import { call, outcome } from '../support/http.mjs';
import { firstWorkshop, ServerProcess } from '../support/server.mjs';
import { hashOf } from './jpeg.mjs';

/** Serves until the test ends. */
export async function start(t, words, env) {
  const life = new ServerProcess(words, { env }),
    ready = await life.ready;
  assert.ok(ready, life.stderr);
  t.after(() => life.end());
  return { life, ready, workshop: firstWorkshop(ready) };
}

export const post = (workshop, bytes, options) => call(workshop, 'images', { data: bytes.toString('base64') }, options);

export async function upload(workshop, ...images) {
  for (const bytes of images) assert.deepEqual(await (await post(workshop, bytes)).json(), { hash: hashOf(bytes) });
}

export const download = ({ listen, code }, hash) => fetch(`http://${listen}/api/workshops/${code}/images/${hash}`);

export async function assertServes(workshop, ...images) {
  for (const bytes of images) {
    const answer = await download(workshop, hashOf(bytes));
    assert.equal(answer.status, 200);
    assert.ok(bytes.equals(Buffer.from(await answer.arrayBuffer())));
  }
}

export const assertLacks = async (workshop, bytes) =>
  assert.deepEqual(await outcome(download(workshop, hashOf(bytes))), [404, 'unknown-image']);
