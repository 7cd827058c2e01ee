import assert from 'node:assert/strict';
import { test } from 'node:test';

const stored = new Map();
globalThis.localStorage = {
  getItem: (name) => stored.get(name) ?? null,
  setItem: (name, value) => stored.set(name, value),
  removeItem: (name) => stored.delete(name),
};
globalThis.location = new URL('http://localhost/desk');
const { nearby } = await import('../../shared/page_keys.js');

test('a page that draws its old links again does not replace a key that another tab has reset', () => {
  const key = () => JSON.parse(stored.get('sawt.key./desk/1'));
  assert.equal(nearby('/desk/1#key=old'), '/desk/1');
  assert.equal(key(), 'old');
  stored.set('sawt.key./desk/1', '"new"');
  nearby('/desk/1#key=old');
  assert.equal(key(), 'new');
  nearby('/desk/1#key=newer');
  assert.equal(key(), 'newer');
});
