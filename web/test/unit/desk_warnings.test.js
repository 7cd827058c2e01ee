import assert from 'node:assert/strict';
import { test } from 'node:test';

import { changesOf } from '../../desk/ideas/source_changes.js';
import { askAgainActs } from '../../desk/present/ask_again.js';
import { warningFor } from '../../desk/state/warnings.js';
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
const kindOf = (item, room, closing = false) => warningFor(stateOf([item], room), item, closing)?.kind;

test('a secret vote warns before it opens with fewer participants than the limit', () => {
  assert.equal(kindOf(secret(), { voters: 4 }), 'secret_open');
  assert.equal(kindOf(secret(), { voters: 5 }), undefined);
  assert.equal(kindOf(secret(), { voters: 0, group_limit: 1 }), undefined);
});

test('a secret vote warns before the facilitator or a timer closes it with too few ballots', () => {
  const open = secret({ status: 'open' }),
    few = { voters: 60, tally: { ballots: 4 } };
  assert.equal(kindOf(open, few), undefined);
  assert.equal(kindOf(open, few, true), 'secret_close');
  assert.equal(kindOf({ ...open, ends: 9, then: 'close' }, few), 'secret_timer');
  assert.equal(kindOf({ ...open, ends: 9, then: 'warn' }, few), undefined);
  assert.equal(kindOf(open, { tally: { ballots: 5 } }, true), undefined);
  assert.equal(kindOf(open, { tally: { ballots: 7, attendance: { exposed_phones: 1 } } }), 'secret_papers');
});

test('a withheld vote is offered again, also from the vote that waits for it, until it has been repeated', () => {
  const closed = secret({ status: 'closed' }),
    next = vote({ id: 'next', title: 'Next', carries: 'v' }),
    state = stateOf([closed, next], { tally: withheld });
  for (const item of [closed, next])
    assert.deepEqual(warningFor(state, item, false), { kind: 'withheld', item: closed });
  assert.equal(warningFor(stateOf([closed, vote({ id: 'copy' })], { tally: withheld }), closed, false), null);
});

test('asking again closes the vote, adds an anonymous copy and points waiting votes at the copy', () => {
  const open = secret({ status: 'open', as: 'cards' }),
    next = vote({ id: 'next', carries: 'v', results: 'live', batch: 1 });
  const [close, add, replace, ...rest] = askAgainActs(stateOf([open, next, vote({ id: 'other' })]), open, 'copy');
  assert.deepEqual([close, rest], [{ do: 'close', item: 'v' }, []]);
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
