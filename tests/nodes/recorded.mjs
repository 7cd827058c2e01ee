// What record_release.mjs and the test of its dumps have in common.

import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { entriesOf } from '../kill/ledger.mjs';

/** Makes a data folder with the log key of the dumps, which is 32 zero bytes. @param {string} folder */
export function recordedKeysIn(folder) {
  mkdirSync(folder, { mode: 0o700 });
  writeFileSync(join(folder, 'log-key'), `${Buffer.alloc(32).toString('base64')}\n`);
  return folder;
}

/** @param {import('./nodes.mjs').Node} node @returns {Promise<Record<string, string>>} of each closed vote, by its id */
export async function checkCodesAt(node) {
  const { items } = JSON.parse((await node.read('results')).text);
  return Object.fromEntries(items.flatMap(({ id, rounds }) => (rounds?.[0]?.check ? [[id, rounds[0].check]] : [])));
}

/**
 * The node serves the log as it was recorded. Releases up to 0.9.0 ended a download where the open secret vote begins.
 * @param {import('./nodes.mjs').Node} node @param {string} recorded
 */
export async function assertServesLog(node, recorded) {
  const served = entriesOf((await node.read('log.jsonl')).text),
    rest = served.slice(recorded.length).split('\n').slice(0, -1);
  assert.equal(served.slice(0, recorded.length), recorded);
  assert.deepEqual(
    rest.map((line) => JSON.parse(line)).map(({ type, item }) => `${type} ${item}`),
    recorded.includes('"item":"open-secret"') ? [] : ['open open-secret', ...Array(5).fill('sealed open-secret')],
  );
}
