// libsodium's sealed box (crypto_box_seal), composed from the @noble primitives. A box is the sender's one-time public key, followed by
// the message under XSalsa20-Poly1305. Its nonce is the BLAKE2b hash of both public keys.

import { hsalsa, secretbox } from '@noble/ciphers/salsa';
import { x25519 } from '@noble/curves/ed25519';
import { blake2b } from '@noble/hashes/blake2';

import { joinedBytes } from '../../shared/bytes.js';

const KEY_BYTES = 32;
const NONCE_BYTES = 24;

/** @typedef {{secret_key: Uint8Array, public_key: Uint8Array}} KeyPair */

/** @param {Uint8Array} bytes */
const wordsOf = (bytes) => new Uint32Array(Uint8Array.from(bytes).buffer);

/** @returns {KeyPair} */
export function newKeyPair() {
  const secret_key = crypto.getRandomValues(new Uint8Array(KEY_BYTES));
  return { secret_key, public_key: x25519.getPublicKey(secret_key) };
}

/** @param {Uint8Array} shared the X25519 result @param {Uint8Array} sender @param {Uint8Array} recipient their public keys */
function cipherFor(shared, sender, recipient) {
  const key = new Uint32Array(KEY_BYTES / 4);
  hsalsa(wordsOf(new TextEncoder().encode('expand 32-byte k')), wordsOf(shared), new Uint32Array(4), key);
  return secretbox(new Uint8Array(key.buffer), blake2b(joinedBytes([sender, recipient]), { dkLen: NONCE_BYTES }));
}

/** @param {Uint8Array} message @param {Uint8Array} recipient a public key */
export function sealBox(message, recipient) {
  const { secret_key, public_key } = newKeyPair(),
    cipher = cipherFor(x25519.getSharedSecret(secret_key, recipient), public_key, recipient);
  return joinedBytes([public_key, cipher.seal(message)]);
}

/** Throws if the box was altered or is for another key. @param {Uint8Array} box @param {KeyPair} recipient */
export function openBox(box, { secret_key, public_key }) {
  const sender = box.slice(0, KEY_BYTES);
  return cipherFor(x25519.getSharedSecret(secret_key, sender), sender, public_key).open(box.slice(KEY_BYTES));
}
