// A review's decisions, compared with the plan.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { annulledDecisions, changesNothing, recordOf } from '../../desk/plan/decisions.js';

test('a decision changes nothing if a running project continues, or a waiting one stays waiting', () => {
  const projects = [
      { id: 'running', planned: true, status: 'in-progress' },
      { id: 'waiting', planned: false },
    ],
    check = (subject, goes_ahead, answers) =>
      changesNothing({ objectives: [{ projects }] }, { subject, goes_ahead, answers });
  assert.deepEqual([check('running', true), check('waiting', false)], [true, true]);
  assert.deepEqual(
    [check('running', false), check('waiting', true), check('new', false, { what: 'Fair' })],
    [false, false, false],
  );
});

test('an accepted decision is annulled unless its review lists it with the same check code and result', () => {
  const decision = { review: '1', subject: 'a', check: 'AB', goes_ahead: false },
    accepted = { decision, accepted: true },
    withdrawn = { ...accepted, withdrawn: { reason: 'Annulled' } },
    countIn = (listed, recorded = accepted, review = '1') =>
      annulledDecisions({ decisions: [recorded] }, review, listed).length;
  assert.equal(countIn([decision]), 0);
  for (const listed of [[], [{ ...decision, check: 'CD' }], [{ ...decision, goes_ahead: true }]])
    assert.equal(countIn(listed), 1);
  assert.deepEqual([countIn([], withdrawn), countIn([], { decision }), countIn([], accepted, '2')], [0, 0, 0]);
  assert.equal(recordOf({ decisions: [withdrawn] }, decision), undefined);
});
