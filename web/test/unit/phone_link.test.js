// Requests take over where sockets fail, and give way when one gets through.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { openLink } from '../../phone/link.js';
import { world } from './network.js';

/** A phone whose socket is swallowed. */
function blocked() {
  const w = world(),
    polls = [],
    poll = (has, stop) => new Promise((done) => polls.push({ has, stop, done })),
    link = w.start({}, (options, env) => openLink(options, poll, env));
  const answer = (message) => {
    polls.at(-1).done(message);
    return new Promise(setImmediate);
  };
  w.run(2000);
  return { w, link, polls, answer };
}
const welcome = { type: 'welcome', entry: 7, tag: 'abc' };

test('each request says what the phone has, sockets are tried ever more seldom, and the first that works ends the requests', async () => {
  const { w, link, polls, answer } = blocked();
  await answer(welcome);
  await answer({ type: 'room' });
  assert.deepEqual([link.by, w.states.at(-1).phase, polls.at(-1).has], ['requests', 'open', { entry: 7, tag: 'abc' }]);
  w.run(600_000);
  assert.ok(w.sockets.length < 20, `${w.sockets.length}`);
  while (w.last.closed) w.run(500);
  w.accept();
  assert.deepEqual([link.by, polls.at(-1).stop.signal.aborted], ['socket', true]);
  await answer(welcome);
  assert.deepEqual([polls.length, w.last.closed], [3, false]);
});

test('requests that are refused come ever more seldom, and none from a page that nobody sees', async () => {
  const { w, polls, answer } = blocked();
  for (let i = 0; i < 600; i++) {
    await answer(null);
    w.run(100);
  }
  const made = polls.length;
  assert.ok(made > 8 && made < 22, `${made}`);
  w.hide(true);
  w.run(60_000);
  assert.equal(polls.length, made);
  w.hide(false);
  assert.equal(polls.length, made + 1);
});

test('a bye for good ends both ways', async () => {
  const { w, polls, answer } = blocked();
  await answer({ type: 'bye', reason: 'unknown-workshop' });
  w.run(60_000);
  assert.deepEqual([w.states.at(-1).reason, polls.length, w.sockets.length], ['unknown-workshop', 1, 1]);
});
