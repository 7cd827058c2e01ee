import assert from 'node:assert/strict';
import { test } from 'node:test';

import { amountsOf, countedWorkshops, filterRows, rowsOf, totalsOf } from '../../desk/tracking/project_rows.js';

const TODAY = '2027-06-15';
const project = (id, more) => ({ id, what: id, status: 'not-started', timeline: [], selected: true, ...more });
const workshop = (code, money, ...projects) => ({ code, money, projects });
const idsOf = (rows) => rows.map((row) => row.project.id);
const everything = { query: '', status: '', year: '' };

test('overdue work comes first, then open work by deadline, then what is finished', () => {
  const projects = [
    project('dropped', { by: '2027-01', status: 'dropped' }),
    project('done', { by: '2027-01', status: 'done' }),
    project('undated'),
    project('this month', { by: '2027-06', overdue_from: '2027-07-01', start_overdue_from: '2027-02-01' }),
    project('soon', { by: '2027-06-20', status: 'in-progress' }),
    project('late', { by: '2027-05', overdue_from: '2027-06-01' }),
    project('rejected', { by: '2027-01', overdue_from: '2027-02-01', selected: false }),
  ];
  const rows = rowsOf([workshop('1', 'EUR', ...projects)], TODAY),
    shown = (filter) => idsOf(filterRows(rows, { ...everything, ...filter }));
  assert.deepEqual(shown(), ['late', 'soon', 'this month', 'undated', 'done', 'dropped']);
  assert.deepEqual(shown({ status: 'overdue' }), ['late']);
  assert.deepEqual(shown({ status: 'not-selected' }), ['rejected']);
  assert.deepEqual(shown({ year: '2028' }), []);
  assert.deepEqual(shown({ query: 'MONTH' }), ['this month']);
});

test('totals keep currencies apart, and leave out the cost of dropped projects but not their spending', () => {
  const cost = { above: 100, upto: 500 };
  const lists = [
    workshop('1', 'EUR', project('a', { cost, spent: 40 }), project('b', { cost, spent: 2, status: 'dropped' })),
    workshop('2', 'eur ', project('c', { cost })),
    workshop('3', 'USD', project('d', { cost: { above: 500 }, spent: 7 }), project('e', { cost })),
    workshop('4', '', project('f', { spent: 1 })),
    workshop('5', '', project('g', { spent: 3 })),
  ];
  assert.deepEqual(totalsOf(rowsOf(lists, TODAY).map(amountsOf)), [
    { money: '', spent: '1', cost: null, approved: null },
    { money: '', spent: '3', cost: null, approved: null },
    { money: 'EUR', spent: '42', cost: { above: '200', upto: '1000' }, approved: null },
    { money: 'USD', spent: '7', cost: { above: '600', upto: undefined }, approved: null },
  ]);
});

test('plans have an approved total together only if each of them was approved', () => {
  const exact = (amount) => ({ above: amount, upto: amount }),
    draft = { money: 'EUR', current_cost: exact(30) },
    approved = { ...draft, approved_cost: exact(20) };
  assert.deepEqual(totalsOf([approved, approved]), [
    { money: 'EUR', spent: '0', cost: exact('60'), approved: exact('40') },
  ]);
  assert.equal(totalsOf([approved, draft])[0].approved, null);
});

test('a subtotal is exact, also with fractions and beyond the precision of floating point', () => {
  const spent = (...amounts) => totalsOf(amounts.map((one) => ({ money: 'EUR', spent: one })))[0].spent;
  assert.equal(spent('1/10', 0.2), '3/10');
  assert.equal(spent(Number.MAX_SAFE_INTEGER, 2), '9007199254740993');
});

test('a sample is in the totals only if there are no real projects', () => {
  const [real, empty] = [workshop('real', 'EUR', project('a')), workshop('empty', 'EUR')],
    sample = { ...workshop('sample', 'EUR', project('b')), sample: true };
  assert.deepEqual(countedWorkshops([sample, real]), [real]);
  assert.deepEqual(countedWorkshops([sample, empty]), [sample, empty]);
});
