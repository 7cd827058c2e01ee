// A tablet that goes round: whose turn it is, and when it may be passed on.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { hasOutdatedThanks, turnOf } from '../../phone/tablet/tablet.js';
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

test('the thanks end only when another vote is open and the voter could read them', () => {
  function ends(status, was_read) {
    const { storage, session } = tablet({ a: { status: 'open', name: 'counted' }, b: { status } });
    storage.set('done', true);
    return hasOutdatedThanks({ ...session, heard: true }, was_read);
  }
  assert.deepEqual([ends('open', true), ends('open', false), ends('waiting', true)], [true, false, false]);
});

test('a vote that opens after the thanks waits for the next person', () => {
  const { storage, session } = tablet({ a: { status: 'closed', name: 'counted' }, b: { status: 'open' } });
  storage.set('done', true);
  assert.equal(turnOf({ name: 'vote' }, session).name, 'pass');
});
