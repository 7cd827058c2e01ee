import test from 'node:test';
import assert from 'node:assert/strict';
import { empty } from '../../shared/store.js';
import { quorumOf } from '../../stage/facts.js';
import { sceneOf } from '../../stage/scene.js';
import { shownTurnout } from '../../stage/turnout.js';

/** 37 of the 38 who joined are present and have voted. @param {string} status @param {object} params @param {object} workshop @param {number} voters of the tally */
function shown(status, params, workshop, voters) {
  const item = { id: 'v', kind: 'vote', title: 'Q', options: [], method: 'plurality', params, status, round: 1 };
  /** @type {any} */
  const state = {
    ...empty,
    welcomed: true,
    workshop,
    room: { item: 'v', connected: 37, here: 37, voted: 37, voters: 38, cards: { valid: 40 } },
    items: { v: { ...item, rounds: [{ round: 1, status, ballots: 37 }] } },
    order: ['v'],
    stage: { view: 'item', item: 'v', round: 1 },
    tallies: { 'v/1': { item: 'v', round: 1, entry: 5, ballots: 37, voters } },
  };
  return shownTurnout(sceneOf(state), state);
}

test('with cards or a number of eligible voters, the total is the same before and after the close', () => {
  for (const [params, workshop, voters] of /** @type {[object, object, number][]} */ ([
    [{}, { admission: 'cards' }, 40],
    [{ eligible: 50 }, { admission: 'cards' }, 50],
    [{ eligible: 'cards' }, {}, 38],
  ]))
    for (const status of ['open', 'closed'])
      assert.deepEqual(shown(status, params, workshop, voters), { voted: 37, voters, key: 'voted' });
  assert.deepEqual(shown('open', {}, {}, 38), { voted: 37, voters: 37, key: 'of_here' });
});

test('a quorum is announced only where one was set', () => {
  /** @type {any} */
  const result = { turnout: { quorum_met: true } };
  /** @param {object} params @returns {any} */
  const vote = (params) => ({ params });
  assert.equal(quorumOf(vote({ eligible: 40 }), result), undefined);
  assert.equal(quorumOf(vote({ eligible: 40, quorum: '1/2' }), result), true);
});
