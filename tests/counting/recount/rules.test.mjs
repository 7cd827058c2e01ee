// The text of the counting rules is enough to count everything again: a program that was written from it alone comes to the
// published and computed results of every case, and to those of the text's own examples.
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { decisionOf } from '../../../web/recount/decision.js';
import { count, methods, termOf } from '../../../web/recount/methods/count.js';
import { difference } from './comparison.mjs';

const folders = [fileURLToPath(new URL('../cases', import.meta.url)), process.env.SAWT_COUNTING_CASES].filter(Boolean);
const text = readFileSync(new URL('../../../server/record/counting-rules.txt', import.meta.url), 'utf8');

test('the recount gets every case right', () => {
  const counted = new Set();
  const paths = folders.flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)));
  for (const name of paths.filter((each) => each.endsWith('.json'))) {
    const file = JSON.parse(readFileSync(name, 'utf8'));
    const { expected } = file;
    assert.ok(methods[file.method], `${file.method} is not here yet: write it from its section in the text`);
    delete expected.winners_any_of; // what other rules for ties would give
    const sets = expected.ordered_winners ? ['smith'] : ['winners', 'passed', 'smith', 'options'];
    delete expected.ordered_winners;
    assert.equal(difference(expected, count(file), { sets }), undefined, name);
    counted.add(file.method);
  }
  assert.deepEqual([...counted].sort(), Object.keys(methods).sort());
});

/** "5 A > B = C, 3 C" as ballots; "5 A + B" are approvals. */
function ballots(words) {
  return words.split(', ').map((one) => {
    const [, n, says] = /^(\d+) (.*)$/.exec(one);
    const ranking = says.split(' > ').map((tier) => tier.split(' = '));
    return { n: Number(n), ranking, approve: says.split(' + '), choice: says };
  });
}

const grades = (byOption) =>
  [0, 1, 2, 3].map((i) => ({ scores: Object.fromEntries(Object.entries(byOption).map(([o, list]) => [o, list[i]])) }));
const four = ['no', 'fair', 'good', 'best'];

// What an example says, the vote it speaks of, and what its result must have.
const examples = [
  [
    'agreement',
    'van_der_eijk = (6 x 1/9 + 3 x 1) / 9 = 11/27',
    {
      params: { min: 1, max: 5 },
      ballots: [2, 4, 5].map((value, i) => ({ n: [2, 5, 2][i], scores: { A: value } })),
    },
    { measures: { A: { van_der_eijk: '11/27' } } },
  ],
  [
    'borda',
    'average: A 3, B and C (2+1)/2 = 3/2, D 0.',
    { ballots: ballots('1 A > B = C') },
    { scores: { A: 3, B: '3/2', C: '3/2', D: 0 } },
  ],
  [
    'borda',
    'modified: A 3, B and C 3/2, D 0.',
    { params: { variant: 'modified' }, ballots: ballots('1 A > B = C') },
    { scores: { A: 3, B: '3/2', C: '3/2', D: 0 } },
  ],
  [
    'borda',
    'dowdall: A 1, B and C (1/2+1/3)/2 = 5/12, D 0.',
    { params: { variant: 'dowdall' }, ballots: ballots('1 A > B = C') },
    { scores: { A: 1, B: '5/12', C: '5/12', D: 0 } },
  ],
  [
    'borda',
    'average gives A 3 and each other option (2+1+0)/3 = 1',
    { ballots: ballots('1 A') },
    { scores: { A: 3, B: 1, C: 1, D: 1 } },
  ],
  [
    'majority_judgment',
    'A is ahead',
    { params: { grades: four }, ballots: grades({ A: [0, 2, 2, 3], B: [1, 1, 2, 3] }) },
    { winners: ['A'], scores: { A: 2, B: 1 } },
  ],
  [
    'majority_judgment',
    'B is ahead',
    { params: { grades: four }, ballots: grades({ A: [0, 2, 2, 3], B: [1, 2, 3, 3] }) },
    { winners: ['B'], scores: { A: 2, B: 2 } },
  ],
  [
    'pb_mes',
    'Funded: A, for 50.',
    { params: { budget: 100, costs: { A: 50, B: 60, C: 30, D: 1 } }, ballots: ballots('4 A + C, 3 A, 3 B') },
    { winners: ['A'], spent: 50 },
  ],
  [
    'pb_mes',
    'A and C, for 80',
    {
      params: { completion: 'greedy', budget: 100, costs: { A: 50, B: 60, C: 30, D: 1 } },
      ballots: ballots('4 A + C, 3 A, 3 B'),
    },
    { winners: ['A', 'C'], spent: 80 },
  ],
  [
    'schulze',
    'Ranking A, B, C',
    { ballots: ballots('3 A > B > C, 2 B > C > A, 2 C > A > B') },
    { ranking: ['A', 'B', 'C', 'D'], paths: { A: { B: 5, C: 5 }, B: { A: 4, C: 5 }, C: { A: 4, B: 4 } } },
  ],
  [
    'score',
    'so the median is 3.',
    { params: { min: 0, max: 10 }, ballots: [1, 2, 4, 9].map((value) => ({ scores: { A: value } })) },
    { stats: { A: { median: 3, mean: 4, variance: '19/2' } } },
  ],
  [
    'delphi',
    '',
    { params: { min: 0, max: 10 }, ballots: [1, 2, 4, 9].map((value) => ({ scores: { A: value } })) },
    { stats: { A: { q1: '3/2', q3: '13/2' } } },
  ],
  [
    'seq_pav',
    'Elected: A, C, B',
    { params: { seats: 3 }, ballots: ballots('5 A + B, 3 C, 1 D') },
    { winners: ['A', 'C', 'B'], approvals: { A: 5, B: 5, C: 3, D: 1 } },
  ],
  [
    'seq_phragmen',
    'Elected: A, C, B',
    { params: { seats: 3 }, ballots: ballots('5 A + B, 3 C, 1 D') },
    { winners: ['A', 'C', 'B'], scores: { A: '1/5', B: '2/5', C: '1/3' }, approvals: { A: 5, B: 5, C: 3, D: 1 } },
  ],
  [
    'stv',
    'C is elected',
    { params: { seats: 2 }, ballots: ballots('5 A > B, 3 C, 1 D > C') },
    {
      quota: 4,
      winners: ['A', 'C'],
      rounds: { 1: { votes: { B: 1, C: 3, D: 1 }, eliminated: 'D' }, 2: { votes: { B: 1, C: 4 } } },
    },
  ],
];

test('the examples in the text are right', () => {
  const flowing = text.replace(/\s+/g, ' ');
  for (const [method, says, file, expected] of examples) {
    assert.ok(flowing.includes(says), `the text no longer says: ${says}`);
    const found = count({ method, options: ['A', 'B', 'C', 'D'], ...file });
    assert.equal(difference(expected, found), undefined, `${method}: ${says}`);
  }
  const staff = ['staff', 'board'].flatMap((group, i) =>
    ballots(['30 A, 10 B', '1 A, 3 B'][i]).map((b) => ({ ...b, group })),
  );
  const params = { group_mode: 'share', group_weights: { staff: 50, board: 50 } };
  const shared = count({ method: 'plurality', options: ['A', 'B'], params, ballots: staff });
  assert.deepEqual(shared.scores, { A: '50', B: '50' });
  for (const word of ['Trust', ' TRUST!', '«trust»']) assert.equal(termOf(word), 'trust');
});

test('the currency of a budget changes nothing in the count', () => {
  const params = { budget: 100, costs: { A: 50, B: 60 } };
  for (const method of ['pb_greedy', 'pb_mes']) {
    const file = { method, options: ['A', 'B'], ballots: ballots('4 A, 3 B') };
    assert.deepEqual(count({ ...file, params: { ...params, money: 'EUR' } }), count({ ...file, params }));
  }
});

test('the labels of a scale change nothing in the count', () => {
  const params = { min: 0, max: 5 };
  for (const method of ['score', 'agreement', 'delphi', 'star']) {
    const file = { method, options: ['A', 'B'], ballots: grades({ A: [0, 2, 5, 5], B: [1, 1, 3, 4] }) };
    const labelled = { ...params, low: 'Useless', high: { en: 'Essential' } };
    assert.deepEqual(count({ ...file, params: labelled }), count({ ...file, params }));
  }
});

test('a motion is adopted only with more than its majority, and the option against it never is', () => {
  const decide = (cast, params = {}, voidOptions = new Set()) => {
    const vote = { method: 'plurality', in_favour: 'yes', params };
    const round = { void_options: voidOptions, excluded: new Set() };
    return decisionOf(vote, round, count({ ...vote, options: ['no', 'yes'], ballots: ballots(cast) }));
  };
  assert.deepEqual(decide('6 yes, 4 no'), { is: 'adopted', options: ['yes'], needed: '6', best: '6', of: '10' });
  assert.deepEqual(decide('5 yes, 5 no', { tie_break: 'order' }), { is: 'rejected', needed: '6', best: '5', of: '10' });
  assert.deepEqual(decide('9 no'), { is: 'rejected', needed: '5', best: '0', of: '9' });
  assert.deepEqual(decide('6 yes, 3 no', { majority: '2/3' }), { is: 'rejected', needed: '7', best: '6', of: '9' });
  assert.equal(decide('6 yes, 4 no', {}, new Set(['yes'])).is, 'void');
  assert.equal(decide('6 yes, 4 no', { eligible: 30, quorum: '1/2' }).is, 'no-quorum');
});

test('a budget of millions is completed without trying each increment', () => {
  const params = { budget: 9e11, costs: { A: 5e11, B: 3e11, C: 4e11 }, completion: 'add1' },
    vote = { method: 'pb_mes', options: ['A', 'B', 'C'], params, ballots: ballots('5 A, 3 B, 2 C') };
  assert.deepEqual(count(vote).winners, ['A', 'B']);
});

test('written responses may be named like the fields of a result', () => {
  const words = ['ranking', 'constructor', 'scores'];
  const { scores } = count({ method: 'words', options: [], ballots: [{ words }, { words: ['ranking'] }] });
  assert.deepEqual(scores, { constructor: '1', ranking: '2', scores: '1' });
});
