// The plan of a day on which much went otherwise than planned, and on which people wrote what does harm elsewhere: on the wall all of it can
// be read, nothing reaches out of its place, and what is still open stands at the end.

import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { compareRounds } from '../../web/recount/compare.js';
import { replay } from '../../web/recount/replay.js';
import { eventfulDay } from '../plan/eventful_day.mjs';
import { hostile, StrategyDay, written } from '../plan/strategy_day.mjs';
import { unzipped } from '../plan/word_file.mjs';
import { top } from '../support/packages.mjs';
import { violationsWherePossible } from './room/axe.mjs';
import { Desk, Records, Stage } from './room/people.mjs';
import { few } from './room/sampling.mjs';
import { settle } from './room/settle.mjs';
import { inEachEngine } from './room/suite.mjs';

const folder = join(top, 'build/screenshots');

/** What is wider than its place, or stands outside the page. */
const outside = (page) =>
  page.eval(() =>
    [...document.querySelectorAll('h1, h2, li, dd, p, td, th')]
      .filter((each) => !each.closest('.visually-hidden, [hidden]'))
      .filter((each) => {
        const { left, right, width } = each.getBoundingClientRect();
        // An inline element has no client width, but Firefox gives it a scroll width.
        const room = getComputedStyle(each).display === 'inline' ? each.parentElement.clientWidth : each.clientWidth;
        return width > 0 && (left < -1 || right > innerWidth + 1 || each.scrollWidth > room + 2);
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
        assert.deepEqual(await violationsWherePossible(page), [], name);
      };
      const openEnds = () =>
        stage.page.eval(() => [...document.querySelectorAll('.loose-end')].map(({ textContent }) => textContent));

      // Before any vote, and after one on which nobody voted, the plan says so.
      await day.holds('monthly', []);
      await day.desk.act('show', { view: 'plan' });
      await stage.shows({ view: 'plan' });
      await stage.sees('that nothing was adopted', () => !!document.querySelector('.plan-none:not([hidden])'));
      assert.ok((await openEnds()).some((text) => text.includes('هل نلتقي كل شهر؟')));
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
      await day.desk.act('show', { page: 2 });
      await stage.sees('the timeline follows', () => !!document.querySelector('.deadline:not(.visually-hidden)'));
      assert.deepEqual(
        await stage.page.eval(() => [...document.querySelectorAll('.deadline')].map(({ dataset }) => dataset.deadline)),
        ['2027-01-15', '2027-02'],
      );
      await looks(stage.page, 'timeline');
      await day.desk.act('show', { page: 3 });
      await stage.sees('the priorities follow', () => !!document.querySelector('.objective:not(.visually-hidden)'));
      await looks(stage.page, 'priorities');

      const phone = await (await place.context(t, { touch: true })).page();
      await phone.open(`http://127.0.0.1:${day.running.port}/plan/${day.running.code}?lang=ar`);
      await looks(phone, 'phone');
      await phone.open(`http://127.0.0.1:${day.running.port}/plan/${day.running.code}?lang=fr`);
      const label = await phone.eval(
        () => getComputedStyle(document.querySelector('.cards td[data-head]:last-child'), '::before').content,
      );
      assert.match(label, /\u00a0: "$/, 'French has a space before a colon');
    });

    test('gives each figure its unit, credits a runoff, and shows costs that add up', async (t) => {
      const { day } = await eventfulDay(t),
        stage = await Stage.open(await place.context(t), day.running);
      await stage.page.viewport(1920, 1080);
      for (const lang of ['ar', 'en']) {
        await stage.setsLanguage(lang);
        await stage.sees('the runoff', () => !!document.querySelector('.objective[data-runoff]'));
        await settle(stage.page);
        await stage.page.screenshot(join(folder, `plan-runoff-${lang}.png`));
      }
      const text = await stage.page.eval(() => document.querySelector('.plan').textContent.replace(/\p{Cf}/gu, ''));
      for (const part of [
        '13% of the points; 10 of 30 people gave it points · chosen by participants in a runoff, by 19 votes to 11',
        ...['50,000 to 250,000 EUR', 'up to 10,000 EUR', '35,000 EUR', '10,000 to 50,000 EUR', '95,000 to 345,000 EUR'],
      ])
        assert.ok(text.includes(part), `${part} in ${text}`);
    });

    test('begins with the selected projects, corrected and translated, and the records page has them too', async (t) => {
      const day = await StrategyDay.open(t),
        stage = await Stage.open(await place.context(t), day.running);
      await stage.page.viewport(1280, 720);
      await day.whole();
      const french = 'Acheter un appareil d’essai';
      await day.desk.act('project', {
        item: 'tables',
        round: 1,
        option: '1-1',
        base: 0,
        set: { what: { fr: french }, lead: '' },
        was: { what: written[1][0].what, lead: written[1][0].lead },
      });
      await day.desk.act('project', {
        item: 'tables',
        round: 1,
        option: '4-1',
        base: 0,
        set: { cost: '' },
        was: { cost: 'c' },
      });
      const firstScreen = () =>
        stage.page.eval(() => {
          const texts = (name) =>
            [...document.querySelectorAll(name)]
              .filter((node) => !node.closest('.visually-hidden'))
              .map((node) => node.textContent);
          return {
            cards: texts('.chosen-card h2'),
            gaps: texts('[data-missing] dt'),
            priorities: texts('.objective'),
            total: texts('.plan-total')[0],
            address: texts('.plan-address')[0],
          };
        });
      await stage.sees('two gaps', () => document.querySelectorAll('.chosen-card [data-missing]').length === 2);
      for (const [lang, what] of [
        ['ar', written[1][0].what],
        ['fr', french],
      ]) {
        await day.desk.act('show', { lang, page: 1 });
        await stage.sees(lang, (wanted) => document.documentElement.lang === wanted, lang);
        await settle(stage.page);
        await stage.page.screenshot(join(folder, `plan-selected-${lang}.png`));
        const { cards, priorities } = await firstScreen();
        assert.deepEqual([cards.length, cards[0], priorities], [2, what, []]);
      }
      const { gaps, total, address } = await firstScreen();
      assert.deepEqual(gaps, ['Responsable', 'Coût']);
      assert.match(total, /^Total des projets retenus.*50.000 EUR.*Hors 1 projet non chiffré$/u);
      assert.ok(address.endsWith(`/plan/${day.running.code}`), address);

      await day.desk.act('void', { item: 'priorities', round: 1, option: 'school', text: 'Déjà financée' });
      await day.desk.act('show', { page: 4 });
      await stage.sees('the annulled priority and why', () =>
        document.querySelector('.objective[data-void]:not(.visually-hidden)')?.textContent.includes('Déjà financée'),
      );
      await stage.page.screenshot(join(folder, 'plan-annulled.png'));
      await day.desk.act('show', { item: 'tables', option: '1-1' });
      await stage.sees(
        'the poster in French',
        (text) => document.querySelector('.poster h1')?.textContent === text,
        french,
      );

      await day.desk.act('project', {
        item: 'tables',
        round: 1,
        option: '2-1',
        base: 0,
        set: { hidden: true },
        was: {},
      });
      await day.desk.act('void', { item: 'tables', round: 1, option: '5', text: 'Hors sujet' });
      const book = replay((await day.file('log.jsonl')).toString());
      assert.deepEqual([book.newer, book.refusals, book.faults], [0, [], []]);
      assert.deepEqual(
        compareRounds(book, await day.running.results()).flatMap(({ differences }) => differences),
        [],
      );
      const records = await Records.open(await place.context(t), day.running);
      await records.sees(
        'the projects that are left',
        () =>
          [...document.querySelectorAll('[data-project]')].map(({ dataset }) => dataset.project).join() ===
          '1-1,1-2,4-1',
      );
      await records.page.eval(() => document.querySelector('[data-item="tables"]').scrollIntoView());
      await records.page.screenshot(join(folder, 'records-projects.png'));
    });

    test('keeps ten selected projects inside their cards, however they are written', async (t) => {
      const day = await StrategyDay.open(t),
        stage = await Stage.open(await place.context(t), day.running);
      await stage.page.viewport(1280, 720);
      await day.findsPriorities();
      await day.sitsAtTables();
      const odd = ['W'.repeat(120), `e${'\u0301'.repeat(60)} e${'\u0316'.repeat(40)}`];
      const options = ['3-1', '3-2', '3-3', '1-1', '1-2', '1-3', '2-2', '2-3', '4-2', '4-3'].map((id, at) => ({
        id: `p${at}`,
        text: odd[at] ?? `إنشاء مختبر مشترك لفحص الجلود ${at}`,
        from: [{ item: 'tables', round: 1, options: [id] }],
      }));
      for (const { text, from } of options) {
        const set = { what: text, lead: text.slice(0, 40) };
        await day.desk.act('project', { item: 'tables', round: 1, option: from[0].options[0], base: 0, set, was: {} });
      }
      for (const option of ['3-1', '3-2']) {
        await day.desk.act('show', { item: 'tables', option });
        await stage.sees(
          'the poster',
          (text) => document.querySelector('.poster h1')?.textContent === text,
          odd[option[2] - 1],
        );
        await stage.page.screenshot(join(folder, `poster-odd-${option}.png`));
        assert.deepEqual(await outside(stage.page), []);
      }
      await day.add(
        { id: 'first', kind: 'vote', title: 'أيها أولًا؟', method: 'approval', params: { seats: 10 }, options },
        'tables',
      );
      await day.holds('first', [{ approve: options.map(({ id }) => id) }]);
      await day.desk.act('show', { view: 'plan' });
      for (let page = 1, seen = 0; seen < options.length; page += 1) {
        await day.desk.act('show', { page });
        await stage.sees(
          'the next cards',
          (at) => document.querySelectorAll('.chosen-card')[at]?.matches(':not(.visually-hidden)'),
          seen,
        );
        await settle(stage.page);
        await stage.page.screenshot(join(folder, `plan-ten-${page}.png`));
        const whole = await stage.page.eval(() => {
          const { bottom } = document.querySelector('.plan-pages').getBoundingClientRect();
          return [...document.querySelectorAll('.chosen-card:not(.visually-hidden) dl')].map(
            (node) => node.getBoundingClientRect().bottom <= bottom,
          );
        });
        assert.ok(whole.every(Boolean));
        assert.deepEqual(await outside(stage.page), []);
        seen += whole.length;
      }
    });

    test('has the logo that was chosen at the desk, however large its file', async (t) => {
      const day = await StrategyDay.open(t),
        desk = await Desk.open(await place.context(t), day.running);
      const saves = async (change) => {
        await desk.click('[data-act="workshop"]');
        await desk.click('.workshop-fields summary');
        await change();
        await desk.click('[data-dialog="workshop"] [data-act="save"]');
        await desk.sees('the form is gone', () => !document.querySelector('[data-dialog="workshop"][open]'));
        return unzipped(await day.file('strategy.docx')).has('word/media/logo1.jpg');
      };
      const chooses = async () => {
        await desk.page.upload('[data-field="logo"]', [join(top, 'LICENSE')]);
        await desk.sees('that it is no picture', () => document.querySelector('.logo-field > .wrong').textContent);
        await desk.page.upload('[data-field="logo"]', [join(top, 'docs/images/console.webp')]);
        await desk.sees('the logo', () => document.querySelector('.logo-list img')?.naturalWidth > 0);
        await desk.tabTo('[data-act="logo-1-remove"]');
        await settle(desk.page);
        await desk.page.screenshot(join(folder, 'plan-logo.png'));
        assert.deepEqual(await violationsWherePossible(desk.page), []);
      };
      assert.equal(await saves(chooses), true);
      await day.desk.act('show', { view: 'plan' });
      const phone = await (await place.context(t, { touch: true })).page();
      await phone.open(`http://127.0.0.1:${day.running.port}/plan/${day.running.code}?lang=ar`);
      assert.ok(await phone.eval(() => document.querySelector('.host img').naturalWidth > 0));
      assert.equal(await saves(() => desk.click('[data-act="logo-1-remove"]')), false);
    });
  },
  few('chromium'),
);
