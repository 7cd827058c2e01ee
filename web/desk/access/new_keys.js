// A key that somebody has seen is changed: desk, wall and records get new ones, and whoever came in with an old one is out. This page
// makes them.

import { toBase64 } from '../../shared/bytes.js';
import { fetchWith } from '../../shared/key_request.js';
import { expectKey, takeExpectedKey } from '../../shared/page_keys.js';

/** 128 random bits in base64url. */
const newKey = () =>
  toBase64(crypto.getRandomValues(new Uint8Array(16))).replace(
    /[+/=]/g,
    (sign) => ({ '+': '-', '/': '_' })[sign] ?? '',
  );

/** What is sent, and the facilitator's new key. */
export function newKeys() {
  const keys = { facilitator: newKey(), stage: newKey(), organiser: newKey() };
  return { key: keys.facilitator, body: JSON.stringify(keys) };
}

/** @param {string} code @param {string} key of the facilitator, the old one @returns {Promise<boolean>} whether the page comes back with a new one */
export async function changeKeys(code, key) {
  const fresh = newKeys();
  // Kept before it is sent: if the answer is lost, the old key turns out to be wrong, and this one is there.
  expectKey(fresh.key);
  const told = await fetchWith(key, `/api/workshops/${code}/keys`, { method: 'POST', body: fresh.body });
  return told.ok && takeExpectedKey();
}
