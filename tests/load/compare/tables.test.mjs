import assert from 'node:assert/strict';
import { test } from 'node:test';

import { judged } from './tables.mjs';

test('a goal is met only if every round measured a possible value', () => {
  const goal = {
    row: 1,
    what: 'memory',
    cells: [{ id: 'a' }],
    measures: [{ unit: 'KB', of: ([{ kb }]) => kb, most: 1 }],
  };
  const isMet = (...values) =>
    judged(
      [goal],
      values.map((kb) => new Map([['a', { kb }]])),
    )[0].reached;
  assert.equal(isMet(0.5, 0, 0.7), true);
  assert.equal(isMet(1.5, 2, 0.7), false);
  assert.equal(isMet(-22.5, -1.68, -3.23), false);
  assert.equal(isMet(0.5, -1, 0.7), false);
});

test('a missed target fails the run only if it could not be measured', () => {
  const fails = (value, is_target) =>
    judged(
      [
        {
          row: 1,
          what: 'sample',
          cells: [{ id: 'a' }],
          measures: [{ unit: 'ms', of: () => value, most: 50, is_target }],
        },
      ],
      [new Map([['a', {}]])],
    )[0].fails;
  assert.deepEqual([fails(40, false), fails(60, false), fails(60, true), fails(NaN, true)], [false, true, false, true]);
});

test('a ratio is printed with the figure behind it', () => {
  const absolute = { unit: 'ms', of: ([{ ms }]) => ms },
    measures = [{ unit: 'x', of: ([{ ms }]) => ms / 100, absolute, most: 1 }],
    rounds = [40, 90, 50].map((ms) => new Map([['a', { ms }]]));
  assert.equal(
    judged([{ row: 1, what: 'time', cells: [{ id: 'a' }], measures }], rounds)[0].cells[4],
    '0.50 x (50.0 ms)',
  );
});
