import assert from 'node:assert/strict';
import { test } from 'node:test';

import { earlierEntry, rememberName } from '../../phone/tablet/corrections.js';
import { channelWords } from '../../shared/channels.js';
import { ruleParts } from '../../shared/rules.js';
import { openStorage } from '../../shared/storage.js';
import { empty } from '../../shared/store.js';
import { paperInstructions } from '../../stage/paper_instructions.js';
import { sceneOf } from '../../stage/scene.js';

/** @param {object} [item] @returns {any} */
const stateWith = (item) => ({
  ...empty,
  workshop: { groups: [{ id: 'g' }] },
  items: { v: { id: 'v', kind: 'vote', status: 'open', round: 1, ...item } },
  order: ['v'],
  stage: { view: 'item', item: 'v' },
  tallies: { 'v/1': { ballots: 12 } },
});

test('the projector says what to write on paper', () => {
  const told = (/** @type {object} */ item) => {
    const state = stateWith({ rounds: [{ paper: 'only' }, { paper: 'only' }], ...item });
    return paperInstructions(sceneOf(state), state)
      .map((key) => key.split('_').pop())
      .join(' ');
  };
  assert.equal(told({ round: 2, form: { ballot: 'dots' } }), 'again dots group');
  assert.equal(told({ secrecy: 'secret', form: { ballot: 'choice' } }), 'numbers');
  assert.equal(told({ secrecy: 'secret', params: { reasons: {} } }), 'reasons group');
  assert.equal(told({ form: { result: 'sheets' } }), 'what lead with step by sign');
  assert.equal(told({ rounds: [] }), '');
});

test('the tablet finds a name again in its round, unless its token has another ballot', () => {
  const state = stateWith({ secrecy: 'named' });
  /** @param {string} token @param {string} name @returns {any} */
  function turn(token, name, receipts = {}) {
    const storage = openStorage('', null);
    storage.set('token', token);
    storage.set('name', name);
    return { code: '1', state, storage, voting: { receipts: () => receipts } };
  }
  const found = (/** @type {string} */ name, round = 1) =>
    earlierEntry(turn('new', name), { ...state.items.v, round }, 'ar')?.token;
  rememberName(turn('old', 'أمين الصندوق', { 'v/1': {} }));
  assert.deepEqual([found('امين الصندوق'), found('الرئيس'), found('أمين الصندوق', 2)], ['old', undefined, undefined]);
  rememberName(turn('old', 'أمين الصندوق', { 'v/1': {}, 'anonymous/1': {} }));
  assert.equal(found('أمين الصندوق'), undefined);
});

test('typed papers are papers, and no more options can win than exist', () => {
  const i18n = { t: (key, { n = '' } = {}) => `${key}${n}` },
    vote = { method: 'approval', form: { ballot: 'approval' }, params: { max: 2, seats: 5 }, options: ['a', 'b', 'c'] };
  assert.equal(channelWords(i18n, { tablet: 2, paper: 1 }, { paper: 'only' }), 'channel_paper3');
  assert.equal(ruleParts(i18n, vote).at(-1), 'rule_seats3');
});
