// A tablet that goes round: whose turn it is, and when it may be passed on.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createKeyQueue } from '../../phone/tablet/key_queue.js';
import { isWhole } from '../../phone/tablet/keys.js';
import { turnOf } from '../../phone/tablet/tablet.js';
import { openStorage } from '../../shared/storage.js';

const item = (id, status) => ({ id, kind: 'vote', status, round: 1 });

/** @param {Record<string, {status: string, name?: string, pending?: object}>} votes */
function tablet(votes, storage = openStorage('t.', /** @type {any} */ (null))) {
  const items = Object.fromEntries(Object.entries(votes).map(([id, { status }]) => [id, item(id, status)]));
  const session = /** @type {any} */ ({
    storage,
    state: { welcomed: true, items, order: Object.keys(items), mine: {} },
    voting: { standing: ({ id }) => ({ name: 'draft', pending: null, ...votes[id] }) },
  });
  return { session, storage, shows: (view = 'vote') => turnOf({ name: view }, session) };
}
const named = ({ name, item: one }) => [name, one?.id ?? null];

test('the group is asked for when a vote is open, and not before', () => {
  assert.equal(tablet({ a: { status: 'open' } }).shows('group').name, 'group');
  assert.equal(tablet({ a: { status: 'waiting' } }).shows('group').name, 'rest');
  assert.equal(tablet({ a: { status: 'closed' } }).shows('results').name, 'rest', 'a closed vote was others’');
});

test('several open votes come one after the other, and then it is passed on', () => {
  const votes = { a: { status: 'open', name: 'counted' }, b: { status: 'open' } };
  assert.deepEqual(named(tablet(votes).shows()), ['vote', 'b']);
  assert.equal(tablet({ a: votes.a, b: votes.a }).shows().name, 'pass');
  assert.equal(
    tablet({ a: { status: 'closed', name: 'counted' } }).shows().name,
    'pass',
    'also when it closed meanwhile',
  );
});

test('what is on its way keeps the tablet with whoever cast it', () => {
  const pending = { name: 'kept', pending: {} };
  assert.deepEqual(named(tablet({ a: { status: 'open', ...pending } }).shows()), ['vote', 'a']);
  assert.deepEqual(named(tablet({ a: { status: 'closed', ...pending }, b: { status: 'open' } }).shows()), [
    'closed',
    'a',
  ]);
});

test('what came too late is shown to whoever cast it until the tablet goes on', () => {
  const late = { a: { status: 'closed', name: 'refused' }, b: { status: 'open' } };
  assert.deepEqual(named(tablet(late).shows()), ['closed', 'a']);
});

test('a vote that opens after the thanks waits for the next person', () => {
  const { storage, session } = tablet({ a: { status: 'closed', name: 'counted' }, b: { status: 'open' } });
  storage.set('done', true);
  assert.equal(turnOf({ name: 'vote' }, session).name, 'pass');
});

test('every number of a list can be typed, and none is taken before its last digit', () => {
  for (const many of [4, 9, 10, 12, 26, 200])
    for (let number = 1; number <= many; number += 1) {
      assert.ok(isWhole(String(number).padStart(String(many).length, '0'), many));
      if (number > 9) assert.ok(!isWhole(String(number).slice(0, -1), many), `${number} of ${many}`);
    }
});

/** A queue whose page waits after each Enter. */
function typist() {
  const acted = [];
  const queue = createKeyQueue((key) => {
    acted.push(key);
    if (key === 'Enter') queue.wait();
  });
  const shows = (page, more) => {
    queue.update({ page, votes: 'a/1', typing: false, ...more });
    queue.drain();
  };
  shows('waiting');
  return { acted, queue, shows };
}

test('keys typed while the tablet waits are replayed in order, as far as the page is ready', () => {
  const { acted, queue, shows } = typist();
  for (const key of ['Enter', '1', '2']) assert.equal(queue.take(key), true);
  shows('ready');
  assert.deepEqual(acted, ['Enter']);
  shows('ready');
  assert.deepEqual([acted, queue.take('3')], [['Enter', '1', '2'], false]);
});

test('after a refusal or a change of vote, no key acts until the typist resumes', () => {
  for (const [waiting, page, more] of [
    [['1'], 'failed'],
    [['1'], 'ready', { votes: 'b/1' }],
    [[], 'failed', { typing: true }],
    [[], 'ready', { votes: 'b/1', typing: true }],
  ]) {
    const { acted, queue, shows } = typist();
    waiting.forEach(queue.take);
    shows(page, more);
    assert.deepEqual([queue.halted, queue.take('2')], [true, true]);
    queue.resume();
    shows(page, more);
    assert.deepEqual([acted, queue.take('3')], [[], false]);
  }
});
