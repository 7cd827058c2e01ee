// What new numbers cost the projector, in counts and not in time: a few layouts when they come, and only transforms afterwards.
// `./dev bench` measures the frames.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { savePagesIfFailed } from './room/failures.mjs';
import { Stage } from './room/people.mjs';
import { crowdOf, meterOf, rushAgenda, seesVoted } from './room/rush.mjs';
import { atEnd, facilitator, inEachEngine, server } from './room/suite.mjs';

const PICTURES = [
  ['dots'],
  ['agreement'],
  ['delphi'],
  ['concordance'],
  ['pb_greedy'],
  ['priority_matrix'],

  ['irv', 'working'],
];
const LAYOUTS = 10; // the tally, the room's counter, the unseen tables

/** In the page: ends everything that moves. @returns {string[]} the property of each transition */
function finishTransitions() {
  const moving = document.getAnimations();
  for (const each of moving) each.finish();
  return moving.flatMap(({ transitionProperty }) => transitionProperty ?? []);
}

/** In the page: what has an animation and a transition of one property, which Chromium then moves by the page's own thread. */
function movedTwice() {
  const rules = [...document.styleSheets[0].cssRules];
  return [...document.querySelectorAll('#wall *')]
    .filter((node) => {
      const { animationName, transitionProperty } = getComputedStyle(node);
      const frames = rules.find(({ name }) => name === animationName)?.cssRules ?? [];
      return [...frames].some(({ style }) => [...style].some((name) => transitionProperty.includes(name)));
    })
    .map(({ className }) => className);
}

inEachEngine(
  'live results on the wall',
  (place) => {
    test('take a few layouts for a tally and glide by transforms, and the unseen tables follow', async (t) => {
      const agenda = rushAgenda();
      const running = await server(t, agenda);
      const byWire = await facilitator(t, running);
      const crowd = await crowdOf(running, agenda, 2);
      atEnd(t, crowd.leave);
      const stage = await Stage.open(await place.context(t, { still: false }), running);
      const meter = await meterOf(stage.page);
      const tables = () => stage.page.eval(() => document.querySelector('.twin').textContent);
      await stage.shows({ view: 'join' });
      await stage.page.eval(() => Promise.allSettled([...document.fonts].map((font) => font.load())).then(() => {}));
      await stage.page.protocol.send('Animation.setPlaybackRate', { playbackRate: 0 });

      for (const [method, face = 'picture'] of PICTURES)
        await t.test(`${method}, ${face}`, async (subtest) => {
          subtest.after(() => savePagesIfFailed(subtest, t));
          const item = agenda.items.find(({ id }) => id === method);
          await byWire.act('open', { item: method });
          await byWire.act('show', { face, page: 1 });
          await crowd.votes(item, 0, 1);
          await seesVoted(stage, item, 1);
          await stage.sees(face, (wanted) => document.querySelector('.results').dataset.face === wanted, face);
          await stage.sees('the chart', () => !!document.querySelector('.chart [data-option]'));
          await stage.page.eval(finishTransitions);
          const before = await tables();
          const { LayoutCount } = await meter(async () => {
            await crowd.votes(item, 1, 2);
            await seesVoted(stage, item, 2);
            const moved = await stage.page.eval(finishTransitions);
            assert.ok(moved.length > 1, 'more moves than the meter of the turnout');
            assert.deepEqual([...new Set(moved)], ['transform']);
          });
          assert.ok(LayoutCount <= LAYOUTS, `${LayoutCount} layouts`);
          assert.deepEqual(await stage.page.eval(movedTwice), []);
          if (method === 'dots')
            await stage.sees('newer tables', (old) => document.querySelector('.twin').textContent !== old, before);
          await byWire.act('close', { item: method });
        });
    });
  },
  ['chromium'],
);
