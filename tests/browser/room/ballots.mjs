// The ballots that a test's server has stored, in the order of their arrival. No download says what an open sealed round's
// ballots contain, so they are decrypted with the round's key from the server's data folder.

import { createCipheriv, createDecipheriv } from 'node:crypto';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';

/** @typedef {import('../../support/server.mjs').Server} Server */

const BUSY_TIMEOUT_MS = 30_000;

/** @param {Server} running @returns {Record<string, string>} in base 64, by `ITEM/ROUND` */
function roundKeysOf({ folder, code }) {
  const database = new DatabaseSync(join(folder, 'data/sawt.db'), { readOnly: true, timeout: BUSY_TIMEOUT_MS });
  try {
    return JSON.parse(database.prepare('select secrets from workshop where code = ?').get(code).secrets).rounds ?? {};
  } finally {
    database.close();
  }
}

/** HChaCha20, which Node.js lacks: the first and last rows of a ChaCha20 block, less its input. @param {Buffer} key @param {Buffer} nonce */
function subkeyOf(key, nonce) {
  const block = createCipheriv('chacha20', key, nonce).update(Buffer.alloc(64)),
    subkey = Buffer.concat([block.subarray(0, 16), block.subarray(48)]),
    input = Buffer.concat([Buffer.from('expand 32-byte k'), nonce]);
  for (let at = 0; at < 32; at += 4) subkey.writeUInt32LE((subkey.readUInt32LE(at) - input.readUInt32LE(at)) >>> 0, at);
  return subkey;
}

/** XChaCha20-Poly1305, as in server/core/sealing.cpp. @param {Record<string, any>} entry @param {string} key */
function decrypt({ item, round, voter, sealed }, key) {
  const bytes = Buffer.from(sealed, 'base64'),
    subkey = subkeyOf(Buffer.from(key, 'base64'), bytes.subarray(0, 16)),
    cipher = createDecipheriv('chacha20-poly1305', subkey, Buffer.concat([Buffer.alloc(4), bytes.subarray(16, 24)]));
  cipher.setAAD(Buffer.from(`${item}\n${round}\n${voter}`)).setAuthTag(bytes.subarray(-16));
  const text = Buffer.concat([cipher.update(bytes.subarray(24, -16)), cipher.final()]).toString(),
    [id, ballot] = text.split('\0')[0].split('\n');
  return { id, ballot: JSON.parse(ballot) };
}

/**
 * The `ballot` and `sealed` entries, each with its `id` and `ballot`, unless the round's key has been destroyed.
 * @param {Server} running @returns {Promise<Record<string, any>[]>}
 */
export async function storedBallots(running) {
  const entries = (await running.log('jsonl'))
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line)),
    keys = roundKeysOf(running);
  return entries
    .filter(({ type }) => type === 'ballot' || type === 'sealed')
    .map((entry) => {
      const key = entry.type === 'sealed' && keys[`${entry.item}/${entry.round}`];
      return key ? { ...entry, ...decrypt(entry, key) } : entry;
    });
}
