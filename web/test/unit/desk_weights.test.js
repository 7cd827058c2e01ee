import assert from 'node:assert/strict';
import { test } from 'node:test';

import { rareWeights } from '../../desk/state/rare_weights.js';

const groups = [
  { id: 'makers', voters: 20, voted: 18 },
  { id: 'union', voters: 6, voted: 1 },
  { id: 'funder', voters: 1, voted: 1, weight: '3/2' },
  { id: 'absent', voters: 0, voted: 0, weight: '7' },
];

/** @param {object} params */
function rare(params, status = 'waiting', group_limit = 5) {
  const state = /** @type {any} */ ({ workshop: { groups, group_limit }, room: { groups, item: 'v' } });
  return rareWeights(state, /** @type {any} */ ({ id: 'v', params, status })).map(({ id }) => id);
}

test('a weight is rare where fewer have it than the limit, in all groups together', () => {
  assert.deepEqual(rare({}), ['funder']);
  assert.deepEqual(rare({}, 'waiting', 1), []);
  assert.deepEqual(rare({ group_weights: {} }, 'waiting', 50), []);
  assert.deepEqual(rare({ group_weights: { funder: 0 } }), []);
  assert.deepEqual(rare({ group_weights: { funder: '3/2', union: 1.5 } }), []);
});

test('after the close only those who voted are company, and a share has none', () => {
  assert.deepEqual(rare({ group_weights: { funder: 2, union: 2 } }, 'closed'), ['union', 'funder']);
  assert.deepEqual(rare({ group_weights: { funder: 2, union: 2 }, group_mode: 'share' }), ['funder']);
});
