import assert from 'node:assert/strict';
import { test } from 'node:test';

import { removeOptionsCommand } from '../../desk/ideas/remove_options.js';
import { reopen } from '../../desk/present/actions.js';
import { itemToReturnTo } from '../../desk/present/next_step.js';
import { sampleStep } from '../../desk/sample/steps.js';
import { asksBeforeClosing, closingWarning } from '../../desk/state/closing.js';
import { nextStep, stateOf } from './next_step/states.js';

const STAGE = { view: 'item', item: 'v' };
const vote = (more) => ({ id: 'v', kind: 'vote', status: 'open', round: 1, revealed: true, secrecy: 'named', ...more });

function asks(item, { cut_off, ...attendance }) {
  const tallies = { 'v/1': { ballots: attendance.voted, attendance } };
  return asksBeforeClosing(
    stateOf([item], STAGE, { room: { item: 'v', cut_off }, tallies, workshop: { group_limit: 5 } }),
    item,
  );
}

test('a decision asks before closing only while a vote is missing, and a poll only while papers are due', () => {
  for (const [attendance, ...expected] of [
    [{ voted: 7, complete: true }, false, false],
    [{ voted: 6 }, true, false],
    [{ voted: 7, complete: true, cut_off: { '': 1 } }, true, false],
    [{ voted: 7, awaits_papers: true }, true, true],
  ])
    assert.deepEqual([asks(vote({ decides: true }), attendance), asks(vote(), attendance)], expected);
});

test('a secret poll asks if a vote is missing or its result would be withheld', () => {
  const secret = vote({ secrecy: 'secret' });
  assert.equal(asks(secret, { voted: 6 }), true);
  assert.equal(asks(secret, { voted: 2, of: 2, complete: true }), true);
  assert.equal(asks(secret, { voted: 4, of: 4, complete: true }), false);
  assert.equal(asks(secret, { voted: 7, complete: true }), false);
  assert.equal(asks(secret, { voted: 7, complete: true, exposed_phones: 1 }), true);
});

test('the next step moves past a live poll, unless closing has more to show', () => {
  const end = { id: 'end', kind: 'slide' },
    step = (item, rest = [end], stage = STAGE) => nextStep(item, stage, [item, ...rest]).do;
  assert.equal(step(vote()), 'show');
  for (const more of [{ decides: true }, { revealed: false }, { secrecy: 'pseudonymous' }, { method: 'number' }])
    assert.equal(step(vote(more)), 'close', JSON.stringify(more));
  assert.equal(step(vote(), []), 'close');
  assert.equal(step(vote(), [end], { ...STAGE, frozen: true }), 'close');
  assert.equal(step(vote(), [end, vote({ id: 'next', status: 'waiting', carries: 'v' })]), 'close');
});

test('the next step does not skip a vote whose source is still being counted', () => {
  const rest = [vote({ id: 'next', status: 'waiting', carries: 'v' }), { id: 'end', kind: 'slide' }];
  function target(check) {
    const item = vote({ status: 'closed', rounds: [{ round: 1, status: 'closed', ballots: 4, check }] });
    return nextStep(item, STAGE, [item, ...rest]).item;
  }
  assert.deepEqual([target(undefined), target('ABCD-EFGH')], ['v', 'end']);
});

test('the sample adds its participants beside a real phone, but not twice', () => {
  function step(voters, count) {
    const state = stateOf(
      [vote({ id: 'sample-ideas', status: 'waiting' })],
      {},
      { workshop: { sample: true }, room: { voters } },
    );
    return sampleStep({ state, ui: {}, simulation: { count }, t: String })?.act;
  }
  assert.deepEqual([step(1, 0), step(1, 40), step(41, 0)], ['add-simulated', undefined, undefined]);
});

test('an option that is removed before opening takes its cost along', () => {
  const options = [...'abc'].map((id) => ({ id, text: id })),
    item = vote({ status: 'waiting', options, hidden_options: ['b'], params: { costs: { a: 1, b: 2, c: 3 } } }),
    { what } = removeOptionsCommand(stateOf([item], STAGE), item, ['b']);
  assert.deepEqual(
    [what.options, what.params.costs, what.hidden_options],
    [[options[0], options[2]], { a: 1, c: 3 }, undefined],
  );
});

test('reopening asks only if the room has seen a result', () => {
  const item = vote({ status: 'closed', results: 'live', rounds: [{ round: 1, seen: true }] });
  const after = (tally) =>
    reopen(
      {
        state: stateOf([item], STAGE, { tallies: { 'v/1': tally } }),
        commands: { reopen: () => 'opens' },
        dialogs: { reopen: () => 'asks' },
      },
      item,
    );
  assert.equal(after({ ballots: 0 }), 'opens');
  assert.equal(after({ ballots: 3, result: { decision: { is: 'withheld' } } }), 'opens');
  assert.equal(after({ ballots: 3 }), 'asks');
});

test('after a look back, the next item is the one that the day had reached', () => {
  const items = [vote(), { id: 'talk', kind: 'slide' }, { id: 'end', kind: 'slide' }],
    next = (reached) => itemToReturnTo(stateOf(items, { ...STAGE, reached }), { passed: [] }, items[0])?.id;
  assert.deepEqual([next('end'), next('v')], ['end', undefined]);
});

test('closing without a quorum warns, even if everyone present has voted', () => {
  const item = vote({ decides: true }),
    tallies = { 'v/1': { attendance: { voted: 19, quorum_met: false } } };
  assert.deepEqual(
    [false, true].map((quorum_met) => asks(item, { voted: 19, complete: true, quorum_met })),
    [true, false],
  );
  assert.equal(closingWarning({ t: String }, stateOf([item], STAGE, { tallies }), item), 'close_no_quorum');
});

test('closing promises to collect complete ballots, unless phones show them from an annulled vote', () => {
  const tallies = { 'v/1': { attendance: { voted: 14, of: 20, missing: 6, source: 'joined' } } };
  function warningAfter(earlier) {
    const item = vote({ decides: true, form: { ballot: 'dots' }, rounds: [{ round: 1, status: 'open', earlier }] });
    return closingWarning({ t: String }, stateOf([item], STAGE, { tallies }), item);
  }
  assert.match(warningAfter(undefined), /close_collects$/);
  assert.match(warningAfter([{ item: 'old', round: 1 }]), /close_needs_resending$/);
});
