import test from 'node:test';
import assert from 'node:assert/strict';
import { afterAct, inOrder, laidBeside, nextAlone, progressOf, rowsOf, stackWith } from '../../desk/ideas/sorting.js';
import { stacksOf } from '../../shared/stacks.js';

const terms = ['a', 'b', 'c', 'd', 'e'];
const stacks = (/** @type {string[][]} */ joined = []) =>
  stacksOf(
    /** @type {any} */ ({ scores: Object.fromEntries(terms.map((term) => [term, 1])), ranking: [terms] }),
    joined,
  );
/** Letters that are near each other in the alphabet are alike. */
const near = (/** @type {string} */ one, /** @type {string} */ other) =>
  1 / (1 + Math.abs(one.charCodeAt(0) - other.charCodeAt(0)));
const told = (/** @type {import('../../desk/ideas/sorting.js').Row[]} */ rows) =>
  rows.map(({ term, is }) => `${term} ${is}`);

test('joining takes whole stacks along, and the first gives the words', () => {
  const joined = afterAct([['b', 'c']], { do: 'merge', options: ['a', 'b'] });
  assert.deepEqual(joined, [['a', 'b', 'c']]);
  assert.deepEqual(afterAct(joined, { do: 'merge', options: ['a', 'b'] }), joined);
});

test('any text of a stack can come to speak for it', () => {
  assert.deepEqual(afterAct([['a', 'b', 'c']], { do: 'merge', options: ['c', 'a'] }), [['c', 'a', 'b']]);
});

test('parting leaves the others together, and a stack of one is none', () => {
  assert.deepEqual(afterAct([['a', 'b', 'c']], { do: 'part', options: ['a'] }), [['b', 'c']]);
  assert.deepEqual(afterAct([['a', 'b']], { do: 'part', options: ['b'] }), []);
});

test('the likest lies first, a stack by its likest text', () => {
  const now = stacks([['e', 'b']]);
  const hand = /** @type {any} */ (stackWith(now, 'a'));
  assert.deepEqual(
    laidBeside(now, hand, near).map(({ term }) => term),
    ['e', 'c', 'd'],
  );
});

test('what is joined or parted anywhere stays where it lay', () => {
  const first = stacks();
  const places = laidBeside(first, /** @type {any} */ (stackWith(first, 'a')), near);
  const rows = (/** @type {string[][]} */ joined) => {
    const now = stacks(joined);
    return told(rowsOf(places, now, /** @type {any} */ (stackWith(now, 'a'))));
  };
  assert.deepEqual(rows([]), ['b free', 'c free', 'd free', 'e free']);
  assert.deepEqual(rows([['a', 'c']]), ['b free', 'c held', 'd free', 'e free']);
  assert.deepEqual(rows([['e', 'b']]), ['b elsewhere', 'c free', 'd free', 'e free']);
  assert.deepEqual(rows([['d', 'a']]), ['b free', 'c free', 'd held', 'e free'], 'the other desk took my idea along');
});

test('a text that the other desk parts from a stack comes at the end', () => {
  const first = stacks([['b', 'e']]);
  const places = laidBeside(first, /** @type {any} */ (stackWith(first, 'a')), near);
  const now = stacks();
  assert.deepEqual(told(rowsOf(places, now, /** @type {any} */ (stackWith(now, 'a')))), [
    'b free',
    'c free',
    'd free',
    'e free',
  ]);
});

test('the next one stands alone and was not in the hand; those with a twin come first', () => {
  const like = (/** @type {string} */ one, /** @type {string} */ other) =>
    Number(`${one}${other}`.match(/^(de|ed)$/) !== null);
  const order = inOrder(terms, like);
  assert.deepEqual(order, ['d', 'e', 'a', 'b', 'c']);
  assert.equal(nextAlone(order, stacks(), new Set(['d'])), 'e');
  assert.equal(nextAlone(order, stacks([['d', 'e']]), new Set(['d', 'a'])), 'b');
  assert.equal(nextAlone(order, stacks([terms]), new Set()), null);
});

test('one is as far as texts were in the hand or joined by anybody', () => {
  assert.deepEqual(progressOf(stacks([['a', 'b']]), new Set(['a', 'd'])), { done: 3, all: 5, stacks: 1 });
});
