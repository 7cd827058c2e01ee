import test from 'node:test';
import assert from 'node:assert/strict';
import { bestLayout, pageStarts, sizesFrom } from '../../stage/fit.js';
import { columnGroups } from '../../stage/views/table_columns.js';

/** @param {(size: number) => number} pagesAt @param {boolean} [is_whole] */
const bestSize = (pagesAt, is_whole) => bestLayout(sizesFrom(9), ({ size }) => pagesAt(size), is_whole).size;

test('the largest type is chosen that costs no further page, in at most five tries', () => {
  for (const { size: limit } of sizesFrom(9, 3)) {
    let tries = 0;
    const pagesAt = (/** @type {number} */ size) => {
      tries += 1;
      return size <= limit ? 2 : 3;
    };
    assert.equal(bestSize(pagesAt), limit);
    assert.ok(tries <= 5, `${tries} tries`);
  }
});

test('type under 32 px is used only to keep a list whole, or to cut nothing off', () => {
  assert.equal(
    bestSize((size) => (size < 3 ? 1 : size <= 4 ? 2 : 3)),
    4,
  );
  assert.equal(
    bestSize((size) => (size < 3 ? 1 : 2), true),
    2.8,
  );
  assert.equal(
    bestSize((size) => (size < 3 ? 2 : size <= 4 ? 3 : 4), true),
    4,
  );
  assert.equal(
    bestSize((size) => (size < 3 ? 2 : Infinity)),
    2.8,
  );
  assert.equal(
    bestSize(() => Infinity),
    2.6,
  );
});

/** Rows with a gap of 10. @param {number[][]} rows the heights of their items @param {number} height */
function startsOf(rows, height) {
  let next = 0;
  const items = rows.flatMap((row) => {
    const top = next;
    next += Math.max(...row) + 10;
    return row.map((own) => ({ top, bottom: top + own }));
  });
  return pageStarts(items, height);
}

test('pages break between rows, are as few as possible and are evenly filled', () => {
  assert.deepEqual(startsOf([], 500), [0]);
  assert.deepEqual(
    startsOf(
      [
        [100, 40],
        [40, 40],
      ],
      150,
    ),
    [0],
  );
  assert.deepEqual(
    startsOf(
      [
        [100, 40],
        [40, 60],
      ],
      150,
    ),
    [0, 2],
  );
  assert.deepEqual(startsOf(Array(13).fill([100]), 12 * 110 - 10), [0, 7]);
  assert.deepEqual(startsOf([[40], [900], [40]], 500), [0, 1, 2], 'a row that is too high has a page of its own');
});

test('a table that is too wide is split by columns, and each column appears once', () => {
  const table = /** @type {any} */ ({
      head: ['Option', ...'abcde'],
      lines: [{ cells: ['Lab', '1', '22', '333', '4', '5'] }],
    }),
    groupsAt = (/** @type {number} */ width) => columnGroups(table, width, ({ length }) => length);
  assert.deepEqual(groupsAt(Infinity), [[1, 2, 3, 4, 5]]);
  assert.deepEqual(groupsAt(36), [
    [1, 2],
    [3, 4, 5],
  ]);
});
