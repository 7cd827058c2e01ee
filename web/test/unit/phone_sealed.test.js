// What a phone tells the server alone: opened here with Node's own RSA, as the server does it with OpenSSL.
import assert from 'node:assert/strict';
import { constants, generateKeyPairSync, privateDecrypt } from 'node:crypto';
import { test } from 'node:test';

import { sealed } from '../../phone/sealed.js';

const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
const modulus = Buffer.from(publicKey.export({ format: 'jwk' }).n ?? '', 'base64url').toString('hex');

const opened = (/** @type {string} */ text) =>
  privateDecrypt({ key: privateKey, padding: constants.RSA_NO_PADDING }, Buffer.from(text.padStart(512, '0'), 'hex'));

test('a sealed text is read with the private key, and is never the same twice', () => {
  const once = sealed({ number: 'NUMBER', modulus }, 'token tablet'),
    again = sealed({ number: 'NUMBER', modulus }, 'token tablet');
  assert.notEqual(once, again);
  for (const text of [once, again]) {
    const bytes = opened(text);
    assert.equal(bytes[0], 0);
    assert.equal(bytes.toString('latin1', 1).split('\n')[0], 'NUMBER token tablet 0');
  }
});
