// The main job with no setting changed: a vote on priorities from the start page, live tallies, and a vote log that adds up.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';

import { Phone, Stage } from './room/people.mjs';
import { readCsv } from './room/recount.mjs';
import { arrivesInConsole, openStartPage } from './room/start_page.mjs';
import { inEachEngine, server, voters } from './room/suite.mjs';
import { named, readSheets } from './room/taken_home.mjs';

const ROOMS = [
  {
    size: 8,
    lang: 'ar',
    question: 'بماذا يبدأ قطاعنا؟',
    options: [
      'مختبر فحص',
      'مركز تصميم',
      'تدريب مهني',
      'معالجة المياه',
      'علامة جماعية',
      'التصدير',
      'شراء جماعي',
      'شهادة ISO',
    ],
  },
  {
    size: 40,
    lang: 'en',
    question: 'What should our sector do first?',
    options: ['Laboratory', 'Design centre', 'Training', 'Water treatment', 'Brand', 'Export', 'Purchasing', 'Finance'],
  },
];

const sum = (cells) => cells.reduce((total, cell) => total + Number(cell ?? 0), 0);

/** Clicks a control that needs no scrolling and is in no menu. */
async function clicksInSight({ page }, act) {
  const control = page.raw.locator(`[data-act="${act}"]:visible`),
    { y, height } = await control.boundingBox();
  assert.ok(y >= 0 && y + height <= page.raw.viewportSize().height, `${act} is on the first screen`);
  await control.click();
}

async function downloads(desk, act) {
  const [download] = await Promise.all([desk.page.raw.waitForEvent('download'), clicksInSight(desk, act)]);
  assert.match(download.suggestedFilename(), / - Vote log - /);
  return readFile(await download.path());
}

inEachEngine(
  'the main job',
  (place) => {
    for (const { size, lang, question, options } of ROOMS)
      test(`${size} people vote on eight priorities, and the vote log is six clicks away (${lang})`, async (t) => {
        const running = await server(t, null, ['--sample']),
          context = await place.context(t),
          desk = await openStartPage(context, running, 'en');
        await desk.page.viewport(1366, 657); // a browser's window on a 1366×768 laptop
        await desk.page.type('[data-field="question"]', [question, ...options].join('\n'));
        await clicksInSight(desk, 'new-workshop');
        assert.equal((await arrivesInConsole(desk, running)).title, question);

        const [popup] = await Promise.all([context.raw.waitForEvent('page'), clicksInSight(desk, 'open-wall')]),
          stage = new Stage(new desk.page.constructor(popup));
        await popup.waitForSelector('#wall');
        await stage.seesLanguage(lang);
        const phone = await Phone.open(await place.context(t, { touch: true }), running),
          others = await voters(t, running, Array(size - 1).fill(null));
        await clicksInSight(desk, 'open');

        const ids = options.map((_, at) => `o${at + 1}`),
          ballots = [{ o1: 3, o2: 2 }],
          totals = () => ids.map((id) => sum(ballots.map((points) => points[id]))),
          showsEveryBallot = () => stage.showsCounts(Object.fromEntries(totals().map((total, at) => [ids[at], total])));
        await phone.seesPaper();
        await phone.votes({ points: ballots[0] });
        await showsEveryBallot();
        others[0].cast('priorities', { points: { o8: 3 } }); // this voter changes their mind
        await others[0].settled();
        for (const [at, voter] of others.entries()) {
          ballots.push({ [ids[at % 3]]: 3, [ids[3 + (at % 5)]]: 1 + (at % 2) });
          voter.cast('priorities', { points: ballots.at(-1) });
        }
        await showsEveryBallot();
        await desk.seesTextIn('[data-act="close"]', 'Everyone has voted');
        await clicksInSight(desk, 'close');
        await stage.shows({ view: 'closed' });
        await showsEveryBallot();
        await clicksInSight(desk, 'to-records');

        const sheets = await readSheets(await downloads(desk, 'download-votes')),
          { data } = sheets[0],
          header = data.find((row) => row.includes(options[0])),
          rows = data.filter(([first]) => typeof first === 'number'),
          columnSums = (some) => options.map((name) => sum(some.map((row) => row[header.indexOf(name)])));
        assert.deepEqual([sheets.length, rows.length], [1, size]);
        assert.deepEqual(columnSums(rows), totals());
        assert.deepEqual(columnSums([data[data.indexOf(rows.at(-1)) + 1]]), totals(), 'the row of totals');
        assert.ok(
          data
            .flat()
            .join()
            .includes(/\w{4}-\w{4}/.exec(await stage.fact('check'))[0]),
          'the projected check code',
        );

        assert.equal(await desk.page.raw.locator('[data-part="file-language"]').count(), 0, 'it has one language');
        await clicksInSight(desk, 'download-pdf');
        const printed = desk.page.raw.frameLocator('[data-part="printed-report"]');
        assert.equal(await printed.locator('.one-page h1').textContent(), question);

        const lines = named(readCsv(String(await downloads(desk, 'download-votes-csv'))));
        assert.equal(lines.length, size * options.length);
        assert.deepEqual(
          options.map((name) => sum(lines.filter(({ option }) => option === name).map(({ counted }) => counted))),
          totals(),
        );
        assert.deepEqual(
          [desk, stage, phone].flatMap(({ page }) => page.errors),
          [],
        );
      });
  },
  ['chromium'],
);
