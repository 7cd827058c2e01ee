// The image routes of a test server. A `workshop` is {listen, code, keys}.

import assert from 'node:assert/strict';

import { Life } from '../kill/program.mjs';
import { hashOf } from './jpeg.mjs';

export const firstOf = (ready) => ({ listen: ready.listen, ...ready.workshops[0] });

/** Serves until the test ends. */
export async function start(t, words, env) {
  const life = new Life(words, env),
    ready = await life.ready;
  assert.ok(ready, life.said);
  t.after(() => life.end());
  return { life, ready, workshop: firstOf(ready) };
}

/** A body makes it a POST. */
export const call = ({ listen, code, keys }, route, body, { key = keys.facilitator, language = 'en' } = {}) =>
  fetch(`http://${listen}/api/workshops/${code}/${route}`, {
    headers: { authorization: `Bearer ${key}`, 'accept-language': language },
    ...(body !== undefined && { method: 'POST', body: JSON.stringify(body) }),
  });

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

export const outcome = async (pending) => {
  const answer = await pending;
  return [answer.status, (await answer.json()).error?.reason];
};

export const assertLacks = async (workshop, bytes) =>
  assert.deepEqual(await outcome(download(workshop, hashOf(bytes))), [404, 'unknown-image']);

/** Posts an agenda or a copy request. */
export const postWorkshop = (ready, body) =>
  fetch(`http://${ready.listen}/api/workshops`, {
    method: 'POST',
    headers: { authorization: `Bearer ${ready.admin_key}` },
    body: JSON.stringify(body),
  });

export async function create(ready, body) {
  const answer = await postWorkshop(ready, body),
    made = await answer.json();
  assert.equal(answer.status, 201, JSON.stringify(made));
  return { listen: ready.listen, ...made };
}
