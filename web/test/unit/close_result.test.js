import assert from 'node:assert/strict';
import { test } from 'node:test';

import { closeResult } from '../../desk/reasons/close_result.js';
import { METHODS } from '../../shared/question_types.js';

const IDS = ['a', 'b', 'c', 'd'];

/** A closed vote that adopted `a` and `b`. */
function closeIn(values, more, counted = 20) {
  const { method = 'dots' } = more ?? {},
    item = {
      ...{ id: 'vote', kind: 'vote', method, status: 'closed', round: 1, params: { dots: 5, cap: 3, seats: 2 } },
      ...{ form: { ballot: METHODS[method].ballot }, options: IDS.map((id) => ({ id, text: id })), ...more },
    },
    scores = Object.fromEntries(IDS.map((id, at) => [id, values[at]])),
    result = { scores, turnout: { counted }, decision: { is: 'adopted', options: ['a', 'b'] } };
  return closeResult(
    {
      ...{ workshop: { group_limit: 5, groups: [] }, order: ['vote'], items: { vote: item } },
      tallies: { 'vote/1': { item: 'vote', round: 1, result } },
    },
    item,
  );
}

test('a result is close while one changed ballot could close the gap', () => {
  assert.deepEqual(closeIn([40, 20, 16, 3]), { last: 'b', next: 'c', margin: 4, near: ['b', 'c'] });
  assert.equal(closeIn([40, 20, 15, 3]), null);
  assert.deepEqual(closeIn([21, 20, 19, 18]).near, IDS);
  assert.equal(closeIn([9, 6, 4, 1], { method: 'approval', params: {} }).margin, 2);
  assert.equal(closeIn([9, 7, 4, 1], { method: 'approval', params: {} }), null);
});

test('nothing is said of elections, weighted votes, other methods or a handful of voters', () => {
  const close = [40, 20, 19, 3];
  assert.notEqual(closeIn(close), null);
  assert.equal(closeIn(close, { role: 'election' }), null);
  assert.equal(closeIn(close, { params: { dots: 5, group_weights: { makers: 2 } } }), null);
  assert.equal(closeIn(close, { method: 'schulze' }), null);
  assert.equal(closeIn(close, {}, 4), null);
});
