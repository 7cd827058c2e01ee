// What the pictures draw, worked out without a page: points that do not hide each other, votes that move, budgets
// that fill, words by size.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { toNumber } from '../../shared/numbers.js';
import { apart, apartOnSquare } from '../../shared/scatter.js';
import { stacksOf } from '../../shared/stacks.js';
import { wordsOf } from '../../stage/charts/cloud_layout.js';
import { boxOf, concordOf, cutOf, folded, piecesOf, pointsOf } from '../../stage/charts/figures.js';
import { minus, orderOfRounds, stepsOf } from '../../stage/pictures/flows.js';

const options = ['A', 'B', 'C', 'D'].map((id) => ({ id, text: id }));

test('a point that is moved aside stays in its quadrant, and one on a line stays on the high side', () => {
  const sides = (point, lines) =>
    apartOnSquare(Array(6).fill(point), 5.5, lines)
      .slice(1)
      .map((place) => place.match(/[\d.]+/g).map(Number))
      .map(([x, y]) => `${y < lines.y ? 'top' : 'bottom'} ${x < lines.x ? 'left' : 'right'}`);
  const all = (quadrant) => Array(5).fill(quadrant);
  assert.deepEqual(sides({ x: 48, y: 52 }, { x: 50, y: 50 }), all('bottom left'));
  assert.deepEqual(sides({ x: 71, y: 24 }, { x: 70, y: 25 }), all('top right'));
  assert.deepEqual(sides({ x: 50, y: 50 }, { x: 50, y: 50 }), all('top right'));
  assert.deepEqual(sides({ x: 50, y: 50 }, { x: 50, y: 50, rtl: true }), all('top left'));
});

test('points that do not meet keep their places; those that would hide each other do not', () => {
  const box = { width: 600, height: 400 },
    radius = 20;
  const loose = [
    { x: 100, y: 100 },
    { x: 300, y: 300 },
  ];
  assert.deepEqual(apart(loose, box, radius), loose);
  const crowd = Array.from({ length: 12 }, (_, index) => ({ x: 300 + (index % 3), y: 200 + (index % 2) }));
  const drawn = apart(crowd, box, radius);
  drawn.forEach((a, i) => {
    assert.ok(a.x >= radius && a.x <= box.width - radius && a.y >= radius && a.y <= box.height - radius);
    drawn.slice(i + 1).forEach((b) => assert.ok(Math.hypot(a.x - b.x, a.y - b.y) >= 2 * radius - 1e-6));
  });
  assert.deepEqual(apart(crowd, box, radius), drawn, 'the same votes give the same picture');
  assert.ok(
    apart(
      [
        { x: 0, y: 0 },
        { x: 0, y: 0 },
      ],
      box,
      radius,
    ).every(({ x, y }) => x >= radius && y >= radius),
    'also in a corner',
  );
});

test('a point stands by its two means, and an option without both is left out', () => {
  const axes = [
    { id: 'impact', min: 1, max: 5 },
    { id: 'effort', min: 0, max: 10, threshold: 4 },
  ];
  const told = {
    params: { axes },
    options,
    result: { stats: { A: { impact: 5, effort: 0 }, B: { impact: 3, effort: '5/2' }, C: { impact: null, effort: 3 } } },
  };
  assert.deepEqual(pointsOf(/** @type {any} */ (told)), [
    { id: 'A', x: 0, y: 1 },
    { id: 'B', x: 0.25, y: 0.5 },
  ]);
  assert.deepEqual(cutOf(axes), { x: 0.4, y: 0.5 });
  assert.deepEqual(
    cutOf([
      { ...axes[0], threshold: '7'.repeat(20) },
      { ...axes[1], threshold: -3 },
    ]),
    { x: 0, y: 1 },
  );
});

const tennessee = [
  { votes: { M: 42, N: 26, C: 15, K: 17 }, exhausted: 0, eliminated: 'C' },
  { votes: { M: 42, N: 26, K: 32 }, exhausted: 0, eliminated: 'N' },
  { votes: { M: 42, K: 56 }, exhausted: 2 },
];

test('rounds become steps: rows keep one order, and each step knows who gave and who goes', () => {
  assert.deepEqual(orderOfRounds(tennessee, ['C', 'K', 'M', 'N']), ['M', 'N', 'K', 'C']);
  const [first, second, third] = stepsOf(tennessee, ['C', 'K', 'M', 'N']);
  assert.deepEqual([first.source, first.leaving, first.last], [null, ['C'], false]);
  assert.deepEqual(second.source, { id: 'C', kind: 'out' });
  assert.deepEqual(
    second.rows.map(({ id, state }) => `${id} ${state}`),
    ['M in', 'N leaving', 'K in', 'C left'],
  );
  assert.deepEqual(
    third.rows.map(({ state }) => state),
    ['in', 'left', 'in', 'out'],
  );
  assert.deepEqual([third.lapsed, third.standing, third.last], ['2', '98', true]);
});

test('a surplus comes from an option that keeps the quota; where several give, none is the source', () => {
  const rounds = [
    { votes: { A: 9, B: 4, C: 3 }, exhausted: 0, elected: ['A'], transferred: 'A' },
    { votes: { A: 6, B: '11/2', C: '9/2' }, exhausted: 0, eliminated: 'C' },
  ];
  const [, second] = stepsOf(rounds, ['A', 'B', 'C'], 6);
  assert.deepEqual(second.source, { id: 'A', kind: 'surplus' });
  assert.equal(second.rows[0].state, 'elected');
  assert.deepEqual(
    second.rows.map(({ gain }) => toNumber(gain)),
    [-3, 1.5, 1.5],
  );
  const meek = stepsOf(
    [
      { votes: { A: 9, B: 8, C: 3 }, exhausted: 0 },
      { votes: { A: 7, B: 7.5, C: 5.5 }, exhausted: 0 },
    ],
    ['A', 'B', 'C'],
  );
  assert.equal(meek[1].source, null);
});

test('what an approached count leaves behind has not moved', () => {
  const [, second] = stepsOf(
    [
      { votes: { A: 6, B: 5 }, exhausted: 0 },
      { votes: { A: 5.9999999999, B: 5.0000000001 }, exhausted: 0 },
    ],
    ['A', 'B'],
  );
  assert.ok(second.rows.every(({ gain }) => gain === 0));
});

test('differences are exact', () => {
  assert.equal(minus('1/3', '1/3'), '0');
  assert.equal(toNumber(minus('7/2', 4)), -0.5);
});

test('where not all rows fit, the winner and those in motion stay, and nobody is lost', () => {
  const [, second] = stepsOf(tennessee, ['C', 'K', 'M', 'N']);
  assert.equal(folded(second, 9).rest.length, 0);
  const { shown, rest } = folded(second, 3, new Set(['K']));
  assert.ok(shown.some(({ id }) => id === 'K'));
  assert.equal(shown.length, 2);
  assert.equal(shown.length + rest.length, 4);
});

test('a budget fills in the order of funding, and what is left stays empty', () => {
  const told = {
    counted: 9,
    params: { budget: '100', costs: { A: '40', B: '30', C: '50' } },
    result: { bought: ['B', 'A'] },
  };
  assert.deepEqual(piecesOf(/** @type {any} */ (told)), [
    { id: 'B', from: 0, wide: 0.3 },
    { id: 'A', from: 0.3, wide: 0.4 },
  ]);
  assert.deepEqual(
    piecesOf(/** @type {any} */ ({ ...told, counted: 0 })),
    [],
    'nothing is funded before the first vote',
  );
});

test('words stand by count, equal counts have one size, and the size grows with the root', () => {
  const result = /** @type {any} */ ({
    ranking: ['ماء', ['eau', 'water'], 'air'],
    scores: { ماء: 16, eau: 4, water: 4, air: 1 },
    spellings: { eau: 'Eau' },
  });
  const words = wordsOf(stacksOf(result));
  assert.deepEqual(
    words.map(({ text }) => text),
    ['ماء', 'Eau', 'water', 'air'],
  );
  assert.equal(words[1].size, words[2].size);
  assert.ok(words[0].size > words[1].size && words[1].size > words[3].size);
  assert.equal(words[3].size, 1);
  assert.ok(wordsOf([7, 6].map((count) => ({ count })))[0].size < 1.2, 'nearly as often is nearly as large');
  assert.deepEqual(
    wordsOf(stacksOf(result, [['water', 'eau']])).map(({ text, count }) => [text, count]),
    [
      ['ماء', 16],
      ['water', 8],
      ['air', 1],
    ],
    'words that were joined are one',
  );
});

test('a box of a Delphi round lies on its scale; without ratings there is none', () => {
  assert.deepEqual(boxOf({ median: 6, q1: 5, q3: '15/2' }, 1, 9), { from: 0.5, to: 0.8125, median: 0.625 });
  assert.equal(boxOf({ median: null }, 1, 9), null);
});

test("Kendall's W is told in words", () => {
  assert.deepEqual(['9/10', 0.5, '3/10', 0].map(concordOf), ['strong', 'moderate', 'weak', 'none']);
});
