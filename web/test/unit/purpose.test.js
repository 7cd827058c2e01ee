import assert from 'node:assert/strict';
import { test } from 'node:test';

import { fileKeyOf, purposeOf } from '../../shared/purpose.js';
import { closedVote } from './forms.js';

test('a vote is a poll unless it decides, and a motion if it names the option in favour', () => {
  const votes = [{ decides: false }, { decides: true, in_favour: 'A' }, { decides: true }];
  assert.deepEqual(votes.map(purposeOf), ['poll', 'motion', 'selection']);
});

test('a meeting gets minutes, and a workshop with priorities or working groups gets a plan', () => {
  const key = (format, vote) => fileKeyOf(format, { order: ['v'], items: { v: vote } });
  assert.equal(key('plan', closedVote('plurality')), 'file_minutes');
  for (const role of [{ role: 'priorities' }, { assumed_role: 'priorities' }])
    assert.equal(key('plan', { ...closedVote('dots'), ...role }), 'file_plan');
  assert.equal(key('plan', { ...closedVote('dots'), role: 'election' }), 'file_minutes');
  assert.equal(key('plan', closedVote('sheets')), 'file_plan');
  assert.equal(key('report', closedVote('plurality')), 'file_report');
});
