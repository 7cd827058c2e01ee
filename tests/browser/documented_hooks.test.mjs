// The main job, driven only through the `data-` hooks that web/desk/desk.js, web/phone/phone.js, web/stage/stage.js and
// web/records/records.js list, and checked in the columns of the vote log. The hooks are internal: when one changes, change it here too.
//
// It uses no CSS class, no message text and none of the helpers in room/.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';

import { need } from '../support/packages.mjs';
import { Server } from '../support/server.mjs';
import { timeLimit } from '../support/time_limit.mjs';
import { engines, launch } from './engines/index.mjs';

const QUESTION = 'What should our sector do first?';
const OPTIONS = ['Laboratory', 'Design centre', 'Training', 'Water treatment', 'Brand', 'Export'];
/** The points for each option. A fourth phone joins and does not vote. */
const BALLOTS = [
  [3, 2, 0, 0, 0, 0],
  [2, 0, 3, 0, 0, 0],
  [3, 1, 1, 0, 0, 0],
];
const TOTALS = [8, 3, 4, 0, 0, 0];

/** @typedef {import('playwright-core').Page} Page */

/** @param {Page} page @param {string} act */
const press = (page, act) => page.locator(`[data-act="${act}"]:visible`).click();

/** @param {Page} page @param {string} selector */
const waitFor = (page, selector) => page.locator(selector).first().waitFor({ state: 'attached' });

/** @param {Page} page @param {string} text of an option, as it was typed */
const optionRow = (page, text) => page.locator('[data-option]', { hasText: text });

/** @param {Page} phone @param {number[]} ballot */
async function vote(phone, ballot) {
  await waitFor(phone, '[data-view="vote"][data-paper="there"]');
  for (const [index, points] of ballot.entries())
    for (let placed = 0; placed < points; placed++)
      await optionRow(phone, OPTIONS[index]).locator('[data-action="plus"]').click();
  await phone.locator('[data-action="send"]').click();
  await waitFor(phone, '[data-state="counted"]');
}

/** @param {import('playwright-core').Browser} browser @param {string} start_page_url */
async function holdVote(browser, start_page_url) {
  /** Each visitor has separate storage. @param {string} url @param {number} width */
  async function visit(url, width) {
    const page = await browser.newPage({ locale: 'en', reducedMotion: 'reduce', viewport: { width, height: 800 } });
    page.context().setDefaultTimeout(timeLimit(30_000));
    await page.goto(url);
    return page;
  }

  const desk = await visit(start_page_url, 1366);
  await desk.locator('[data-field="question"]').fill(QUESTION);
  await desk.locator('[data-field="options"]').fill(OPTIONS.join('\n'));
  await press(desk, 'new-workshop');
  await waitFor(desk, 'body[data-view="cockpit"][data-mode="present"]');

  const [projector] = await Promise.all([desk.context().waitForEvent('page'), press(desk, 'open-wall')]);
  await waitFor(projector, '#wall[data-view]');

  const { origin, pathname } = new URL(desk.url()),
    phones = [];
  while (phones.length <= BALLOTS.length) {
    phones.push(await visit(`${origin}/${pathname.split('/')[2]}`, 400));
    await waitFor(phones.at(-1), 'body[data-link="socket"]');
  }

  await press(desk, 'open');
  for (const [index, ballot] of BALLOTS.entries()) await vote(phones[index], ballot);
  await waitFor(projector, '#wall[data-status="open"] [data-voted="3"][data-voters="4"]');

  await press(desk, 'close');
  await waitFor(desk, '[data-act="cancel-close"]');
  assert.equal(await projector.locator('#wall').getAttribute('data-status'), 'open', 'after the first press');
  await press(desk, 'close');
  await waitFor(projector, '#wall[data-view="closed"][data-status="closed"]');
  for (const [index, text] of OPTIONS.entries())
    await optionRow(projector, text)
      .and(projector.locator(`[data-count="${TOTALS[index]}"]`))
      .waitFor();

  await press(desk, 'mode-results');
  await waitFor(desk, 'body[data-mode="results"]');
  const [download] = await Promise.all([desk.waitForEvent('download'), press(desk, 'download-votes-csv')]);
  const csv = await readFile(await download.path(), 'utf8');
  return need('papaparse').parse(csv, { header: true, skipEmptyLines: true }).data;
}

if (engines.includes('chromium'))
  test('a script that knows only the documented hooks holds a vote, and the vote log adds up', async (t) => {
    const browser = await launch('chromium');
    t.after(() => browser.close());
    const server = await Server.start(null);
    t.after(() => server.stop());

    const rows = (await holdVote(browser.raw, server.startPageUrl())).filter(({ type }) => type === 'ballot');
    assert.deepEqual([...new Set(rows.map(({ question }) => question))], [QUESTION]);
    assert.equal(new Set(rows.map(({ ballot }) => ballot)).size, BALLOTS.length);
    assert.deepEqual(
      OPTIONS.map((text) => rows.reduce((sum, row) => sum + (row.option === text ? Number(row.counted) : 0), 0)),
      TOTALS,
    );
  });
