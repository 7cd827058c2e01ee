// In a slow room the projector counts each number up to its new value. That raises no error, and ends at the right number.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { until } from '../support/until.mjs';
import { Stage } from './room/people.mjs';
import { crowdOf, rushAgenda, seesVoted } from './room/rush.mjs';
import { atEnd, facilitator, inEachEngine, server } from './room/suite.mjs';

const BALLOTS = 3;
/** Longer than a count takes. While ballots arrive faster, the projector does not count up. */
const PAUSE_MS = 700;

const figuresOf = ({ page }) =>
  page.eval(() => [...document.querySelectorAll('#wall .figure')].map((node) => node.textContent).sort());

inEachEngine(
  'numbers that count up on the projector',
  (place) => {
    test('end at the numbers of a projector without motion, in every kind of vote', async (t) => {
      const agenda = rushAgenda();
      const running = await server(t, agenda);
      const desk = await facilitator(t, running);
      const crowd = await crowdOf(running, agenda, BALLOTS);
      atEnd(t, crowd.leave);
      const context = await place.context(t, { still: false });
      await context.raw.clock.install();
      const moving = await Stage.open(context, running),
        still = await Stage.open(await place.context(t, { still: true }), running);
      let figures = 0;

      async function endsAlike(step) {
        await context.raw.clock.runFor(PAUSE_MS);
        await until(
          `${step}: both projectors show the same numbers`,
          async () => String(await figuresOf(moving)) === String(await figuresOf(still)),
          { tell: () => Promise.all([moving, still].map(figuresOf)) },
        );
        assert.deepEqual(moving.page.errors, [], step);
        figures += (await figuresOf(moving)).length;
      }

      for (const item of agenda.items) {
        await desk.act('open', { item: item.id });
        for (let voted = 1; voted <= BALLOTS; voted++) {
          await crowd.votes(item, voted - 1, voted);
          for (const stage of [moving, still]) await seesVoted(stage, item, voted);
          await endsAlike(`${item.id}, ballot ${voted}`);
        }
        await desk.act('close', { item: item.id });
        for (const stage of [moving, still]) await stage.shows({ view: 'closed' });
        await endsAlike(`${item.id}, closed`);
      }
      assert.ok(figures > 100, `only ${figures} numbers were compared`);
    });
  },
  ['chromium'],
);
