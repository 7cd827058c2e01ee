import assert from 'node:assert/strict';
import { test } from 'node:test';

import { fileKeyOf, purposeOf, setsPriorities } from '../../shared/purpose.js';
import { closedVote } from './forms.js';

const seats = (count) => ({ params: { seats: count } });

test('a vote is a poll unless it decides, and a motion if it names the option in favour', () => {
  const votes = [{ decides: false }, { decides: true, in_favour: 'A' }, { decides: true }];
  assert.deepEqual(votes.map(purposeOf), ['poll', 'motion', 'selection']);
});

test('a selection of several options sets priorities, unless its method is for elections', () => {
  assert.equal(setsPriorities(closedVote('dots', seats(2))), true);
  assert.equal(setsPriorities(closedVote('dots', seats(1))), false);
  assert.equal(setsPriorities(closedVote('dots', { ...seats(2), decides: false })), false);
  for (const method of ['plurality', 'stv', 'seq_pav'])
    assert.equal(setsPriorities(closedVote(method, seats(2))), false, method);
});

test('a selection can state whether it sets priorities', () => {
  assert.equal(setsPriorities(closedVote('plurality', { priorities: true })), true);
  assert.equal(setsPriorities(closedVote('dots', { ...seats(2), priorities: false })), false);
});

test('a meeting gets minutes, and a workshop with priorities or working groups gets a plan', () => {
  const key = (format, vote) => fileKeyOf(format, { order: ['v'], items: { v: vote } });
  assert.equal(key('plan', closedVote('plurality')), 'file_minutes');
  assert.equal(key('plan', closedVote('dots', seats(2))), 'file_plan');
  assert.equal(key('plan', closedVote('sheets')), 'file_plan');
  assert.equal(key('report', closedVote('plurality')), 'file_report');
});
