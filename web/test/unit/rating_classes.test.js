import assert from 'node:assert/strict';
import { test } from 'node:test';

import { classesOf, divergingParts, leanOf, strengthOf } from '../../shared/rating_classes.js';

const range = (first, last) => Array.from({ length: last - first + 1 }, (_, at) => first + at);
const spans = (parts) => parts.map(({ from, to }) => [from, to]);

test('a scale has at most eleven classes, and each value is in one of them', () => {
  for (const [min, max] of [
    [0, 10],
    [1, 5],
    [0, 100],
    [1, 9],
    [-5, 5],
    [0, 1],
    [0, 11],
  ]) {
    const classes = classesOf(min, max);
    assert.ok(classes.length <= 11, `${min} to ${max}`);
    assert.deepEqual(
      classes.flatMap(({ first, last }) => range(first, last)),
      range(min, max),
    );
  }
  assert.deepEqual(classesOf(0, 100)[1], { first: 10, last: 19 });
  assert.equal(classesOf(0, 1e9).at(-1).last, 1e9);
});

test('the parts of a bar run from the lowest class without a gap, and the neutral class straddles the middle', () => {
  const [parts] = divergingParts([{ 1: 1, 2: 0, 3: '1/2', 4: '3/2', 5: 1 }], classesOf(1, 5));
  assert.deepEqual(
    parts.map(({ people }) => people),
    [1, 0, 0.5, 1.5, 1],
  );
  assert.deepEqual(
    parts.map(({ from }) => 32 * from),
    [11, 15, 15, 17, 23],
  );
  assert.deepEqual(
    parts.map(({ to }) => 32 * to),
    [15, 15, 17, 23, 27],
  );
});

test('all bars have one scale, on which the most rated option fills half of the track', () => {
  const [low, high] = divergingParts([{ 0: 4 }, { 1: 2 }], classesOf(0, 1));
  assert.deepEqual(spans(low), [
    [0, 0.5],
    [0.5, 0.5],
  ]);
  assert.deepEqual(spans(high), [
    [0.5, 0.5],
    [0.5, 0.75],
  ]);
});

test('if nobody rated, no part has a width', () => {
  assert.deepEqual(spans(divergingParts([{}, undefined], classesOf(1, 5)).flat()), Array(10).fill([0.5, 0.5]));
});

test('colour is strongest at both ends of the scale and absent in its middle', () => {
  const leans = range(0, 4).map((at) => leanOf(at, 5));
  assert.deepEqual(leans, [-1, -0.5, 0, 0.5, 1]);
  assert.deepEqual(leans.map(strengthOf), [100, 60, 0, 60, 100]);
  assert.equal(leanOf(0, 1), 0);
});
