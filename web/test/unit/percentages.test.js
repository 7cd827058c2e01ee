import assert from 'node:assert/strict';
import { test } from 'node:test';

import { shares, sum } from '../../shared/numbers.js';

// tests/unit/wording_and_rounding_test.cpp has the same cases.
test('a percentage is not rounded across a majority, or into a tie', () => {
  const rounded = (scores, threshold) => shares(scores, Number(sum(scores).n), threshold).join(' ');
  assert.equal(rounded([120, 80], '2/3'), '60 40');
  assert.equal(rounded([133, 67], '2/3'), '66.5 33.5');
  assert.equal(rounded([1333, 667], '2/3'), '66.65 33.35');
  assert.equal(rounded([2, 1], '2/3'), '66.7 33.3');
  assert.equal(rounded([301, 99], '3/4'), '75.3 24.8');
  assert.equal(rounded([251, 249]), '50.2 49.8');
  assert.equal(rounded([10001, 10000]), '50.002 49.998');
  assert.equal(rounded([250, 250]), '50 50');
});
