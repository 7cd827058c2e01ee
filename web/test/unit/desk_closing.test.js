import assert from 'node:assert/strict';
import { test } from 'node:test';

import { removeOptionsCommand } from '../../desk/ideas/remove_options.js';
import { reopen } from '../../desk/present/actions.js';
import { itemToReturnTo } from '../../desk/present/next_step.js';
import { sampleStep } from '../../desk/sample/steps.js';
import { asksBeforeClosing, closingWarning } from '../../desk/state/closing.js';
import { nextStep, stateOf } from './next_step/states.js';

const STAGE = { view: 'item', item: 'v' };
const vote = (more) => ({ id: 'v', kind: 'vote', status: 'open', round: 1, revealed: true, batch: 1, ...more });

function asks(item, { here, earlier = [], cut_off, ...tally }) {
  const rounds = earlier.map((tablet) => ({ status: 'closed', channels: { tablet } })),
    room = { item: 'v', voters: 20, here, cut_off };
  return asksBeforeClosing(
    stateOf([vote({ id: 'before', status: 'closed', rounds }), item], STAGE, {
      room,
      tallies: { 'v/1': tally },
      workshop: { group_limit: 5 },
    }),
    item,
  );
}

test('a decision asks before closing only while a vote is missing, and a poll never does', () => {
  for (const [turnout, expected] of [
    [{ ballots: 7, here: 7 }, false],
    [{ ballots: 6, here: 7 }, true],
    [{ ballots: 0, here: 0 }, true],
    [{ ballots: 7, here: 7, cut_off: { '': 1 } }, true],
    [{ ballots: 7, here: 7, earlier: [4, 0] }, true],
    [{ ballots: 10, here: 10, earlier: [4], channels: { tablet: 3 } }, true],
    [{ ballots: 11, here: 11, earlier: [4, 4], channels: { tablet: 4 } }, false],
  ]) {
    assert.equal(asks(vote({ decides: true }), turnout), expected, JSON.stringify(turnout));
    assert.equal(asks(vote(), turnout), false);
  }
});

test('a secret poll cannot be reopened, so it asks if a vote is missing or its result would be withheld', () => {
  const secret = vote({ secrecy: 'secret' });
  assert.equal(asks(secret, { ballots: 6, here: 7 }), true);
  assert.equal(asks(secret, { ballots: 4, here: 4 }), true);
  assert.equal(asks(secret, { ballots: 7, here: 7 }), false);
});

test('the next step moves past a live poll, unless closing has more to show', () => {
  const end = { id: 'end', kind: 'slide' },
    step = (item, rest = [end], stage = STAGE) => nextStep(item, stage, [item, ...rest]).do;
  assert.equal(step(vote()), 'show');
  for (const more of [{ decides: true }, { revealed: false }, { batch: undefined }, { method: 'number' }])
    assert.equal(step(vote(more)), 'close', JSON.stringify(more));
  assert.equal(step(vote(), []), 'close');
  assert.equal(step(vote(), [end], { ...STAGE, frozen: true }), 'close');
  assert.equal(step(vote(), [end, vote({ id: 'next', status: 'waiting', carries: 'v' })]), 'close');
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
  const item = vote({ decides: true, params: { eligible: 40, quorum: '1/2' } });
  assert.deepEqual(
    [19, 20].map((ballots) => asks(item, { ballots, here: ballots })),
    [true, false],
  );
  assert.equal(closingWarning({ t: String }, stateOf([item], STAGE), item), 'close_no_quorum');
});

test('named and ranked votes wait for the holders of paper cards', () => {
  for (const more of [{ secrecy: 'named', form: { ballot: 'choice' } }, { form: { ballot: 'ranking' } }])
    for (const tablet of [0, 2, 3]) {
      const item = vote({ decides: true, ...more }),
        room = { item: 'v', voters: 7, connected: 7, here: 7 + tablet, cards: { valid: 20, on_paper: 3, present: 10 } },
        tallies = { 'v/1': { ballots: 7 + tablet, channels: { tablet } } };
      assert.equal(
        asksBeforeClosing(stateOf([item], STAGE, { room, tallies, workshop: { admission: 'cards' } }), item),
        tablet < 3,
      );
    }
});

test('a decision waits for everyone who is checked in, or for the head count', () => {
  const item = vote({ decides: true }),
    i18n = { t: (key, values) => values?.n ?? key };
  for (const [present, checked_in, expected, head_count, here = 25] of [
    [25, { listed: 30 }, [true, '5']],
    [27, { listed: 25 }, [true, '2']],
    [25, { listed: 25 }, [false, 'all_connected_voted']],
    [26, { listed: 26, too_late: ['v'] }, [true, 'cards_blocked']],
    [28, { listed: 28, too_late: ['v'] }, [true, 'cards_blocked · 3']],
    [26, { listed: 26, too_late: ['other'] }, [true, '1']],
    [25, { listed: 25, too_late: ['v'] }, [false, 'all_connected_voted']],
    [25, { listed: 25, proxies: 1 }, [true, 'proxies_waiting']],
    [30, { listed: 30 }, [false, 'head_count_voted'], 25],
    [30, { listed: 30 }, [true, '2'], 27],
    [30, { listed: 30 }, [true, 'beyond_head_count'], 25, 27],
  ]) {
    const room = { item: 'v', voters: present, connected: 25, here, checked_in, cards: { valid: 40, present } },
      state = stateOf([item], STAGE, {
        room,
        tallies: { 'v/1': { ballots: 25 } },
        workshop: { admission: 'cards', head_count },
      });
    assert.deepEqual([asksBeforeClosing(state, item), closingWarning(i18n, state, item)], expected);
  }
});
