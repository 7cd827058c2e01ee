// Which options a long chart keeps in view, and how its pages are filled.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { leadersOf, pagesWithLeaders, rankedRows } from '../../stage/charts/leaders.js';
import { heightOf } from '../../stage/charts/row_layout.js';

const idsOf = (rows) => rows.map(({ id }) => id);
const rowsOf = (count) => Array.from({ length: count }, (_, at) => ({ id: `o${at}`, lines: 1 + (at % 3) }));
const spaceOf = (height) => ({ height, size: 32, lineCount: ({ lines }) => lines });
const ownRows = (page) => page.filter(({ repeated }) => !repeated);
const heightOfPage = (page) =>
  page.reduce((sum, { lines, repeated }) => sum + heightOf(Math.min(lines, repeated?.lines_max ?? lines), 32), 0);

test('an open vote leads with those that would be adopted or tied, and never only some of those that are equal', () => {
  const leaders = (ranking, seats, chart = { ranked: true }, counted = 9) =>
    leadersOf({ chart, result: { ranking }, final: false, counted, params: { seats } });
  for (let seats = 1; seats <= 7; seats++)
    assert.deepEqual(leaders([...'abcdefghij'], seats), [...'abcdefg'].slice(0, seats));
  assert.deepEqual(leaders(['e', ['b', 'c', 'd'], 'a'], 2), ['e', 'b', 'c', 'd']);
  assert.deepEqual(leaders(['z', [...'bcdefgh'], 'a'], 2), ['z']);
  assert.deepEqual(leaders(['c', ['a', 'b']], 2), ['c']);
  assert.equal(leaders(['b', 'a'], 1, { ranked: true }, 0), undefined);
  assert.deepEqual(leaders(['b', 'a'], undefined, { ranked: false, base: 9 }), ['b'], 'a poll of choices');
  assert.equal(leaders(['b', 'a'], 1, { ranked: false }), undefined, 'a poll of ratings');
});

test('a final result keeps the adopted options, and a tie unless it is large', () => {
  const leaders = (...roles) => leadersOf({ chart: { rows: roles.map((role, id) => ({ id, role })) }, final: true });
  assert.deepEqual(leaders('adopted', 'tied', 'tied', 'not-adopted'), [0, 1, 2]);
  assert.deepEqual(leaders('adopted', ...Array(7).fill('tied')), [0]);
  assert.equal(leaders('option', 'option'), undefined);
});

test('every page fits and has the leaders, and every option is whole on one page', () => {
  for (const count of [13, 25, 200])
    for (const adopted of [1, 3, 5, 8])
      for (const height of [560, 740]) {
        const rows = rowsOf(count),
          leaders = idsOf(rows.slice(0, adopted)),
          pages = pagesWithLeaders(rows, leaders, spaceOf(height)),
          name = `${adopted} of ${count} in ${height}`;
        assert.deepEqual(pages.flatMap(ownRows), rows, name);
        for (const page of pages) {
          assert.deepEqual(idsOf(page.slice(0, adopted)), leaders, name);
          assert.ok(heightOfPage(page) <= height + 0.01, name);
        }
      }
});

test('an open vote is ranked, and equal options keep the order of the ballot', () => {
  const result = { ranking: ['o3', ['o2', 'o0'], 'o1'], turnout: { counted: 4 } };
  assert.deepEqual(
    rankedRows(rowsOf(4), { item: {}, result }).map(({ id, rank }) => `${rank} ${id}`),
    ['1 o3', '2 o0', '2 o2', '4 o1'],
  );
});

test('leaders that would fill the page are not repeated', () => {
  const rows = rowsOf(25);
  assert.equal(pagesWithLeaders(rows, idsOf(rows.slice(0, 20)), spaceOf(740)), null);
});
