// A tie-break in the console, the plan as adopted, and the comparison of workshops from the start page.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';

import { htmlText } from '../documents/html_text.mjs';
import { changesOf, FIRST_DAY, plannedDay, record } from '../plan/register.mjs';
import { StrategyDay } from '../plan/strategy_day.mjs';
import { trackedDay } from '../plan/tracked_day.mjs';
import { create } from '../support/http.mjs';
import { until } from '../support/until.mjs';
import { Desk, Records, Stage } from './room/people.mjs';
import { savesDialog } from './room/presenting.mjs';
import { closesProgress, downloadedWorkbook } from './room/projects.mjs';
import { openStartPage } from './room/start_page.mjs';
import { facilitator, inEachEngine, voters } from './room/suite.mjs';

const THEMES = ['lab', 'school', 'water'];
const tiedAgenda = {
  items: [
    {
      ...{ id: 'priorities', kind: 'vote', title: 'Priorities', method: 'approval', params: { seats: 2 } },
      options: THEMES.map((id) => ({ id, text: `Theme ${id}` })),
    },
    { id: 'tables', kind: 'vote', title: 'Tables', method: 'sheets', carries: 'priorities' },
  ],
};

/** A copy that repeats the vote on the priorities, with one option reworded. @param {import('node:test').TestContext} t @param {any} running */
async function repeatOf(t, running) {
  const copy = await create(running.ready, { copy: running.code, as: 'repeat' }),
    desk = await facilitator(t, copy),
    [voter] = await voters(t, copy, [null]);
  await desk.act('amend', { item: 'priorities', option: 'shop', text: 'Selling online' });
  await desk.act('open', { item: 'priorities' });
  voter.cast('priorities', { points: { shop: 3, lab: 1, water: 1 } });
  await voter.settled();
  await desk.act('close', { item: 'priorities' });
  return { code: copy.code, desk };
}

inEachEngine(
  'choices about the plan',
  (place) => {
    test('ticking one of two tied priorities records a tie-break, which the projector explains', async (t) => {
      const day = await StrategyDay.open(t, tiedAgenda);
      await day.holds('priorities', [{ approve: THEMES }, { approve: ['lab'] }]);
      const context = await place.context(t),
        [stage, desk] = [await Stage.open(context, day.running), await Desk.open(context, day.running)];
      await stage.setsLanguage('en');
      await desk.presses('carry');
      await desk.click('[data-option="water"] [data-act="carry-tick"]');
      await desk.sees('a note', () => document.querySelector('[data-part="carry-tie-break"]').checkVisibility());
      await desk.presses('carry-take');
      await stage.shows({ item: 'tables' });
      await day.desk.act('show', { view: 'plan' });
      await stage.sees('the reason', () =>
        /tie-break/.test(document.querySelector('.objective[data-option="water"]')?.textContent ?? ''),
      );
      const records = await Records.open(context, day.running);
      assert.equal(await records.checks(), 'right');
    });

    test('a corrected option is also corrected in its runoff', async (t) => {
      const day = await StrategyDay.open(t, tiedAgenda),
        [, ...options] = tiedAgenda.items[0].options,
        runoff_of = { item: 'priorities', round: 1 };
      await day.holds('priorities', [{ approve: THEMES }, { approve: ['lab'] }]);
      await day.add(
        { id: 'runoff', kind: 'vote', title: 'Runoff', method: 'plurality', options, runoff_of },
        'priorities',
      );
      await day.holds('runoff', [{ choice: 'water' }]);
      await day.desk.act('show', { item: 'priorities' });
      const desk = await Desk.open(await place.context(t), day.running);
      await desk.presses('amend');
      await desk.fills('[data-dialog="amend"] input[data-option="water"]', 'Theme waters');
      await desk.click('[data-dialog="amend"] [data-act="save"]');
      await desk.sees('the form has gone', () => !document.querySelector('[data-dialog="amend"]'));
      const { items } = (await facilitator(t, day.running)).welcome.workshop;
      for (const { options: corrected } of items.slice(0, 2))
        assert.match(JSON.stringify(corrected.at(-1).text), /Theme waters/u);
    });

    test('a tie in an election is settled without sending its winners to a vote that waits for another', async (t) => {
      const [election] = tiedAgenda.items,
        items = [
          { ...election, id: 'board', priorities: undefined, role: 'election' },
          { id: 'ideas', kind: 'vote', title: 'Ideas', method: 'words', as: 'cards' },
          {
            id: 'priorities',
            kind: 'vote',
            title: 'Priorities',
            method: 'dots',
            params: { dots: 3 },
            carries: 'ideas',
          },
        ],
        day = await StrategyDay.open(t, { items });
      await day.holds('board', [{ approve: THEMES }, { approve: ['lab'] }]);
      const context = await place.context(t),
        [stage, desk] = [await Stage.open(context, day.running), await Desk.open(context, day.running)];
      await desk.setsLanguage('en');
      await desk.presses('carry');
      await desk.presses('carry-back');
      await desk.click('[data-option="water"] [data-act="carry-tick"]');
      await desk.sees('the main button', () =>
        document.querySelector('[data-act="carry-take"]').textContent.includes('Record the tie-break'),
      );
      await desk.fills('[data-field="tie-method"]', 'By lot');
      await desk.presses('carry-take');
      await desk.sees('the form has gone', () => !document.querySelector('.next-ballot'));
      const report = htmlText(await day.running.read('report.html?lang=en')).replace(/\p{Cf}/gu, '');
      assert.match(report, /was settled in favour of .*? Reason: .*?By lot/u);
      assert.match(report, /Method: By lot/u);
      await desk.page.press('Space');
      await stage.shows({ item: 'ideas' });
      assert.deepEqual((await day.running.results()).items[0].rounds[0].result.decision.options, ['lab', 'water']);
      const after = JSON.parse(await day.running.read('agenda.json')).items;
      assert.deepEqual([after.length, after[2].options?.length ?? 0], [3, 0]);
    });

    test('the projector and the report show the plan as adopted on request', async (t) => {
      const { running } = (await trackedDay(t)).day,
        context = await place.context(t),
        [stage, desk] = [await Stage.open(context, running), await Desk.open(context, running)],
        seesProgress = (/** @type {boolean} */ is) =>
          stage.sees(`progress: ${is}`, (wanted) => !!document.querySelector('.project-progress') === wanted, is);
      for (const is_shown of [true, false]) {
        await seesProgress(is_shown);
        await desk.click('[data-act="plan-as-adopted"]');
      }
      await seesProgress(true);

      const records = await Records.open(context, running),
        asked = records.page.raw.waitForRequest(/report\.html/);
      await records.setsLanguage('en');
      await records.seesTextIn('.download-list', 'without status and news');
      await records.click('[data-act="as-adopted"]');
      await records.click('[data-act="with-annex"]');
      await records.click('[data-act="download-report"]');
      assert.match((await asked).url(), /&as=adopted&annex=0/);
    });

    test('the projector, projects page and results page tell the approved plan from the revised one', async (t) => {
      const day = await plannedDay(t),
        { running } = day,
        context = await place.context(t),
        stage = await Stage.open(context, running, { lang: 'en' }),
        added = { included: 'on', objective: 'objective/priorities/exports', what: 'Trade fair', cost: '7000' };
      await record(running, { approve: { number: 1, body: 'Sample board', date: FIRST_DAY } });
      await record(running, {
        changes: [
          ...changesOf({ subject: 'project/tables/1/1-1' }, { cost: '580000', by: '2026-09' }),
          ...changesOf({ subject: 'project/tables/1/2-1', key: FIRST_DAY }, { status: 'dropped' }),
          ...changesOf({ subject: 'fair' }, added),
        ],
      });
      await stage.seesTextIn('.plan-total', 'Current total: 617,000 EUR Approved: 520,000 EUR');
      await stage.seesTextIn('[data-project="1-1"]', 'Approved: November 2025 · 400,000 EUR');
      await stage.seesTextIn('.chosen-cards', 'Added by the organisers');
      await day.desk.act('show', { view: 'plan', face: 'adopted' });
      await stage.seesTextIn('.plan', 'Action plan as approved on');
      assert.doesNotMatch(
        await stage.page.eval(() => document.querySelector('.plan').textContent),
        /580,000|617,000|Trade fair|Dropped/,
      );

      const desk = await Desk.open(context, running);
      await desk.setsLanguage('en');
      await desk.click('.agenda [data-act="track-plan"]');
      await desk.seesTextIn('[data-total="spent"]', 'Cost: 617,000 EURApproved: 520,000 EUR');
      for (const text of [
        'Approved: November 2025',
        'Approved: 400,000 EUR',
        'Changed by the organisers (Deadline · Cost)',
      ])
        await desk.seesTextIn('[data-project="1-1"]', text);
      const records = await Records.open(context, running, { lang: 'en' });
      await records.seesTextIn('.download-list', 'as first approved');
    });

    test('the projector, projects page and workbook say what was late, by the server’s day', async (t) => {
      const day = await plannedDay(t),
        { running } = day,
        [late, unconfirmed, unstarted] = ['1-1', '1-2', '2-1'].map((id) => ({ subject: `project/tables/1/${id}` }));
      await record(running, {
        changes: [
          ...[late, unconfirmed].flatMap((project) => changesOf(project, { by: '2025-06' })),
          ...changesOf(unstarted, { start: '2025-06', by: '2026-06' }),
          ...changesOf({ subject: 'strategy' }, { published: 'on' }), // or the projector gets no start
        ],
      });
      await day.calendar.turnTo('2025-09-15', day);
      await record(running, {
        changes: [
          ...changesOf({ ...late, key: '2025-07-15' }, { status: 'in-progress' }),
          ...[late, unconfirmed].flatMap((project) => changesOf({ ...project, key: '2025-09-01' }, { status: 'done' })),
        ],
      });
      const context = await place.context(t),
        [stage, desk] = [await Stage.open(context, running, { lang: 'en' }), await Desk.open(context, running)],
        marks = { '1-1': 'Done after the deadline', '1-2': 'Done by', '2-1': 'Should have started' };
      await desk.setsLanguage('en');
      await desk.click('.agenda [data-act="track-plan"]');
      await desk.sees('a warning about the one project that may have been late', () =>
        /: 1\.2 [^·]+$/u.test(document.querySelector('[data-part="unknown-timing"]')?.textContent),
      );
      await closesProgress(desk);
      for (const page of [stage, desk])
        for (const [id, text] of Object.entries(marks)) await page.seesTextIn(`[data-project="${id}"]`, text);
      await desk.seesTextIn('[data-total="overdue"]', '0');
      const workbook = await downloadedWorkbook(desk);
      for (const text of Object.values(marks)) assert.ok(workbook.includes(text), text);
    });

    test('five workshops are compared with their projects, and print on one landscape page', async (t) => {
      const { day } = await trackedDay(t),
        { running } = day,
        copies = [];
      const { base } = (await facilitator(t, running)).welcome.projects[0].projects['4-1'];
      await day.desk.act('project', { item: 'tables', option: '4-1', base, set: { by: '2020-01' } });
      while (copies.length < 4) copies.push(await repeatOf(t, running));
      await copies[0].desk.act('void', { item: 'priorities', option: 'water', text: 'Sample reason' });
      await copies[1].desk.act('open', { item: 'monthly' });
      const context = await place.context(t);
      const desk = await openStartPage(context, running);
      await desk.click('[data-act="compare"]');
      for (const { code } of [running, ...copies]) await desk.click(`[data-compare="${code}"]`);
      const opened = context.raw.waitForEvent('page');
      await savesDialog(desk, 'compare-sure');
      const page = await opened,
        count = (/** @type {string} */ selector) => page.locator(selector).count();
      await until('all are compared', async () => (await count('[data-source][data-state="proven"]')) === 5);
      assert.equal(await count('[data-compare=themes] tbody tr'), 5, 'the reworded option has a row of its own');
      await page.click('[data-act="match"]');
      assert.deepEqual(
        await Promise.all(['[data-compare=themes] tbody tr', '[data-annulled]', '[data-open-vote]'].map(count)),
        [4, 1, 1],
      );
      assert.deepEqual(
        await page
          .locator('[data-compare=projects] .status-count')
          .evaluateAll((all) => all.map(({ dataset }) => dataset.kind)),
        ['done', 'in-progress', 'not-started', 'overdue'],
      );
      assert.equal(await count('[data-compare=no-projects]'), 0);
      // Of 16 changes, only those to and from the annulled option are missing.
      assert.ok((await count('[data-change]')) >= 14);
      for (const lang of ['ar', 'en']) {
        const path = join(running.folder, `comparison-${lang}.pdf`);
        await page.selectOption('.language select, select.language', lang);
        await page.pdf({ path, preferCSSPageSize: true });
        assert.match(
          execFileSync('pdfinfo', [path], { encoding: 'utf8' }),
          /Pages: +1\n[^]*Page size: +84\d\S* x 59\d/,
          lang,
        );
      }
    });
  },
  ['chromium'],
);
