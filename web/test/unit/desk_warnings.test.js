import assert from 'node:assert/strict';
import { test } from 'node:test';

import { changesOf } from '../../desk/ideas/source_changes.js';
import { askAgainActs } from '../../desk/present/ask_again.js';
import { canReopen, hasUncountedSecrets } from '../../desk/state/ui.js';
import { hasTooFewToClose, warningFor } from '../../desk/state/warnings.js';
import { withdrawnOptions } from '../../desk/state/withdrawn.js';

const vote = (more) => ({ id: 'v', kind: 'vote', title: 'Q', status: 'waiting', round: 1, options: [], ...more });
const secret = (more) => vote({ secrecy: 'secret', ...more });
const withheld = { ballots: 1, result: { decision: { is: 'withheld' } } };

const stateOf = (items, { voters = 1, tally, groups = [], group_limit = 5, view = 'item' } = {}) => ({
  stage: { view },
  workshop: { groups, group_limit },
  room: { voters, groups, attendance: { of: voters } },
  items: Object.fromEntries(items.map((item) => [item.id, item])),
  order: items.map(({ id }) => id),
  tallies: tally ? { 'v/1': tally } : {},
});
const kindOf = (item, room) => warningFor(stateOf([item], room), item)?.kind;

test('a secret vote has no warning before it closes, unless papers would expose its few phones', () => {
  const open = secret({ status: 'open', ends: 9, then: 'close' });
  assert.equal(kindOf(secret(), { voters: 4 }), undefined);
  assert.equal(kindOf(open, { voters: 60, tally: { ballots: 4 } }), undefined);
  assert.equal(kindOf(open, { tally: { ballots: 7, attendance: { exposed_phones: 1 } } }), 'secret_papers');
});

test('a few secret ballots are enough if at least three are present and have all voted, or the whole body has', () => {
  const open = secret({ status: 'open' });
  function isTooFew(attendance, { present, hands = 0, self_paced } = {}) {
    const state = stateOf([open], { tally: { ballots: attendance.voted, channels: { hands }, attendance } });
    return hasTooFewToClose({ ...state, workshop: { ...state.workshop, self_paced } }, open, present);
  }
  assert.equal(isTooFew({ voted: 5, of: 60 }), false);
  assert.equal(isTooFew({ voted: 3, of: 3 }), false);
  assert.equal(isTooFew({ voted: 2, of: 2, members: 2 }), false);
  assert.equal(isTooFew({ voted: 3, of: 4 }, { present: 3 }), false);
  assert.equal(isTooFew({ voted: 3, of: 4 }), true);
  assert.equal(isTooFew({ voted: 3 }), true);
  assert.equal(isTooFew({ voted: 2, of: 2 }), true);
  assert.equal(isTooFew({ voted: 3, of: 3 }, { hands: 1 }), true);
  assert.equal(isTooFew({ voted: 3, of: 3 }, { self_paced: true }), true);
});

test('a round can be reopened unless it is final, annulled or was recounted without late joiners', () => {
  const closed = (secrecy, record) => vote({ secrecy, status: 'closed', rounds: [{ round: 1, ...record }] });
  for (const secrecy of ['secret', 'pseudonymous']) {
    assert.equal(canReopen(closed(secrecy)), true);
    assert.equal(canReopen(closed(secrecy, { final: true })), false);
    assert.equal(canReopen(closed(secrecy, { void: 'wrong' })), false);
    assert.equal(canReopen(closed(secrecy, { excluded: 2 })), secrecy === 'secret');
  }
});

test('only secret ballots that were never counted are lost by annulling', () => {
  function areLost(secrecy, record) {
    const item = vote({ secrecy, rounds: [{ round: 1, ballots: 6, ...record }] });
    return hasUncountedSecrets(stateOf([item]), item, 1);
  }
  assert.equal(areLost('secret'), true);
  assert.equal(areLost('secret', { totals: true }), false);
  assert.equal(areLost('secret', { hands: { yes: 4, no: 2 } }), false);
  assert.equal(areLost('pseudonymous'), false);
});

test('a withheld vote is offered again, also from the vote that waits for it, until it has been repeated', () => {
  const next = vote({ id: 'next', title: 'Next', carries: 'v' });
  for (const [kind, final] of [['reopenable'], ['withheld', true]]) {
    const closed = secret({ status: 'closed', rounds: [{ round: 1, final }] }),
      state = stateOf([closed, next], { tally: withheld });
    for (const item of [closed, next]) assert.deepEqual(warningFor(state, item), { kind, item: closed });
    assert.equal(warningFor(stateOf([closed, vote({ id: 'copy' })], { tally: withheld }), closed), null);
  }
});

test('asking again adds an anonymous copy and points waiting votes at the copy', () => {
  const closed = secret({ status: 'closed', as: 'cards' }),
    next = vote({ id: 'next', carries: 'v', results: 'live', batch: 1 });
  const [add, replace, ...rest] = askAgainActs(stateOf([closed, next, vote({ id: 'other' })]), closed, 'copy');
  assert.deepEqual(rest, []);
  assert.deepEqual(add, {
    do: 'add',
    after: 'v',
    what: { id: 'copy', kind: 'vote', title: 'Q', options: [], params: {}, secrecy: 'pseudonymous', as: 'cards' },
  });
  assert.deepEqual([replace.item, replace.what.carries, replace.what.batch], ['next', 'copy', 1]);
});

test('a waiting vote warns of options whose source was annulled or hidden after they were carried', () => {
  const round = (more) => ({ status: 'closed', rounds: [{ round: 1, status: 'closed', ...more }] });
  const sources = [
    vote({ id: 'annulled', ...round({ void: 'wrong' }) }),
    vote({ id: 'choice', ...round({ void_options: { a: 'wrong' } }) }),
    vote({ id: 'ideas', covered: [{ word: 'rude' }], ...round() }),
    vote({ id: 'tables', form: { ballot: 'sheets' }, ...round({ void_options: { 1: 'joke' } }) }),
  ];
  const projects = {
    'tables/1': { '2-1': { hidden: true }, '2-2': { hidden: ['what'] }, '2-3': { hidden: ['lead'] } },
  };
  const withdrawn = ['annulled a', 'choice a', 'tables 1-1', 'tables 2-1', 'tables 2-2'];
  const options = [...withdrawn, 'choice b', 'ideas fine', 'tables 2-3'].map((id) => {
    const [item, ...names] = id.split(' ');
    return { id, from: [{ item, round: 1, options: names }] };
  });
  const next = vote({ carries: 'ideas', options: [...options, { id: 'hidden idea', text: 'Rude!' }] }),
    state = { ...stateOf([...sources, next]), projects };
  assert.deepEqual(
    withdrawnOptions(state, next).map(({ id }) => id),
    [...withdrawn, 'hidden idea'],
  );
  assert.deepEqual(changesOf(state, next).removed, withdrawnOptions(state, next));
});
