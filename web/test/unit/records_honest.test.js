// Entries that the server accepts, and that the recount must therefore accept too.
import test from 'node:test';
import assert from 'node:assert/strict';
import { countRound } from '../../recount/round.js';
import { replay } from '../../recount/replay.js';
import { agenda, ballot, close, open } from './small_log.js';

/** @param {Record<string, unknown>[]} events @param {object} [changes] to the agenda */
function recount(events, changes) {
  const first = { type: 'workshop', code: '482913', format: 4, agenda: { ...agenda, ...changes } };
  const book = replay([first, ...events].map((event, i) => JSON.stringify({ entry: i + 1, ...event })).join('\n'));
  assert.deepEqual(book.faults, []);
  const item = /** @type {import('../../recount/replay.js').Item} */ (book.items.get('first'));
  return { book, reasons: book.refusals.map(({ reason }) => reason), result: countRound(item, item.rounds[0]) };
}

/** @param {string} participant @param {object} [more] */
const join = (participant, more) => ({ type: 'join', participant, group: 'g1', ...more });
const renaming = { type: 'agenda', what: { groups: [{ id: 'g3', name: 'Three' }] } };

test("the server's note of ballots that it turned away is not a rejected entry", () => {
  const note = { type: 'refused', by: 'server', item: 'first', round: 1, reasons: { closed: 2 } };
  assert.deepEqual(recount([open, close, note]).reasons, []);
});

test('removing late joiners keeps those who used the tablet', () => {
  const late = [join('p1', { channel: 'tablet', name: 'Sample' }), join('p2'), { type: 'lock', since: 2 }];
  const { book, reasons } = recount([...late, open, ballot('p1', 'A')], {
    items: [{ ...agenda.items[1], secrecy: 'named' }],
  });
  assert.deepEqual([book.participants, reasons], [1, []]);
});

test('a group can be removed once its only member has lost their card', () => {
  const events = [{ type: 'cards', count: 1 }, join('p1', { card: 1, generation: 1 }), renaming];
  const { reasons } = recount([...events, { type: 'revoke', card: 1 }, renaming], { settings: { admission: 'cards' } });
  assert.deepEqual(reasons, ['bad-act']);
});

test('a group can be removed once its only ballot is excluded', () => {
  const exclusion = { type: 'exclude', item: 'first', since: 2, without: ['v1'] };
  assert.deepEqual(recount([open, ballot('v1', 'A'), close, renaming, exclusion, renaming]).reasons, ['bad-act']);
});

test('a parameter that is null counts as absent', () => {
  const vote = { ...agenda.items[1], method: 'dots', params: { dots: 3, cap: null, group_weights: null } };
  const cast = ballot('v1', 'A', { group: 'g2', ballot: { points: { A: 2 } } });
  assert.deepEqual(recount([open, cast], { items: [vote] }).result?.scores, { A: '2', B: '0' });
});

test('options cannot be carried from a round that was reopened meanwhile', () => {
  const options = [{ id: '1', text: 'a', from: [{ item: 'first', options: ['A'] }] }];
  const carry = { type: 'add', what: { ...agenda.items[1], id: 'next', options } };
  assert.deepEqual(recount([open, carry, close, carry]).reasons, ['bad-agenda']);
});
