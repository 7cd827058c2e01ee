// The main job with no setting changed: a vote on priorities from the start page, live tallies, and a vote log that adds up.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';

import { ROOMS, castBallots, checkVoteLogCsv, checkVoteLogWorkbook, totalsOf } from './room/main_job.mjs';
import { Phone, Stage } from './room/people.mjs';
import { arrivesInConsole, openStartPage } from './room/start_page.mjs';
import { inEachEngine, server, voters } from './room/suite.mjs';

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

        const ballots = [{ o1: 3, o2: 2 }],
          showsEveryBallot = () => stage.showsCounts(totalsOf(options, ballots));
        await phone.seesPaper();
        await phone.votes({ points: ballots[0] });
        await stage.seesTextIn('[data-held-back]', '3');
        await stage.showsCounts(totalsOf(options, []));
        ballots.push(...(await castBallots(others)));
        await stage.showsTurnout(size, size);
        await stage.sees('the bars have grown', () => !!document.querySelector('.row:not([data-count="0"])'));
        await desk.seesTextIn('[data-act="close"]', 'Everyone has voted');
        await clicksInSight(desk, 'close');
        await stage.shows({ view: 'closed' });
        await showsEveryBallot();
        await clicksInSight(desk, 'to-records');

        const vote = { options, ballots, check: await stage.fact('check') };
        await checkVoteLogWorkbook(await downloads(desk, 'download-votes'), vote);

        assert.equal(await desk.page.raw.locator('[data-part="file-language"]').count(), 0, 'it has one language');
        await clicksInSight(desk, 'download-pdf');
        const printed = desk.page.raw.frameLocator('[data-part="printed-report"]');
        assert.equal(await printed.locator('.one-page h1').textContent(), question);

        checkVoteLogCsv(await downloads(desk, 'download-votes-csv'), vote);
        assert.deepEqual(
          [desk, stage, phone].flatMap(({ page }) => page.errors),
          [],
        );
      });
  },
  ['chromium'],
);
