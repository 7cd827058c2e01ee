// A sample workshop with a deck, logos, a participant list and cards, and the routes that move it between servers.

import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { assertServes, upload } from '../images/client.mjs';
import { imageOf, jpeg } from '../images/jpeg.mjs';
import { agendaOf, vote } from '../releases/client.mjs';
import { Facilitator } from '../support/client.mjs';
import { admin, call, create, readJson } from '../support/http.mjs';
import { runAsync, scratchFolder } from '../support/program.mjs';
import { startProcess } from '../support/server.mjs';

process.setMaxListeners(0); // each scratch folder has one

export const images = [1, 2, 3, 4].map((seed) => jpeg(seed));
export const rows = [
  { card: 1, name: 'الاسم الأول' },
  { card: 2, name: 'Second-name' },
];
const page = (at) => ({ id: `page-${at}`, kind: 'slide', title: 'Page', deck: 'deck', image: imageOf(images[at]) });
export const agenda = agendaOf(
  [...[0, 1].map(page), vote('priorities'), vote('motion', 'plurality', { secrecy: 'secret' })],
  {
    groups: [{ id: 'makers', name: 'Makers' }],
    settings: { admission: 'cards', group_limit: 1 },
    branding: { logos: images.slice(2).map((bytes) => imageOf(bytes, bytes, { alt: 'Logo' })) },
  },
);

export async function emptyServer(t, data = join(scratchFolder().path, 'data')) {
  return { ...(await startProcess(t, ['--data', data])), data };
}

export const listed = async (ready) => (await (await admin(ready, 'workshops')).json()).workshops;

/** The workshop with that code, as the start page of that server has it. */
export const workshopAt = async (ready, code) => ({
  listen: ready.listen,
  ...(await listed(ready)).find((one) => one.code === code),
});

export const logOf = async (workshop) => (await call(workshop, 'log.jsonl')).text();

export async function prepare(ready) {
  const workshop = await create(ready, agenda),
    desk = await Facilitator.open(workshop);
  await upload(workshop, ...images);
  await desk.act('cards', { count: 3, group: 'makers' });
  assert.equal((await call(workshop, 'roster', { edition: 0, rows })).status, 200);
  return { workshop, desk, cards: (await readJson(workshop, 'cards')).cards };
}

export async function assertComplete(workshop, list = rows) {
  await assertServes(workshop, ...images);
  assert.deepEqual((await readJson(workshop, 'roster')).rows, list);
}

export async function save(ready, code, options = {}) {
  const answer = await admin(ready, `workshops/${code}/file`, options),
    bytes = Buffer.from(await answer.arrayBuffer());
  assert.equal(answer.status, 200, bytes.subarray(0, 300).toString());
  return bytes;
}

/** @returns {Promise<{code?: string, outcome?: string, error?: {reason: string, text: string}}>} */
export async function open(ready, bytes, options = {}) {
  const id = randomUUID(),
    piece = 1024 * 1024;
  for (let offset = 0; offset < Math.max(1, bytes.length); offset += piece)
    assert.ok(
      (await admin(ready, `import/upload?id=${id}&offset=${offset}`, bytes.subarray(offset, offset + piece))).ok,
    );
  return (await admin(ready, `import/apply?id=${id}`, options)).json();
}

export function fileWith(bytes, name = 'ورشة.sawt') {
  const path = join(scratchFolder().path, name);
  writeFileSync(path, bytes);
  return path;
}

export const logKeyOf = async (workshop) => (await readJson(workshop, 'proof?entry=1')).key;

/** What `sawt verify --json` says of the workshop's log. */
export const verified = async (workshop, ...words) =>
  JSON.parse((await runAsync(['verify', fileWith(await logOf(workshop), 'log.jsonl'), '--json', ...words])).stdout);
