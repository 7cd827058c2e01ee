// What a phone tells the server alone: opened here with Node's own RSA, as the server does it with OpenSSL.
import assert from 'node:assert/strict';
import { constants, createHmac, generateKeyPairSync, privateDecrypt } from 'node:crypto';
import { test } from 'node:test';

import { sealed } from '../../phone/sealed.js';

const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
const modulus = Buffer.from(publicKey.export({ format: 'jwk' }).n ?? '', 'base64url').toString('hex');

const opened = (/** @type {string} */ text) =>
  privateDecrypt({ key: privateKey, padding: constants.RSA_NO_PADDING }, Buffer.from(text.padStart(512, '0'), 'hex'));

test('a sealed text is read with the private key, as the contract says', () => {
  const [answer, ...letter] = sealed({ number: 'NUMBER', modulus }, 'token~tablet', '/path\nbody').split('~'),
    [number, capsule, veiled] = letter,
    under = (/** @type {string} */ text) => createHmac('sha256', opened(capsule).toString('hex')).update(text).digest();
  assert.equal(number, 'NUMBER');
  assert.equal(answer, under(`seal\n${letter.join('~')}\n/path\nbody`).toString('base64url'));
  assert.equal(String(Buffer.from(veiled, 'base64').map((byte, at) => byte ^ under('veil\n0')[at])), 'token~tablet');
});

// A first byte that had to be 0 told a listener, by the time of each refusal, a token in ten thousand requests.
test('what RSA carries has no form that a server could ask for', () => {
  const all = Array.from({ length: 16 }, () => opened(sealed({ number: 'N', modulus }, 'token~').split('~')[2]));
  for (let at = 0; at < 256; at++) assert.ok(new Set(all.map((bytes) => bytes[at])).size > 4, `byte ${at}`);
});
