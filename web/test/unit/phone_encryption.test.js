// What the outbox sends for a secret ballot. tests/browser/ballot_encryption.test.mjs checks the boxes against libsodium.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { castOf } from '../../phone/encryption/encryption.js';
import { newKeyPair, openBox } from '../../phone/encryption/sealed_box.js';
import { createOutbox } from '../../phone/outbox.js';
import { fromBase64, toBase64 } from '../../shared/bytes.js';

const pair = newKeyPair(),
  key = { key: toBase64(pair.public_key), bytes: 150 },
  ballot = { choice: 'lab' };

/** @param {object} members of the session */
function phone(members) {
  const stored = new Map(),
    seen = /** @type {{sent: any[], answers: any[], greetings: number}} */ ({ sent: [], answers: [], greetings: 0 });
  /** @type {any} */
  const session = {
    heard: true,
    ballot_keys: {},
    state: { you: { voter: 'sample' }, items: { chair: { status: 'open', round: 1 } } },
    greet: () => seen.greetings++,
    outbox: createOutbox({
      storage: /** @type {any} */ ({
        get: stored.get.bind(stored),
        set: stored.set.bind(stored),
        remove: stored.delete.bind(stored),
      }),
      send: (message) => seen.sent.push(message) > 0,
      post: () => Promise.resolve(null),
      onAnswer: (_, answer) => seen.answers.push(answer),
      encrypt: (pending) => castOf(pending, session),
    }),
    ...members,
  };
  return Object.assign(seen, { session, outbox: session.outbox });
}

test('a secret ballot waits for the welcome, and then goes out padded and encrypted with its secret', () => {
  const { session, outbox, sent } = phone({ heard: false, ballot_keys: { 'chair/1': key } });
  outbox.cast('chair', 1, ballot, true);
  assert.equal(sent.length, 0);
  session.heard = true;
  outbox.flush();
  const { id, secret } = outbox.waiting('chair', 1),
    [{ encrypted, ...rest }] = sent,
    content = openBox(fromBase64(encrypted) ?? new Uint8Array(), pair);
  assert.deepEqual(rest, { type: 'cast', id, item: 'chair', round: 1 });
  assert.equal(content.length, key.bytes);
  assert.deepEqual(JSON.parse(new TextDecoder().decode(content)), { voter: 'sample', secret, ballot });
  assert.notEqual(secret, id);
});

test('without the key only the id is sent, and the key of an open round is asked for', () => {
  for (const status of ['open', 'closed']) {
    const one = phone({ state: { items: { chair: { status, round: 1 } } } });
    one.outbox.cast('chair', 1, ballot, true);
    assert.deepEqual([one.sent[0].encrypted, one.sent[0].ballot], ['', undefined]);
    assert.equal(one.greetings, status === 'open' ? 1 : 0);
  }
});

test('a round that has no key gets the ballot in clear', () => {
  const { outbox, sent } = phone({ ballot_keys: { 'chair/1': null } });
  outbox.cast('chair', 1, ballot, true);
  assert.deepEqual(sent[0].ballot, ballot);
});

test('a ballot that does not fit is refused on the phone', () => {
  const { outbox, sent, answers } = phone({ ballot_keys: { 'chair/1': key } });
  outbox.cast('chair', 1, { words: ['ع'.repeat(60)] }, true);
  assert.deepEqual([sent, answers.map(({ reason }) => reason), outbox.empty], [[], ['too-long'], true]);
});
