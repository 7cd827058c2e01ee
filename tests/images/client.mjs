// The image routes of a test server.

import assert from 'node:assert/strict';

import { call, outcome, request } from '../support/http.mjs';
import { hashOf } from './jpeg.mjs';

export const post = (workshop, bytes, options) => call(workshop, 'images', { data: bytes.toString('base64') }, options);

export async function upload(workshop, ...images) {
  for (const bytes of images) assert.deepEqual(await (await post(workshop, bytes)).json(), { hash: hashOf(bytes) });
}

export const download = (workshop, hash) => request(workshop, `/api/workshops/${workshop.code}/images/${hash}`);

export async function assertServes(workshop, ...images) {
  for (const bytes of images) {
    const answer = await download(workshop, hashOf(bytes));
    assert.equal(answer.status, 200);
    assert.ok(bytes.equals(Buffer.from(await answer.arrayBuffer())));
  }
}

export const assertLacks = async (workshop, bytes) =>
  assert.deepEqual(await outcome(download(workshop, hashOf(bytes))), [404, 'unknown-image']);
