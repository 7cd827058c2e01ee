import assert from 'node:assert/strict';
import { test } from 'node:test';

import { chartOf, isRanked } from '../../shared/chart_model.js';
import { closedVote } from './forms.js';

const tallyOf = (result, sheet) => ({
  sheet,
  result: {
    scores: { A: 2, B: 8, C: 4 },
    ranking: ['B', 'C', 'A'],
    winners: ['B'],
    base: { value: 14 },
    turnout: { counted: 14 },
    ...result,
  },
});
const linesOf = (values) => ({ lines: Object.entries(values).map(([id, value]) => ({ id, value })) });
/** Each row as its id and the named members; a dash where one is absent. */
const rowsOf = ({ rows }, ...names) =>
  rows.map((row) => [row.id, ...names.map((name) => row[name] ?? '-')].join(' ')).join(', ');
const closed = { final: true },
  open = { final: false };

test('a poll keeps its order and one colour, and has neither ranks nor a winner', () => {
  const chart = chartOf(closedVote('plurality', { decides: false }), tallyOf({ decision: { is: 'opinion' } }), closed);
  assert.equal(
    rowsOf(chart, 'value', 'length', 'rank', 'colour'),
    'A 2 0.25 - accent, B 8 1 - accent, C 4 0.5 - accent',
  );
  assert.equal(chart.base, 14);
});

test('a selection is ranked and marked only when it closes', () => {
  const vote = closedVote('plurality'),
    tally = tallyOf({ decision: { is: 'adopted', options: ['B'] } });
  assert.equal(rowsOf(chartOf(vote, tally, open), 'rank', 'role'), 'A - option, B - option, C - option');
  assert.equal(
    rowsOf(chartOf(vote, tally, closed), 'rank', 'role', 'colour'),
    'B 1 adopted accent, C 2 not-adopted muted, A 3 not-adopted muted',
  );
});

test('the facilitator can choose the order', () => {
  assert.equal(isRanked(closedVote('plurality'), true, 'paper'), false);
  assert.equal(isRanked(closedVote('plurality', { decides: false }), false, 'ranked'), true);
});

test('equal options share a rank, and the one that a tie-break adopted comes first', () => {
  const rows = (decision) => {
    const tally = tallyOf({ scores: { A: 6, B: 2, C: 6 }, ranking: [['A', 'C'], 'B'], decision });
    return rowsOf(chartOf(closedVote('plurality'), tally, closed), 'rank', 'role');
  };
  assert.equal(rows({ is: 'tied', open: ['A', 'C'], places: 1 }), 'A 1 tied, C 1 tied, B 3 not-adopted');
  assert.equal(rows({ is: 'adopted', options: ['C'] }), 'C 1 adopted, A 1 not-adopted, B 3 not-adopted');
});

test('a motion keeps its order, and the option against it is never marked as adopted', () => {
  const motion = closedVote('plurality', { in_favour: 'A', options: [{ id: 'A' }, { id: 'B' }] });
  const rows = (decision) => rowsOf(chartOf(motion, tallyOf({ decision }), closed), 'rank', 'role');
  assert.equal(rows({ is: 'adopted', options: ['A'] }), 'A - adopted, B - against');
  assert.equal(rows({ is: 'rejected' }), 'A - option, B - against');
  assert.equal(rows({ is: 'adopted', options: ['B'] }), 'A - option, B - against');
});

test('negative values run back from a zero inside the track', () => {
  const chart = chartOf(closedVote('quadratic'), tallyOf({ scores: { A: -2, B: 6, C: 0 } }), open);
  assert.deepEqual([rowsOf(chart, 'length'), chart.zero, chart.base], ['A -0.25, B 0.75, C 0', 0.25, undefined]);
});

test('a mean is placed on its whole scale, and the best mean rank has the longest bar', () => {
  const ratings = closedVote('score', { params: { min: 1, max: 5 } });
  const means = chartOf(ratings, tallyOf({}, linesOf({ A: 2, B: '9/2', C: null })), closed);
  assert.equal(rowsOf(means, 'value', 'length'), 'A 2 0.25, B 9/2 0.875, C - 0');
  const ranks = chartOf(closedVote('concordance'), tallyOf({}, linesOf({ A: '5/2', B: 1, C: 2 })), closed);
  assert.equal(rowsOf(ranks, 'length'), 'A 0.25, B 1, C 0.5');
});

test('a budget shows what would be funded while it is open, and has no ranks', () => {
  const budget = closedVote('pb_greedy'),
    tally = tallyOf(
      { winners: ['B', 'A'], decision: { is: 'adopted', options: ['B', 'A'] } },
      linesOf({ B: 8, A: 2, C: 4 }),
    );
  assert.equal(rowsOf(chartOf(budget, tally, open), 'colour'), 'A accent, B accent, C muted');
  assert.equal(rowsOf(chartOf(budget, tally, closed), 'rank', 'role'), 'B - adopted, A - adopted, C - not-adopted');
});

test('without a result the options have no values', () => {
  assert.equal(
    rowsOf(chartOf(closedVote('plurality'), null, closed), 'value', 'length', 'rank'),
    'A - 0 -, B - 0 -, C - 0 -',
  );
});
