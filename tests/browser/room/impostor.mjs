// The server's side of the channel for requests, so that a proxy can stand in for a dishonest server.

import { buffer } from 'node:stream/consumers';

import { need } from '../../support/packages.mjs';

const { box, randomBytes } = need('tweetnacl');
const keys = box.keyPair();

export const impostor_key = Buffer.from(keys.publicKey).toString('base64');

/** @returns {Promise<{credential: string, body: Buffer, encrypt: (content: Buffer) => Buffer}|null>} null unless it is for this key */
export async function decryptRequest(request) {
  const [scheme, encoded] = request.headers.authorization?.split(' ') ?? [];
  if (scheme !== 'Box') return null;
  const bytes = Buffer.from(encoded, 'base64'),
    shared = box.before(bytes.subarray(0, 32), keys.secretKey);
  const decrypt = (boxed) => {
    const padded = box.open.after(boxed.subarray(24), boxed.subarray(0, 24), shared);
    return padded && Buffer.from(padded.subarray(0, padded.lastIndexOf(0x80)));
  };
  const head = decrypt(bytes.subarray(32));
  if (!head) return null;
  const body = await buffer(request);
  return {
    credential: head.toString().split('\n')[4],
    body: body.length > 0 ? decrypt(body) : body,
    encrypt(content, nonce = randomBytes(24)) {
      return Buffer.concat([nonce, box.after(Buffer.concat([content, Buffer.of(0x80)]), nonce, shared)]);
    },
  };
}
