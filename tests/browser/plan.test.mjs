// The plan of a day on which much went otherwise than planned, and on which people wrote what does harm elsewhere: on the wall all of it can
// be read, nothing reaches out of its place, and what is still open stands at the end.

import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { hostile, StrategyDay } from '../plan/strategy_day.mjs';
import { unzipped } from '../plan/word_file.mjs';
import { top } from './engines/index.mjs';
import { settle, violations } from './room/axe.mjs';
import { Desk, Stage } from './room/people.mjs';
import { few, inEachEngine } from './room/suite.mjs';

const folder = join(top, 'build/screenshots');

/** What is wider than its place, or stands outside the page. */
const outside = (page) =>
  page.eval(() =>
    [...document.querySelectorAll('h1, h2, li, dd, p, td, th')]
      .filter((each) => !each.closest('.visually-hidden, [hidden]'))
      .filter((each) => {
        const { left, right, width } = each.getBoundingClientRect();
        return width > 0 && (left < -1 || right > innerWidth + 1 || each.scrollWidth > each.clientWidth + 2);
      })
      .map((each) => `${each.className || each.tagName}: ${each.textContent.slice(0, 40)}`),
  );

inEachEngine(
  'the plan of an odd day',
  (place) => {
    test('is whole on the wall and on a phone, whatever people wrote', async (t) => {
      mkdirSync(folder, { recursive: true });
      const day = await StrategyDay.open(t),
        stage = await Stage.open(await place.context(t), day.running);
      await stage.page.viewport(1920, 1080);
      const looks = async (page, name) => {
        await settle(page);
        await page.screenshot(join(folder, `plan-${name}.png`));
        assert.deepEqual(await outside(page), [], name);
        assert.equal(await page.eval(() => document.querySelectorAll('img').length), 0);
        assert.deepEqual(await violations(page), [], name);
      };
      const openEnds = () =>
        stage.page.eval(() => [...document.querySelectorAll('.loose-end')].map(({ textContent }) => textContent));

      // Before any vote, and after one on which nobody voted, the plan says so.
      await day.holds('monthly', []);
      await day.desk.act('show', { view: 'plan' });
      await stage.shows({ view: 'plan' });
      await stage.sees('that nothing was adopted', () => !!document.querySelector('.plan-none:not([hidden])'));
      assert.ok((await openEnds()).length >= 3);
      await looks(stage.page, 'empty');

      await day.findsPriorities();
      await day.desk.act('show', { view: 'plan' });
      await stage.sees('the priorities', () => document.querySelectorAll('.objective').length === 3);
      await looks(stage.page, 'early');

      await day.sitsAtTables();
      await looks(stage.page, 'tables');
      for (const option of ['2-1', '4-1']) {
        await day.desk.act('show', { item: 'tables', option });
        await stage.sees('the poster', (id) => document.querySelector('.poster') && id, option);
        await looks(stage.page, `poster-${option}`);
      }
      await day.chooses();
      await day.desk.act('show', { view: 'plan' });
      await stage.sees('what the room chose', () => !!document.querySelector('.project[data-chosen]'));
      const said = await stage.page.eval(() => document.querySelector('.plan-list').textContent);
      for (const text of [hostile.markup, hostile.formula, hostile.long]) assert.ok(said.includes(text), text);
      assert.ok(said.includes('تدريب الشباب'));
      await looks(stage.page, 'whole');

      const phone = await (await place.context(t, { touch: true })).page();
      await phone.open(`http://127.0.0.1:${day.running.port}/plan/${day.running.code}?lang=ar`);
      await looks(phone, 'phone');
    });

    test('has the logo that was chosen at the desk, however large its file', async (t) => {
      const day = await StrategyDay.open(t),
        desk = await Desk.open(await place.context(t), day.running);
      const saves = async (change) => {
        await desk.click('[data-act="workshop"]');
        await desk.click('.head-fields summary');
        await change();
        await desk.click('[data-dialog="workshop"] [data-act="save"]');
        await desk.sees('the form is gone', () => !document.querySelector('[data-dialog="workshop"][open]'));
        return unzipped(await day.file('plan.docx')).has('word/media/logo.png');
      };
      const chooses = async () => {
        await desk.page.upload('[data-field="logo"]', [join(top, 'LICENSE')]);
        await desk.sees('that it is no picture', () => document.querySelector('.logo-field .wrong').textContent);
        await desk.page.upload('[data-field="logo"]', [join(top, 'docs/images/console.png')]);
        await desk.sees('the logo', () => document.querySelector('.logo-field img').naturalWidth > 0);
        await desk.tabTo('[data-act="logo-remove"]');
        await settle(desk.page);
        await desk.page.screenshot(join(folder, 'plan-logo.png'));
        assert.deepEqual(await violations(desk.page), []);
      };
      assert.equal(await saves(chooses), true);
      await day.desk.act('show', { view: 'plan' });
      const phone = await (await place.context(t, { touch: true })).page();
      await phone.open(`http://127.0.0.1:${day.running.port}/plan/${day.running.code}?lang=ar`);
      assert.ok(await phone.eval(() => document.querySelector('.host img').naturalWidth > 0));
      assert.equal(await saves(() => desk.click('[data-act="logo-remove"]')), false);
    });
  },
  few('chromium'),
);
