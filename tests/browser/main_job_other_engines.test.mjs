// The whole main job in Firefox and WebKit. Their drivers cannot follow a popup or a download, so the projector is opened
// by its address and the vote log is fetched over HTTP.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { request } from '../support/http.mjs';
import { ROOMS, castBallots, checkVoteLogCsv, checkVoteLogWorkbook, totalsOf } from './room/main_job.mjs';
import { Phone, Stage } from './room/people.mjs';
import { fontsWhenPrinting } from './room/printing.mjs';
import { arrivesInConsole, openStartPage } from './room/start_page.mjs';
import { inEachEngine, server, voters } from './room/suite.mjs';

const { size, lang, question, options } = ROOMS[0];
const SEATS = '[data-field="seats"]',
  HEAD_COUNT = '[data-field="meeting-present"]';

/** Types into the dialog's field, which has the focus, and saves. */
async function entersHeadCount(desk, people) {
  await desk.click('[data-act="head-count"]');
  await desk.sees('the field has the focus', (field) => document.activeElement.matches(field), HEAD_COUNT);
  await desk.page.typeAtCursor(String(people));
  assert.equal(await desk.valueIn(HEAD_COUNT), String(people));
  await desk.page.press('Enter');
  await desk.sees('the dialog closes', () => !document.querySelector('dialog[open]'));
  await desk.seesTextIn('[data-act="head-count"]', 'Change');
}

async function fetchVoteLog(running, ending) {
  const path = `/api/workshops/${running.code}/votes.${ending}`,
    response = await request(running, path, { key: running.keys.organiser });
  assert.equal(response.status, 200);
  return Buffer.from(await response.arrayBuffer());
}

inEachEngine(
  'the main job',
  (place) => {
    test(`${size} people vote on eight priorities, and the result is printed and added up`, async (t) => {
      const running = await server(t, null, ['--sample']),
        context = await place.context(t),
        desk = await openStartPage(context, running, 'en');
      await desk.page.viewport(1366, 657);
      await desk.page.type('[data-field="question"]', [question, ...options].join('\n'));
      await desk.click(SEATS);
      await desk.page.typeAtCursor('2');
      assert.equal(await desk.valueIn(SEATS), '2', 'typing replaces the number to adopt');
      await desk.click('[data-act="new-workshop"]');
      assert.equal((await arrivesInConsole(desk, running)).title, question);

      const stage = await Stage.open(context, running);
      await stage.seesLanguage(lang);
      const phone = await Phone.open(await place.context(t), running),
        others = await voters(t, running, Array(size - 1).fill(null));
      await desk.presses('open');
      await phone.seesPaper();
      const ballots = [{ o1: 3, o2: 2 }];
      await phone.votes({ points: ballots[0] });
      await stage.showsTurnout(1, size);
      ballots.push(...(await castBallots(others)));
      await stage.showsTurnout(size, size);
      await stage.sees('the bars have grown', () => !!document.querySelector('.row:not([data-count="0"])'));

      await entersHeadCount(desk, size + 2);
      await entersHeadCount(desk, size);
      await desk.seesTextIn('[data-act="close"]', 'Everyone has voted');
      await desk.presses('close');
      await stage.shows({ view: 'closed' });
      await stage.showsCounts(totalsOf(options, ballots));
      await desk.click('[data-act="to-records"]');

      const fonts = await fontsWhenPrinting(desk, '[data-act="download-pdf"]');
      assert.deepEqual([...new Set(fonts.map(({ status }) => status))], ['loaded']);
      const vote = { options, ballots, check: await stage.fact('check') };
      await checkVoteLogWorkbook(await fetchVoteLog(running, 'xlsx'), vote);
      checkVoteLogCsv(await fetchVoteLog(running, 'csv'), vote);
      assert.deepEqual(
        [desk, stage, phone].flatMap(({ page }) => page.errors ?? []),
        [],
      );
    });
  },
  ['firefox', 'webkit'],
);
