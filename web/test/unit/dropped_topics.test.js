import assert from 'node:assert/strict';
import { test } from 'node:test';

import { hasDroppedTopic } from '../../shared/dropped_topics.js';

const table = (option) => ({ id: '1', text: option, from: [{ item: 'p', round: 1, options: [option] }] });
const stateWith = (decision) => ({ items: { p: { id: 'p', round: 1 } }, tallies: { 'p/1': { result: { decision } } } });

test('a topic is dropped once a known decision neither adopts it nor leaves it tied', () => {
  const dropped = (decision) => ['a', 'b', 'c'].filter((id) => hasDroppedTopic(stateWith(decision), table(id)));
  assert.deepEqual(dropped({ options: ['a'], open: ['b'] }), ['c']);
  assert.deepEqual(dropped({ options: ['c'] }), ['a', 'b']);
  assert.deepEqual(dropped(undefined), []);
  assert.equal(hasDroppedTopic(stateWith({ options: ['a'] }), { id: '2', text: 'Typed by hand' }), false);
});
