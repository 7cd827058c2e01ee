// The projector's text views: fitting, paging and motion, and the list of keys.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { until } from '../support/until.mjs';
import { agenda } from './room/agenda.mjs';
import { ideasVote, isShown, seesElement } from './room/audience.mjs';
import { violationsWherePossible } from './room/axe.mjs';
import { Stage } from './room/people.mjs';
import { outside } from './room/pictures.mjs';
import { settle } from './room/settle.mjs';
import { onlyInChromium } from './room/skipped_checks.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

const samples = (count) =>
  Array.from({ length: count }, (_, at) => ({
    id: `s${at}`,
    text: `Sample ${at}${' of a longer text'.repeat(at % 3)}`,
  }));

/** The text and font size of each match on the current page. */
async function shown({ page }, selector) {
  await settle(page);
  return page.eval(
    (where) =>
      [...document.querySelectorAll(where)]
        .filter((node) => !node.closest('.visually-hidden'))
        .map((node) => [node.textContent, parseFloat(getComputedStyle(node).fontSize)]),
    selector,
  );
}

inEachEngine('text on the projector', (place) => {
  test('a long SWOT, ballot and table show every line at 32 px or more on some page', async (t) => {
    const lines = samples(30),
      items = [
        { id: 'board', kind: 'swot', title: 'Board', lines: { strengths: lines } },
        { id: 'vote', kind: 'vote', title: 'Vote', method: 'plurality', options: lines },
      ];
    const running = await server(t, { ...agenda(), items }),
      desk = await facilitator(t, running),
      [voter] = await voters(t, running, ['tanneries']),
      stage = await Stage.open(await place.context(t), running, { lang: 'en' });
    await stage.page.viewport(1920, 1080);
    async function readsAll(selector) {
      await seesElement(stage, selector);
      await settle(stage.page);
      const pages = Number(/\d+$/.exec(await seesElement(stage, '#scene .page'))),
        all = [];
      for (let page = 1; page <= pages; page++) {
        await desk.act('show', { page });
        await stage.seesPage(page);
        all.push(...(await shown(stage, selector)));
        assert.deepEqual(await outside(stage), [], selector);
      }
      assert.deepEqual(all.map(([text]) => text).sort(), lines.map(({ text }) => text).sort(), selector);
      assert.ok(
        all.every(([, size]) => size >= 32),
        selector,
      );
    }
    await desk.act('show', { item: 'board' });
    await readsAll('.swot-line');
    await desk.act('show', { item: 'vote' });
    await readsAll('.paper-text');
    await desk.act('open', { item: 'vote' });
    voter.cast('vote', { choice: 's0' });
    await voter.settled();
    for (const act of ['close', 'reveal']) await desk.act(act, { item: 'vote' });
    await desk.act('show', { face: 'table' });
    await stage.sees('the final table', () => !!document.querySelector('.twin:not(.visually-hidden) [data-lead]'));
    await readsAll('.twin-table tbody th bdi');
  });

  test('cards move unless motion is reduced, and end up as on a fresh page', async (t) => {
    const words = samples(12).map(({ text }) => text),
      running = await server(t, { ...agenda(), items: [{ ...ideasVote('ideas'), params: { max_words: 12 } }] }),
      desk = await facilitator(t, running),
      [voter] = await voters(t, running, ['tanneries']);
    await desk.act('open', { item: 'ideas' });
    voter.cast('ideas', { words });
    await voter.settled();
    for (const act of ['close', 'reveal']) await desk.act(act, { item: 'ideas' });
    const open = async (still) => {
      const stage = await Stage.open(await place.context(t, { still }), running, { lang: 'en' });
      await seesElement(stage, '.card');
      return stage;
    };
    const stages = [await open(false), await open(true)];
    for (const { page } of stages) {
      await page.viewport(1024, 768);
      await settle(page);
      await page.eval(() => {
        const { animate } = Element.prototype;
        Element.prototype.animate = function (...args) {
          window.has_moved = true;
          return animate.apply(this, args);
        };
      });
    }
    await desk.act('sort', {
      item: 'ideas',
      options: words.slice(4).map((word) => word.toLowerCase()),
      what: { topic: 'alike', new: true },
    });
    for (const stage of stages) await seesElement(stage, '.card[data-count="8"]');
    const [moved, moved_when_reduced] = await Promise.all(
      stages.map(({ page }) => page.eval(() => !!window.has_moved)),
    );
    assert.ok(moved);
    if (onlyInChromium(place, 'reduced motion')) assert.ok(!moved_when_reduced);
    const fresh = await open(true);
    await stages[0].page.viewport(1280, 720);
    await fresh.page.viewport(1280, 720);
    await until('both pages have the same cards in the same type', async () => {
      const [one, other] = [await shown(stages[0], '.card'), await shown(fresh, '.card')];
      return one.length === 5 && one.join() === other.join();
    });
  });

  test('the list of keys is a menu, and Escape closes it', async (t) => {
    const stage = await Stage.open(await place.context(t), await server(t, agenda()), { lang: 'en' });
    await stage.shows({ view: 'join' });
    await stage.page.press('?');
    await stage.click('.keys [data-action="theme"]');
    await stage.sees('the dark theme', () => document.documentElement.dataset.theme === 'dark');
    await settle(stage.page);
    assert.deepEqual(await violationsWherePossible(stage.page), []);
    await stage.click('#keys-letters');
    await stage.page.press('Escape');
    assert.equal(await isShown(stage, '.keys'), false);
    await stage.page.press('?');
    assert.equal(await isShown(stage, '.keys'), false, 'letter keys are off');
  });
});
