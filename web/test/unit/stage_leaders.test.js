// Which options a long chart keeps in view, and how its pages are filled.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { CAPTION_HEIGHT, finalPages, leadersOf, livePages } from '../../stage/charts/leaders.js';
import { heightOf } from '../../stage/charts/row_layout.js';

const idsOf = (rows) => rows.map(({ id }) => id);
const rowsOf = (count) => Array.from({ length: count }, (_, at) => ({ id: `o${at}`, lines: 1 + (at % 3) }));
const spaceOf = (height) => ({ height, size: 32, lineCount: ({ lines }) => lines });
const ownRows = (page) => page.filter(({ repeated }) => !repeated);
const heightOfPage = (page) =>
  page.reduce((sum, { lines, repeated }) => sum + heightOf(Math.min(lines, repeated?.lines_max ?? lines), 32), 0);

test('an open vote has at most three leaders, and never only some of those that are equal', () => {
  const leaders = (ranking, chart = { ranked: true }, counted = 9) =>
    leadersOf({ chart, result: { ranking }, final: false, counted });
  assert.deepEqual(leaders(['e', 'd', 'c', 'b', 'a']), ['e', 'd', 'c']);
  assert.deepEqual(leaders(['e', ['c', 'd'], 'b', 'a']), ['e', 'c', 'd']);
  assert.deepEqual(leaders(['e', ['b', 'c', 'd'], 'a']), ['e']);
  assert.deepEqual(leaders([['b', 'c', 'd', 'e'], 'a']), []);
  assert.deepEqual(leaders(['c', ['a', 'b']]), ['c']);
  assert.deepEqual(leaders(['b', 'a'], { ranked: true }, 0), []);
  assert.deepEqual(leaders(['b', 'a'], { ranked: false, base: 9 }), ['b'], 'a poll of choices');
  assert.equal(leaders(['b', 'a'], { ranked: false }), undefined, 'a poll of ratings');
});

test('a final result keeps the adopted options, and a tie unless it is large', () => {
  const leaders = (...roles) => leadersOf({ chart: { rows: roles.map((role, id) => ({ id, role })) }, final: true });
  assert.deepEqual(leaders('adopted', 'tied', 'tied', 'not-adopted'), [0, 1, 2]);
  assert.deepEqual(leaders('adopted', ...Array(7).fill('tied')), [0]);
  assert.equal(leaders('option', 'option'), undefined);
});

test('every page of a final result fits and has the leaders, and every option is whole on one page', () => {
  for (const count of [13, 25, 200])
    for (const adopted of [1, 3, 5, 8])
      for (const height of [560, 740]) {
        const rows = rowsOf(count),
          leaders = idsOf(rows.slice(0, adopted)),
          pages = finalPages(rows, leaders, spaceOf(height)),
          name = `${adopted} of ${count} in ${height}`;
        assert.deepEqual(pages.flatMap(ownRows), rows, name);
        for (const page of pages) {
          assert.deepEqual(idsOf(page.slice(0, adopted)), leaders, name);
          assert.ok(heightOfPage(page) <= height + 0.01, name);
        }
      }
});

test('the pages of an open vote fit below its leaders, and stay the same when the leaders change', () => {
  const rows = rowsOf(25),
    own = (leaders) => livePages(rows, leaders, spaceOf(600)).map(ownRows);
  assert.deepEqual(own([]).flat(), rows);
  assert.deepEqual(own(['o20', 'o2', 'o9']), own([]));
  for (const page of livePages(rows, ['o20', 'o2', 'o9'], spaceOf(600))) {
    assert.deepEqual(idsOf(page.slice(0, 3)), ['o20', 'o2', 'o9']);
    assert.ok(heightOfPage(page) + 2 * CAPTION_HEIGHT <= 600);
  }
});

test('a live page that begins with the leaders does not repeat them', () => {
  const [first, second] = livePages(rowsOf(25), ['o0', 'o1'], spaceOf(600));
  assert.deepEqual([first.length - ownRows(first).length, second.length - ownRows(second).length], [0, 2]);
});

test('leaders that would fill the page are not repeated', () => {
  const rows = rowsOf(25);
  assert.equal(finalPages(rows, idsOf(rows.slice(0, 20)), spaceOf(740)), null);
  assert.equal(livePages(rows, ['o9'], spaceOf(300)), null);
});
