import test from 'node:test';
import assert from 'node:assert/strict';
import { clockOf, nearEnd } from '../../stage/clock.js';
import { Announcer } from '../../stage/announcer.js';
import { Pager } from '../../stage/pager.js';
import { createBusyMeter, paced } from '../../stage/pace.js';

test('the countdown says zero only when the time is over', () => {
  assert.deepEqual(clockOf(61_000, 0, 120), { left: 61, parts: [1, 1], phase: 'calm' });
  assert.deepEqual(clockOf(1, 0, 60), { left: 1, parts: [0, 1], phase: 'near' });
  assert.deepEqual(clockOf(1000, 1000, 60), { left: 0, parts: [0, 0], phase: 'over' });
  assert.equal(clockOf(0, 5000, 60).phase, 'over');
  assert.deepEqual(clockOf(7_384_000, 0, undefined).parts, [2, 3, 4]);
});

test('the last fifth is near the end, at least 10 s and at most a minute', () => {
  assert.deepEqual([nearEnd(20), nearEnd(60), nearEnd(120), nearEnd(3600), nearEnd(undefined)], [10, 12, 24, 60, 12]);
});

test('a listener hears one sentence in ten seconds, and then the newest', () => {
  const announcer = new Announcer();
  assert.equal(announcer.offer('one', 0), 'one');
  assert.equal(announcer.offer('two', 100), null);
  assert.equal(announcer.offer('three', 9_999), null);
  assert.equal(announcer.due(10_000), 'three');
  assert.equal(announcer.offer('three', 30_000), null);
});

test('a participant’s words leave the status region at once, without waiting for the next sentence', () => {
  const announcer = new Announcer();
  assert.equal(announcer.offer('A question', 0, true), 'A question');
  assert.equal(announcer.offer('A question', 50, true), null);
  assert.equal(announcer.offer('Another question', 100, true), '');
  assert.equal(announcer.due(10_000), 'Another question');
  assert.equal(announcer.offer('Audience questions', 10_100), '');
  assert.equal(announcer.due(20_000), 'Audience questions');
  assert.equal(announcer.offer('A slide', 20_100), null);
});

test('pages go on by themselves from when the picture came, until somebody turns one, and not while frozen', () => {
  const pager = new Pager(),
    since = 500_000;
  pager.set(2);
  assert.equal(pager.follow({ since }, since + 11_999), false);
  assert.equal(pager.follow({ since }, since + 12_000), true);
  assert.equal(pager.page, 1);
  assert.equal(pager.follow({ since, still: true }, since + 25_000), false);
  assert.equal(pager.follow({ since }, since + 25_000), true);
  pager.follow({ since, page: 2 }, since + 99_000);
  assert.equal(pager.page, 1);
  assert.deepEqual([pager.beside(1), pager.beside(-1)], [1, 1]);
  pager.set(1);
  assert.equal(pager.page, 0, 'a larger wall has fewer pages');
});

test('a wall that is opened later has the page that all others have', () => {
  const [first, late] = [new Pager(), new Pager()],
    course = { since: 1000 };
  for (const pager of [first, late]) pager.set(3);
  for (let now = 1000; now <= 31_000; now += 200) first.follow(course, now);
  late.follow(course, 31_000);
  assert.deepEqual([first.page, late.page], [2, 2]);
});

/** When a wall draws that always has news. @param {number | number[]} cost_ms of a drawing, or of each @param {number} [act_ms] when an act comes */
function drawings(cost_ms, act_ms, shares_thread = false) {
  let now = 0;
  const timers = /** @type {{at: number, run: () => void}[]} */ ([]),
    drawn = /** @type {number[]} */ ([]);
  const after = (/** @type {() => void} */ run, /** @type {number} */ ms) => timers.push({ at: now + ms, run });
  const pace = paced({ now: () => now, setTimeout: after, afterNextFrame: (run) => run(0) }, shares_thread);
  if (act_ms) after(pace.hurry, act_ms);
  const draw = () => {
    drawn.push(now);
    now += Array.isArray(cost_ms) ? cost_ms[drawn.length - 1] : cost_ms;
    after(() => pace.soon(draw), 0);
  };
  pace.soon(draw);
  while (drawn.length < 4) {
    const [next] = timers.sort((a, b) => a.at - b.at).splice(0, 1);
    now = Math.max(now, next.at);
    next.run();
  }
  return drawn;
}

test('the wall is drawn at most forty times a second, the first change at once', () => {
  assert.deepEqual(drawings(2), [0, 25, 50, 75]);
});

test('the copy of the projector in the console leaves two thirds of the time to the console', () => {
  assert.deepEqual(drawings(2, undefined, true), [0, 50, 100, 150]);
  assert.deepEqual(drawings(30, undefined, true), [0, 90, 180, 270]);
});

test('a weak laptop takes new numbers more seldom, but an act as soon as any other', () => {
  assert.deepEqual(drawings(30), [0, 45, 90, 135]);
  assert.deepEqual(drawings(50), [0, 150, 300, 450]);
  assert.deepEqual(drawings(150), [0, 400, 800, 1200]);
  assert.deepEqual(drawings(60, 80), [0, 110, 170, 230]);
});

test('one slow drawing does not delay the next', () => {
  assert.deepEqual(drawings([20, 100, 20, 20]), [0, 30, 130, 160]);
});

test('bars stop gliding only while 25 or more votes arrive in a second', () => {
  const isBusy = createBusyMeter(),
    steps = [
      [40, 0],
      [42, 100],
      [46, 150],
      [60, 500],
      [61, 1500],
      [0, 1550],
    ];
  assert.deepEqual(
    steps.map(([votes, now]) => isBusy(votes, now)),
    [false, false, true, true, false, false],
  );
});

test('a story is told once and stays at its end; keys do not go round it', () => {
  const pager = new Pager();
  pager.set(3, { once: true, ms: 1000 });
  assert.equal(pager.follow({ since: 10 }, 9_000), true);
  assert.deepEqual([pager.page, pager.beside(1), pager.beside(-1)], [2, 3, 2]);
  pager.follow({ since: 10, page: 1 }, 9_000);
  assert.deepEqual([pager.page, pager.beside(-1)], [0, 1]);
});

test('a story that is still being written is shown at its end, unless someone went back', () => {
  const pager = new Pager(),
    way = { once: true, ended: true };
  pager.set(3, way);
  pager.follow({ since: 10 }, 20);
  assert.equal(pager.page, 2);
  pager.set(5, way);
  assert.equal(pager.page, 4);
  pager.follow({ since: 10, page: 4 }, 20);
  pager.set(6, way);
  assert.equal(pager.page, 3);
});

test('what must fit is asked of every page, and the page on the wall stays', () => {
  const pager = new Pager(),
    asked = /** @type {number[]} */ ([]);
  pager.set(3);
  pager.follow({ since: 10, page: 2 }, 20);
  assert.equal(
    pager.every(() => asked.push(pager.page) < 9),
    true,
  );
  assert.deepEqual([asked, pager.page], [[0, 1, 2], 1]);
  assert.equal(
    pager.every(() => pager.page < 1),
    false,
  );
  assert.equal(pager.page, 1);
});

test('the status region stops saying that voting is closed as soon as it reopens', () => {
  const announcer = new Announcer();
  announcer.offer('Closed', 0, false, 'closed');
  assert.equal(announcer.offer('Open', 100, false, 'open'), '');
  assert.equal(announcer.due(10_000), 'Open');
});
