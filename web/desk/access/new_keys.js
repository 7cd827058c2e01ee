// A key that somebody has seen is changed: desk, wall and records get new ones, and whoever came in with an old one is out. This page
// makes them. It tells the server under a secret that the two agree on (X25519), since who has the old key may be listening.

import { x25519 } from '@noble/curves/ed25519';

import { fromBase64, toBase64 } from '../../shared/bytes.js';
import { expectKey, takeExpectedKey } from '../../shared/page_keys.js';
import { randomId } from '../../shared/random_id.js';
import { fetchWith, toBase64url, veiled } from '../../shared/shown_key.js';

const random = (/** @type {number} */ bytes) => crypto.getRandomValues(new Uint8Array(bytes)),
  newKey = () => toBase64url(random(16));

/** What is sent, and the facilitator's new key. @param {Uint8Array} server its public key */
export function newKeys(server) {
  const secret = random(32),
    shared = toBase64url(x25519.getSharedSecret(secret, server)),
    number = randomId(),
    keys = { facilitator: newKey(), stage: newKey(), organiser: newKey() };
  return {
    key: keys.facilitator,
    body: JSON.stringify({
      public: toBase64(x25519.getPublicKey(secret)),
      number,
      veiled: veiled(shared, number, JSON.stringify(keys)),
    }),
  };
}

/** @param {string} code @param {string} key of the facilitator, the old one @returns {Promise<boolean>} whether the page comes back with a new one */
export async function changeKeys(code, key) {
  const answer = await fetch('/api/number', { cache: 'no-store' }),
    server = fromBase64((await answer.json()).public);
  if (!server) return false;
  const fresh = newKeys(server);
  // Kept before it is sent: if the answer is lost, the old key turns out to be wrong, and this one is there.
  expectKey(fresh.key);
  const told = await fetchWith(key, `/api/workshops/${code}/keys`, { method: 'POST', body: fresh.body });
  return told.ok && takeExpectedKey();
}
