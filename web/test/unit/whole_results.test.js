import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as later } from 'node:timers/promises';

import { withWholeResults } from '../../shared/whole_results.js';

const hidden = { type: 'tally', item: 'ideas', round: 1, entry: 9, ballots: 3 };
const short = { ...hidden, short: true, whole: 'a', result: { says: 'some' } };
const whole = { ...hidden, whole: 'a', result: { says: 'all', turnout: { ballots: 3 } } };

function page() {
  const heard = /** @type {any[]} */ ([]),
    asked = /** @type {((answer: any) => void)[]} */ ([]);
  return {
    ...withWholeResults(
      (message) => heard.push(message.tallies?.[0] ?? message),
      () => new Promise((done) => asked.push(done)),
      async () => {},
    ),
    asked,
    told: () => heard.map(({ entry, result }) => `${entry} ${result?.says}`),
    /** @param {any} answer to the oldest request */
    async gets(answer) {
      asked.shift()?.(answer);
      await later();
    },
  };
}

test('a long result is fetched once, however often it is told', async () => {
  const { hear, gets, told, asked } = page();
  hear(short);
  hear({ ...short, entry: 10 });
  await gets(whole);
  hear({ ...short, entry: 11 });
  hear({ type: 'welcome', tallies: [{ ...short, entry: 12 }] });
  assert.deepEqual(told(), ['9 some', '10 some', '10 all', '11 all', '12 all']);
  assert.equal(asked.length, 0);
});

test('what was hidden, changed or left while it was on its way does not come back', async () => {
  for (const news of [hidden, { ...short, whole: 'b' }, { type: 'welcome', tallies: [] }]) {
    const { hear, gets, told } = page();
    hear(short);
    hear(news);
    await gets(whole);
    assert.equal(told().length, 2);
  }
});

test('it is asked for again after a loss, a refusal, and the answer of a node that is behind', async () => {
  const { hear, gets, told } = page();
  hear(short);
  await gets(Promise.reject(new Error('lost')));
  await gets({ error: { reason: 'full' } });
  await gets({ ...whole, whole: 'older', entry: 8 });
  await gets({ ...hidden, entry: 10 });
  assert.deepEqual(told(), ['9 some']);
  await gets({ ...whole, whole: 'newer', entry: 10 });
  assert.deepEqual(told(), ['9 some', '9 all']);
});

test('a page that was sent away asks no more', async () => {
  const { hear, gets, stop, asked } = page();
  hear(short);
  stop();
  await gets({ error: { reason: 'wrong-key' } });
  assert.equal(asked.length, 0);
});
