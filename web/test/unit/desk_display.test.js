import assert from 'node:assert/strict';
import { test } from 'node:test';

import { displayOf, parseBatch } from '../../desk/editor/display_fields.js';
import { blank, draftOf, voteOf } from '../../desk/editor/draft.js';

const options = ['a', 'b'].map((id) => ({ id, text: id }));
const vote = (more) => ({ id: 'v', kind: 'vote', title: 'Q', method: 'plurality', options, ...more });

test('a new vote shows every vote, and a secret one is hidden', () => {
  assert.equal(displayOf(blank(), 5), 'every');
  const secret = { ...blank(), secrecy: 'secret' },
    { what } = voteOf(secret, 'v', null, String);
  assert.deepEqual([displayOf(secret, 5), what.results, 'batch' in what], ['hidden', 'hidden', false]);
});

test('editing a vote keeps its batch, or its lack of one', () => {
  for (const [display, more] of [
    ['batches', { results: 'live' }],
    ['batches', { results: 'live', batch: 8 }],
    ['every', { results: 'live', batch: 1 }],
    ['hidden', { results: 'hidden', batch: 3 }],
    ['hidden', { results: 'hidden' }],
  ]) {
    const item = vote(more),
      draft = draftOf(item, String),
      { what } = voteOf(draft, 'v', item, String);
    assert.deepEqual([displayOf(draft, 5), what.results, what.batch], [display, more.results, more.batch]);
  }
});

test('a batch has 2 to 1000 votes, in either digits', () => {
  assert.deepEqual(['2', ' 1000', '١٢'].map(parseBatch), [2, 1000, 12]);
  assert.deepEqual(['', '1', '1001', '2.5', '-3', 'x'].map(parseBatch), [0, 0, 0, 0, 0, 0]);
  const { wrong } = voteOf({ ...draftOf(vote({ results: 'live' }), String), batch: 0 }, 'v', null, String);
  assert.deepEqual(
    wrong.map(({ at }) => at),
    ['batch'],
  );
});
