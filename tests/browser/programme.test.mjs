// A programme from start to finish, in Arabic: a survey, the workshop, corrections the next morning, progress a year later, a repeat
// vote in a copy, and the comparison.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';

import { Shim } from '../faults/shim.mjs';
import { commandOutput, scratchFolder } from '../support/program.mjs';
import { until } from '../support/until.mjs';
import { seesElement } from './room/audience.mjs';
import { optionsOn } from './room/day.mjs';
import { addsVote, entersMode } from './room/editor.mjs';
import { Desk, Phone } from './room/people.mjs';
import { savesDialog } from './room/presenting.mjs';
import { entersPeriod } from './room/plan_steps.mjs';
import { backToConsole, closesProgress } from './room/projects.mjs';
import { arrivesInConsole, backToStart, createFromTemplate, openStartPage } from './room/start_page.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';
import { wordFile } from './room/word_file.mjs';

const DAY_MS = 86_400_000;
const IDEAS = ['مختبر فحص', 'تدريب الشباب', 'متجر مشترك', 'معرض سنوي', 'مركز تصميم', 'دعم التصدير'];
const [MISSPELT, CORRECTED] = ['شراء جهاز فحس', 'شراء جهاز فحص'];
const NEWS = 'وصل الجهاز وبدأ العمل';

/** One ballot for each voter, and then they leave. */
async function cast(t, running, item, ballots) {
  const hall = await voters(t, running, Array(ballots.length).fill(null));
  hall.forEach((voter, at) => voter.cast(item, ballots[at]));
  await Promise.all(hall.map((voter) => voter.settled()));
  for (const voter of hall) voter.stop();
}

/** Spreads five points over three options, by their text. */
async function prioritise(t, desk, running, winners) {
  await desk.opens('ideas');
  const { options } = (await facilitator(t, running)).welcome.workshop.items[0];
  const [first, second, third] = winners.map((idea) => options.find(({ text }) => text === idea).id);
  const ballots = [
    { [first]: 3, [second]: 2 },
    { [first]: 2, [second]: 1, [third]: 2 },
  ];
  await cast(
    t,
    running,
    'ideas',
    ballots.map((points) => ({ points })),
  );
  await desk.closes();
  await desk.reveals();
}

async function runSurvey(t, place, desk, running) {
  await createFromTemplate(desk, running, 'survey');
  await desk.presses('survey-start');
  await savesDialog(desk, 'survey-start-sure');
  const phone = await Phone.open(await place.context(t, { touch: true }), running, { lang: 'ar' });
  await phone.seesView('slide');
  await phone.presses('survey-next');
  for (const [title, ballot] of [
    ['كيف حال عملك مقارنة بالعام الماضي؟', { choice: 'better' }],
    ['ما أكبر العقبات أمام عملك؟', { approve: ['markets'] }],
    ['ما الذي ينبغي أن نعمل عليه معًا؟', { words: [IDEAS[0]] }],
  ]) {
    await phone.seesVote(title);
    await phone.marks(ballot);
    await phone.presses('send');
  }
  await seesElement(phone, '[data-view="survey"][data-phase="complete"]');
  await phone.page.close();
  await cast(t, running, 'ideas', [{ words: IDEAS.slice(1, 4) }, { words: IDEAS.slice(4) }]);
  await desk.presses('survey-end');
  await savesDialog(desk, 'survey-end-sure');
}

/** @returns {Promise<{group_work: string, projects: string[], check: string}>} the item's id, the projects' selectors, and the day's last check code */
async function runWorkshop(t, desk, running) {
  await addsVote(desk, { question: 'ماذا ستفعل كل مجموعة؟', method: 'sheets', source: 'ideas' });
  await entersMode(desk, 'present');
  await prioritise(t, desk, running, IDEAS.slice(0, 3));
  await desk.presses('carry');
  await desk.presses('carry-take');
  const tables = await until(
    'the working groups are set up',
    async () => (await optionsOn(desk)).length === 3 && optionsOn(desk),
  );
  await desk.presses('open');
  await desk.seesStatus('open');
  const item = await desk.page.eval(() => document.querySelector('[data-item-now]').dataset.itemNow);
  const by = new Date(Date.now() + 100 * DAY_MS).toISOString().slice(0, 10);
  const sheets = [MISSPELT, 'دورات مسائية', 'موقع للبيع'].map((what) => [{ what, by }]);
  await cast(
    t,
    running,
    item,
    tables.map((table, at) => ({ table, after: 0, sheets: sheets[at] })),
  );
  await desk.closes();
  const check = await desk.sees('the check code', () => document.querySelector('.check-code .code')?.textContent);
  await desk.presses('show-plan');
  await desk.sees('the plan is shown', () => !!document.querySelector('[data-act="show-plan"][aria-pressed="true"]'));
  return { group_work: item, projects: tables.map((table) => `[data-project="${table}-1"]`), check };
}

inEachEngine(
  'a programme',
  (place) => {
    test('goes from a survey to the comparison of two years, and every log verifies', async (t) => {
      const running = await server(t, null),
        context = await place.context(t);
      let desk = await openStartPage(context, running, 'ar');
      const shim = new Shim(running.folder, join(scratchFolder().path, 'control'));
      /** Restarts the server on a later day, and opens a new console. */
      async function comesBackAfter(days) {
        const { code, keys } = running;
        await desk.page.close();
        await running.kill();
        shim.setClock(days * DAY_MS);
        Object.assign(process.env, shim.env);
        await running.restart().finally(() => delete process.env.LD_PRELOAD);
        running.useWorkshop({ code, keys });
        desk = await Desk.open(context, running);
      }

      await runSurvey(t, place, desk, running);
      const survey_log = await running.log('jsonl');
      await desk.presses('survey-use');
      await desk.page.raw.fill('dialog [data-field="title"]', 'ورشة الأولويات (عيّنة)');
      await desk.click('[data-use="ideas"]');
      await desk.click('[data-act="survey-create"]');
      const workshop = await arrivesInConsole(desk, running, running.code);
      const { group_work, projects, check } = await runWorkshop(t, desk, running);

      await comesBackAfter(1);
      await desk.selects(group_work);
      await desk.click(`${projects[0]} [data-answer="what"]`);
      await desk.page.raw.fill('[data-field="project-answer"]', CORRECTED);
      await savesDialog(desk, 'project-save');

      await comesBackAfter(366);
      await desk.click('.agenda [data-act="track-plan"]');
      await closesProgress(desk);
      for (const [at, status] of ['done', 'in-progress', 'dropped'].entries()) {
        await desk.click(`${projects[at]} [data-act="project-progress"]`);
        const number = await desk.sees(
          'its row has the focus',
          () => document.activeElement.closest('[data-progress-project]')?.dataset.progressProject,
        );
        await entersPeriod(desk, { projects: { [number]: { status, news: at === 0 && NEWS } } });
        await closesProgress(desk);
      }
      await desk.sees('only the unfinished project is overdue', () => {
        const marks = [...document.querySelectorAll('[data-progress]')];
        return /^متأخر,قيد التنفيذ,اكتمل بحلول [^,]+,أُلغي$/u.test(marks.map(({ textContent }) => textContent).join());
      });
      await backToConsole(desk);
      await (await facilitator(t, running)).act('plan', { base: 0, set: { 'strategy:chapter/originals': 'on' } });
      const outputs = [await running.get(`/plan/${running.code}?lang=ar`), await wordFile(context, running, 'ar')];
      for (const text of [CORRECTED, NEWS, 'مكتمل', 'قيد التنفيذ', 'متأخر', 'أُلغي'])
        assert.deepEqual(
          outputs.map((output) => output.includes(text)),
          [true, true],
          text,
        );
      assert.ok(outputs[1].includes(MISSPELT), 'the annex keeps the room’s own words');
      const workshop_log = await running.log('jsonl');

      await desk.selects('ideas');
      await desk.presses('round');
      await desk.click('[data-act="repeat-copy"]');
      const copy = await arrivesInConsole(desk, running, workshop.code);
      await prioritise(t, desk, running, [IDEAS[5], IDEAS[0], IDEAS[4]]);

      await backToStart(desk, running);
      await desk.click('[data-act="compare"]');
      for (const { code } of [workshop, copy]) await desk.click(`[data-compare="${code}"]`);
      await context.raw.clock.setFixedTime(Date.now() + 366 * DAY_MS); // the check page has only the browser's clock
      const opened = context.raw.waitForEvent('page');
      await savesDialog(desk, 'compare-sure');
      const comparison = await opened;
      const all = (selector, name) =>
        comparison.$$eval(selector, (nodes, key) => nodes.map(({ dataset }) => dataset[key]), name);
      await until(
        'both logs are proven',
        async () => (await all('[data-source]', 'state')).join() === 'proven,proven',
        {
          tell: () => comparison.innerText('body'),
        },
      );
      const ranksOf = (idea) =>
        comparison
          .locator('[data-compare="themes"] tbody tr', { hasText: idea })
          .locator('[data-rank]')
          .evaluateAll((ranks) => ranks.map(({ dataset }) => dataset.rank));
      assert.deepEqual(
        [await ranksOf(IDEAS[0]), await ranksOf(IDEAS[5])],
        [
          ['1', '2'],
          ['4', '1'],
        ],
      );
      assert.deepEqual(await all('[data-compare="projects"] .status-count', 'kind'), [
        'done',
        'in-progress',
        'dropped',
        'overdue',
      ]);

      const copy_log = await running.log('jsonl');
      running.useWorkshop(workshop);
      assert.equal(await running.log('jsonl'), workshop_log, 'the repeat vote has left the first plan alone');
      // `verify` exits with 0 only for a log that is sound and proven, and anything else throws.
      for (const input of [survey_log, workshop_log, copy_log])
        commandOutput(['verify', '-', '--key', JSON.parse(input.trimEnd().split('\n').pop()).key], { input });
      commandOutput(['verify', '-', '--code', check], { input: workshop_log });
    });
  },
  ['chromium'],
);
