// What record_release.mjs and the test of its dumps have in common.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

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
