import assert from 'node:assert/strict';
import { test } from 'node:test';

import { downloadRows } from '../../records/download_rows.js';

const rowsFor = (fields) =>
  downloadRows({ order: ['v'], items: { v: { kind: 'vote', status: 'closed', round: 1, ...fields } } });
const namesOf = (rows) => rows.map(({ name }) => name);

test('the vote log comes first, followed by the documents that the workshop has', () => {
  assert.deepEqual(namesOf(rowsFor({ role: 'poll' }).main), ['votes', 'pdf']);
  assert.deepEqual(namesOf(rowsFor({ role: 'motion', decides: true }).main), ['votes', 'pdf', 'minutes']);
  assert.deepEqual(namesOf(rowsFor({ role: 'priorities', decides: true }).main), ['votes', 'pdf', 'plan']);
});

test('before the first vote there is no vote log, and the other files are folded', () => {
  const { main, more } = rowsFor({ role: 'poll', status: 'waiting' });
  assert.deepEqual(main, []);
  assert.deepEqual(namesOf(more), ['pdf', 'minutes', 'results', 'archive', 'xlsx', 'report', 'events', 'agenda']);
});
