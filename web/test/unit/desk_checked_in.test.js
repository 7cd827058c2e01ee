import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createCheckedIn } from '../../desk/cards/checked_in.js';

test('the console reads the cards at once after a reissue, but not after an ordinary claim', async (t) => {
  t.mock.method(performance, 'now', () => 0);
  const { mock } = t.mock.method(globalThis, 'fetch', async () => new Response('{}', { status: 503 }));
  const state = {
    workshop: { code: '123456', admission: 'cards' },
    order: ['v'],
    items: { v: { status: 'open', round: 1 } },
  };
  const checked_in = createCheckedIn({ state, ui: { mode: 'present' }, i18n: { t: String }, key: 'key' }, () => {});
  for (const [event, claimed, voters, reads] of [
    ['the vote opens', 5, 5, true],
    ['another card is claimed', 6, 6, false],
    ['a card is reissued', 6, 5, true],
    ['the new phone claims it', 6, 6, true],
  ]) {
    mock.resetCalls();
    state.room = { cards: { claimed }, voters };
    checked_in.refresh();
    await new Promise(setImmediate);
    assert.equal(mock.callCount() > 0, reads, event);
  }
});
