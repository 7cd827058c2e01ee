import test from 'node:test';
import assert from 'node:assert/strict';
import { replay } from '../../recount/replay.js';
import { log } from './small_log.js';

const options = ['1', '2'].map((id) => ({ id, text: id }));
const what = { id: 'tables', kind: 'vote', title: 'Projects', method: 'sheets', options };
/** @param {string} id @param {string} table @param {number} [seen] @param {number} [after] */
const sheet = (id, table, seen, after = 0) => ({
  type: 'ballot',
  id,
  item: 'tables',
  round: 1,
  voter: `table-${table}`,
  ballot: { table, after, seen, sheets: [{ what: id }] },
});
/** @param {string} id @param {string} option */
const project = (id, option) => ({ type: 'project', id, item: 'tables', round: 1, option, set: { what: id } });

/** @param {import('../../recount/replay.js').Recount} book */
const written = (book) =>
  [...(book.items.get('tables')?.rounds[0].ballots.values() ?? [])].map(
    ({ ballot }) => /** @type {any} */ (ballot).sheets[0].what,
  );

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
      sheet('older-page', '1', undefined, 9),
      sheet('other-table', '2', 0),
    ]).join('\n'),
  );
  assert.equal(book.newer, 0);
  assert.deepEqual(
    book.refusals.map(({ entry, reason }) => `${entry} ${reason}`),
    ['4 not-open', '7 bad-act', '8 overtaken'],
  );
  assert.deepEqual(written(book), ['older-page', 'other-table']);
});

const opened = [
  { type: 'add', id: 'add', what },
  { type: 'open', id: 'open', item: 'tables' },
];

test('a working group votes as its table, without a stakeholder group', () => {
  const sheets = [
    sheet('fine', '1'),
    { ...sheet('grouped', '2'), group: 'g1' },
    { ...sheet('person', '2'), voter: 'v1' },
  ];
  const book = replay(log([...opened, ...sheets]).join('\n'));
  assert.deepEqual(written(book), ['fine']);
  assert.deepEqual(
    book.refusals.map(({ reason }) => reason),
    ['bad-message', 'bad-message'],
  );
});

test('of two people who write for a table at once, the second is overtaken', () => {
  const book = replay(log([...opened, sheet('first', '1'), sheet('second', '1')]).join('\n'));
  assert.deepEqual(written(book), ['first']);
});

test('an answer that is only a non-breaking space can be corrected', () => {
  const correction = { ...project('corrected', '1-1'), was: { what: '\u00a0' } };
  assert.deepEqual(replay(log([...opened, sheet('\u00a0', '1'), correction]).join('\n')).refusals, []);
});

test('version 12 of the log needs a newer Sawt, and version 11 does not', () => {
  assert.equal(replay(log([{ type: 'format', version: 12 }]).join('\n')).newer, 2);
  assert.equal(replay(log([{ type: 'format', version: 11 }]).join('\n')).newer, 0);
});
