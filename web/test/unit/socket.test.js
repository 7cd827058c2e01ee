// The connection with a clock and a network of our own: heartbeat, silence, pauses, byes, waking up.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { socketUrl } from '../../shared/socket.js';
import { world } from './network.js';

test('hello goes first, the welcome opens, and nothing is sent before it', () => {
  const w = world(),
    socket = w.start();
  assert.equal(w.last.protocol, 'sawt.1');
  assert.equal(socket.send({ type: 'cast' }), false);
  w.last.readyState = 1;
  w.last.onopen();
  assert.deepEqual(w.last.sent, [{ type: 'hello', role: 'voter' }]);
  assert.equal(socket.send({ type: 'cast' }), false);
  w.say({ type: 'welcome', now: 5 });
  assert.equal(socket.phase, 'open');
  assert.equal(socket.send({ type: 'cast' }), true);
  assert.deepEqual(w.states.at(-1), { phase: 'open', lost_ms: 0 });
});

test('a sign of life that is missed: a ping; no answer: a fresh attempt beside it; then the link is given up', () => {
  for (const beat of [2000, 6000]) {
    const w = world(),
      socket = w.start({ beat: () => beat }),
      old = w.accept();
    w.run(beat + 900);
    assert.equal(old.sent.length, 1);
    w.run(100);
    w.say({ type: 'pong', t: old.sent[1].t, now: w.now });
    w.run(beat + 1900);
    assert.equal(w.sockets.length, 1);
    w.run(100);
    assert.deepEqual([w.sockets.length, old.closed, socket.phase], [2, false, 'open']);
    w.run(2000);
    assert.deepEqual([w.sockets.length, old.closed, socket.phase], [2, true, 'lost']);
  }
});

test('messages that come ever later are no sign of life', () => {
  const w = world();
  w.start();
  const old = w.accept(),
    then = w.now;
  for (let i = 0; i < 5; i++) {
    w.run(1000);
    w.say({ type: 'beat', now: then + i }, old);
  }
  assert.equal(w.sockets.length, 2);
});

test('a server that speaks every two seconds is never pinged', () => {
  const w = world();
  w.start();
  w.accept();
  for (let i = 0; i < 30; i++) {
    w.run(1500);
    w.say({ type: 'room', now: w.now });
  }
  assert.deepEqual(
    w.last.sent.map(({ type }) => type),
    ['hello'],
  );
});

test('a busy server that announces a longer interval is given that time, on that connection only', () => {
  const w = world();
  w.start();
  const busy = w.accept();
  w.say({ type: 'pace', interval_ms: 8000 });
  w.run(10_900);
  assert.equal(busy.sent.length, 1);
  w.run(100);
  assert.equal(busy.sent[1].type, 'ping');
  w.run(1000);
  const fresh = w.accept();
  assert.notEqual(fresh, busy);
  w.run(3000);
  assert.equal(fresh.sent[1].type, 'ping');
});

test('the pauses grow to eight seconds, are spread, and start anew after a steady connection', () => {
  const pauses = [];
  const w = world({ random: 0.999 });
  w.start();
  for (let i = 0; i < 8; i++) {
    const before = w.now,
      count = w.sockets.length;
    w.drop();
    while (w.sockets.length === count) w.run(10);
    pauses.push(w.now - before);
  }
  pauses.forEach((pause, i) => assert.ok(Math.abs(pause - Math.min(8000, 250 * 2 ** i)) <= 20, `${pauses}`));
  w.accept();
  for (let i = 0; i < 6; i++) {
    w.run(1000);
    w.say({ type: 'room', now: w.now });
  }
  const count = w.sockets.length;
  w.drop();
  w.run(260);
  assert.equal(w.sockets.length, count + 1);
  const lucky = world({ random: 0 });
  lucky.start();
  lucky.drop();
  lucky.run(125);
  assert.equal(lucky.sockets.length, 2);
});

test('a bye with a time is waited for, spread at random', () => {
  for (const [random, from, to] of [
    [0, 1190, 1210],
    [0.999, 1790, 1810],
  ]) {
    const w = world({ random });
    w.start();
    w.accept();
    w.say({ type: 'bye', reason: 'stopping', retry_ms: 1200, text: '' });
    w.drop(1001);
    w.run(from);
    assert.equal(w.sockets.length, 1);
    w.run(to - from);
    assert.equal(w.sockets.length, 2);
  }
});

test('byes that must not come back end it, with the reason, also when only the close code arrives', () => {
  for (const [reason, code] of [
    ['unknown-workshop', 4404],
    ['wrong-key', 4401],
    ['bad-message', 4400],
    ['too-big', 1009],
  ]) {
    for (const with_bye of [true, false]) {
      const w = world(),
        socket = w.start();
      w.accept();
      if (with_bye) w.say({ type: 'bye', reason, retry_ms: null, text: 'said' });
      else w.drop(code);
      assert.equal(socket.phase, 'ended', reason);
      assert.equal(w.states.at(-1)?.reason, reason);
      assert.equal(w.states.at(-1)?.text, with_bye ? 'said' : undefined);
      w.run(60_000);
      w.wake();
      assert.equal(w.sockets.length, 1);
    }
  }
});

test('byes that may come back do, with the usual pause', () => {
  for (const [reason, code] of [
    ['slow-reader', 4413],
    ['hello-late', 4408],
    ['full', 4503],
    ['too-many-messages', 4429],
  ]) {
    const w = world();
    w.start();
    w.accept();
    w.say({ type: 'bye', reason, retry_ms: null, text: '' });
    w.drop(code);
    w.run(4000);
    assert.equal(w.sockets.length, 2, reason);
  }
});

test('a wrong token is dropped once, and the voter comes in anew', () => {
  const w = world();
  let tokens = 1;
  w.start({ retryAfter: (reason) => reason === 'wrong-token' && tokens-- > 0 });
  w.accept();
  w.say({ type: 'bye', reason: 'wrong-token', retry_ms: null, text: '' });
  w.drop(4401);
  w.run(4000);
  assert.equal(w.sockets.length, 2);
  w.accept();
  w.say({ type: 'bye', reason: 'wrong-token', retry_ms: null, text: '' });
  assert.equal(w.states.at(-1)?.phase, 'ended');
});

test('a phone that wakes up does not trust a link that slept, and does not wait', () => {
  const w = world({ random: 0.999 });
  w.start();
  w.accept();
  w.sleep(600_000);
  w.wake();
  assert.equal(w.sockets.length, 2);
  assert.equal(w.sockets[0].closed, false);
  w.accept();
  assert.equal(w.sockets[0].closed, true, 'the first welcome wins');
  for (let i = 0; i < 6; i++) {
    w.drop();
    w.run(8000);
  }
  w.drop();
  const count = w.sockets.length;
  w.wake();
  assert.equal(w.sockets.length, count + 1);
});

test('sleep is noticed without an event, whichever clock stood still, and what was received before it proves nothing', () => {
  for (const sleep of ['sleep', 'setClock']) {
    const w = world();
    w.start();
    const old = w.accept(),
      then = w.now;
    w[sleep](66_000);
    w.say({ type: 'beat', now: then + 2000 }, old);
    w.run(500);
    w.say({ type: 'beat', now: then + 4000 }, old);
    assert.deepEqual([w.sockets.length, w.last.closed], [2, false], sleep);
  }
});

test('a link that answers first stays', () => {
  const w = world();
  w.start();
  const old = w.accept();
  w.wake();
  w.say({ type: 'pong', t: old.sent.at(-1).t, now: w.now }, old);
  assert.deepEqual([old.closed, w.last.closed], [false, true]);
});

test('a new network takes the place of an attempt that hangs', () => {
  const w = world();
  w.start();
  w.run(1500);
  w.wake();
  assert.deepEqual([w.sockets.length, w.sockets[0].closed], [2, true]);
});

test('a page that rests says and tries nothing until it is seen', () => {
  const w = world();
  w.start({ rests: true });
  const old = w.accept();
  w.hide(true);
  w.run(600_000);
  assert.deepEqual([w.sockets.length, old.sent.map(({ type }) => type)], [1, ['hello', 'rest']]);
  w.hide(false);
  assert.equal(old.sent[2].type, 'hello');
});

test('an opening that gets stuck is given up', () => {
  const w = world();
  w.start();
  w.run(9000);
  assert.equal(w.sockets.length, 2);
  assert.equal(w.sockets[0].closed, true);
});

test('what an abandoned socket still says counts for nothing', () => {
  const w = world();
  w.start();
  const old = w.accept();
  w.sleep(10_000);
  w.wake();
  w.accept();
  const heard = w.messages.length;
  old.onmessage({ data: JSON.stringify({ type: 'room' }) });
  old.onclose({ code: 1006 });
  assert.equal(w.messages.length, heard);
  assert.equal(w.sockets.length, 2);
});

test("the server's clock is learnt from the fastest message", () => {
  const w = world(),
    socket = w.start();
  w.last.readyState = 1;
  w.last.onopen();
  w.say({ type: 'welcome', now: w.now + 5000 - 800 });
  assert.equal(socket.now() - w.now, 4200);
  w.say({ type: 'change', now: w.now + 5000 - 20 });
  assert.equal(socket.now() - w.now, 4980);
  w.say({ type: 'change', now: w.now + 5000 - 900 });
  w.setClock(-34 * 60_000);
  assert.equal(socket.now() - w.now, 4980);
});

test('noise on the line does no harm, and the lost time is reported', () => {
  const w = world({ random: 0.999 });
  w.start();
  w.accept();
  for (const data of ['', '{', 'null', '[]', '{"type":7}']) w.last.onmessage({ data });
  assert.equal(w.messages.length, 1);
  w.drop();
  for (let i = 0; i < 4; i++) {
    w.run(1000);
    if (w.sockets.length > 1) w.drop();
  }
  const { phase, lost_ms } = w.states.at(-1) ?? {};
  assert.equal(phase, 'lost');
  assert.ok(lost_ms >= 3500 && lost_ms <= 4500, String(lost_ms));
});

test('the address follows the page', () => {
  assert.equal(
    socketUrl('482913', /** @type {any} */ ({ protocol: 'http:', host: '10.0.0.1:8080' })),
    'ws://10.0.0.1:8080/ws/482913',
  );
  assert.equal(socketUrl('482913', /** @type {any} */ ({ protocol: 'https:', host: 'h' })), 'wss://h/ws/482913');
});
