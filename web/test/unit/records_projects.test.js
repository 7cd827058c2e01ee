import test from 'node:test';
import assert from 'node:assert/strict';
import { replay } from '../../records/recount.js';
import { log } from './small_log.js';

const options = ['1', '2'].map((id) => ({ id, text: id }));
const what = { id: 'tables', kind: 'vote', title: 'Projects', method: 'sheets', options };
/** @param {string} id @param {string} table @param {number} [seen] */
const sheet = (id, table, seen) => ({
  type: 'ballot',
  id,
  item: 'tables',
  round: 1,
  voter: id,
  group: 'g1',
  ballot: { table, after: 0, seen, sheets: [{ what: id }] },
});
/** @param {string} id @param {string} option */
const project = (id, option) => ({ type: 'project', id, item: 'tables', round: 1, option, set: { what: id } });

test('a correction counts nothing, and overtakes only sheets of its table that say they have not seen it', () => {
  const book = replay(
    log([
      { type: 'format', version: 3 },
      { type: 'add', id: 'add', what },
      project('early', '1-1'),
      { type: 'open', id: 'open', item: 'tables' },
      project('accepted', '1-1'), // entry 6
      project('no-table', '9-1'),
      sheet('stale', '1', 5),
      sheet('knows', '1', 6),
      sheet('older-page', '1'),
      sheet('other-table', '2', 0),
    ]).join('\n'),
  );
  assert.equal(book.newer, 0);
  assert.deepEqual(
    book.refusals.map(({ entry, reason }) => `${entry} ${reason}`),
    ['4 not-open', '7 bad-act', '8 overtaken'],
  );
  assert.deepEqual(
    [...(book.items.get('tables')?.rounds[0].ballots.keys() ?? [])],
    ['knows', 'older-page', 'other-table'],
  );
});

test('version 5 of the log needs a newer Sawt', () => {
  assert.equal(replay(log([{ type: 'format', version: 5 }]).join('\n')).newer, 2);
});
