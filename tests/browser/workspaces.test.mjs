// A programme office over two years: the administrator, a cluster's manager on a phone, the director, and a website.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';

import { unzipped } from '../plan/word_file.mjs';
import { lanName } from '../support/packages.mjs';
import { create } from '../support/http.mjs';
import { until } from '../support/until.mjs';
import {
  addLink,
  addWorkspace,
  api,
  clusterAgenda,
  heldWorkshop,
  holdClusterDay,
  using,
} from '../workspaces/programme.mjs';
import { violationsWherePossible } from './room/axe.mjs';
import { Desk, Stage } from './room/people.mjs';
import { savesDialog } from './room/presenting.mjs';
import { savesPeriod } from './room/plan_steps.mjs';
import { closesProgress, downloadedWorkbook } from './room/projects.mjs';
import { settle } from './room/settle.mjs';
import { onlyInChromium } from './room/skipped_checks.mjs';
import { arrivesInConsole, openStartPage, pressesOnRow } from './room/start_page.mjs';
import { inEachEngine, server } from './room/suite.mjs';

const NEWS = '=وصل الجهاز <b>';

const textsOf = ({ page }, selector) =>
  page.eval((where) => [...document.querySelectorAll(where)].map((one) => one.textContent), selector);
const seesElement = (person, selector) => person.sees(selector, (where) => !!document.querySelector(where), selector);

async function assertAccessible({ page }) {
  await settle(page);
  assert.deepEqual(await violationsWherePossible(page), []);
}

async function assertFitsLargeText({ page }) {
  const overflow = await page.eval(() => {
    const root = document.documentElement;
    root.style.setProperty('font-size', '200%', 'important');
    const pixels = root.scrollWidth - innerWidth;
    root.style.removeProperty('font-size');
    return pixels;
  });
  assert.ok(overflow <= 0, `the page is ${overflow} px too wide`);
}

async function assertDownloadsProjects(director) {
  const workbook = await downloadedWorkbook(director);
  for (const text of ['=وصل الجهاز &lt;b&gt;', '<v>12500</v>', 'Stone day']) assert.ok(workbook.includes(text), text);
  assert.doesNotMatch(workbook, /<f>/);
  const [report] = await Promise.all([
    director.page.raw.waitForEvent('download'),
    director.click('[data-act="download-joint-report"]'),
  ]);
  assert.match(String(unzipped(await readFile(await report.path())).get('word/document.xml')), /Stone day/);
}

inEachEngine('a programme office', (place) => {
  test('gives out links, follows the projects, holds the day again and revokes a manager', async (t) => {
    const running = await server(t, null),
      { ready } = running,
      onLan = (url) => url.replace('127.0.0.1', lanName);
    async function visit({ url }, lang, size = [1366, 768]) {
      const desk = new Desk(await (await place.context(t)).page());
      await desk.page.viewport(...size);
      await desk.page.open(onLan(url));
      await seesElement(desk, '[data-role]');
      await desk.setsLanguage(lang);
      return desk;
    }

    const office = await openStartPage(await place.context(t), running);
    assert.doesNotMatch(await office.page.eval(() => document.body.innerText), /workspace/i);
    await office.click('[data-act="access-links"]');
    await office.click('[data-act="new-workspace"]');
    await office.page.type('[data-field="workspace-name"]', 'الجلود <b>\n');
    const { id } = await until('the workspace exists', async () => (await api(ready, 'workshops')).workspaces[1]);
    await office.click(`[data-scope="${id}"] [data-act="new-link"]`);
    await office.page.type('[data-field="link-label"]', 'Leather manager\n');
    await savesDialog(office, 'done');
    await assertAccessible(office);
    const [link] = (await api(ready, 'access')).links,
      first = await heldWorkshop(using(ready, link), 'Leather day');
    await heldWorkshop(using(ready, (await addWorkspace(ready, 'Stone')).manager), 'Stone day', { money: 'USD' });

    const manager = await visit(link, 'ar', [360, 640]);
    assert.deepEqual(await textsOf(manager, '[data-code] h3'), ['Leather day']);
    await assertFitsLargeText(manager);
    await pressesOnRow(manager, first.code, 'open-projects');
    const update = '[data-project="1-1"] [data-act="project-progress"]';
    await manager.click(update);
    await manager.page.type('[data-progress-project="1.1"] [data-field="project-news"]', NEWS);
    await manager.page.reload(); // the news must survive
    await manager.click(update);
    await manager.page.type('[data-progress-project="1.1"] [data-field="project-spent"]', '12.5');
    await manager.click('[data-act="progress-save"]');
    await manager.sees(
      'the amount is refused',
      () => !!document.querySelector('[data-field="project-spent"][aria-invalid="true"]'),
    );
    await manager.page.eval(() => {
      const field = document.querySelector('[data-field="project-spent"]');
      field.value = '١٢٬٥٠٠';
      field.dispatchEvent(new Event('input', { bubbles: true }));
    });
    await assertFitsLargeText(manager);
    await savesPeriod(manager);
    await closesProgress(manager);

    const director = await visit(await addLink(ready, 'viewer', 'all'), 'en');
    await pressesOnRow(director, first.code, 'open-results');
    const showsPlan = () => document.querySelector('iframe')?.contentDocument.body?.innerText.includes('Buy a tester');
    await director.sees('the plan', showsPlan);
    await director.click('[data-act="next-page"]');
    await director.sees('its second page', () =>
      document.querySelector('iframe').contentDocument.body.innerText.includes('Page 2'),
    );
    await director.page.press('Escape');
    await director.click('[data-act="view-projects"]');
    await seesElement(director, '[data-project]');
    assert.deepEqual(await textsOf(director, '[data-total] b'), ['4', '0', '2', '12,500 EUR', '0 USD']);
    assert.deepEqual((await textsOf(director, '[data-part="title"]')).slice(0, 2), ['Buy a tester', 'Buy a tester']);
    assert.deepEqual(await textsOf(director, '[data-act="project-progress"]'), []);
    assert.deepEqual(await textsOf(director, '[data-progress="in-progress"]'), ['In progress'], 'as money was spent');
    await assertAccessible(director);
    if (onlyInChromium(place, 'downloads')) await assertDownloadsProjects(director);

    await manager.page.viewport(1366, 768);
    await manager.click('[data-act="view-workshops"]');
    await pressesOnRow(manager, first.code, 'duplicate');
    await manager.click('[data-act="duplicate-sure"]');
    const second = { listen: ready.listen, ...(await arrivesInConsole(manager, running)) };
    assert.equal(second.workspace, id);
    await holdClusterDay(second, { points: { brand: 3, lab: 2, skills: 1 } });
    await manager.click('[data-act="all-workshops"]');
    await pressesOnRow(manager, second.code, 'watch-links');
    await manager.page.type('[data-field="watch-label"]', 'Website');
    await manager.picks('[data-field="watch-item"]', 'priorities');
    await manager.click('[data-act="add-watch-link"]');
    await seesElement(manager, '[data-watch]');

    const website = new Stage(await (await place.context(t)).page());
    await website.page.open(onLan((await api(ready, `workshops/${second.code}/watch-links`)).links[0].url));
    await website.showsCounts({ brand: 3, lab: 2, skills: 1 });
    const moves = () =>
      [...document.querySelectorAll('[data-move]')].map(
        (mark) => `${mark.closest('[data-option]').dataset.option} ${mark.dataset.move}`,
      );
    assert.deepEqual((await website.page.eval(moves)).sort(), ['brand 2', 'lab -1', 'skills -1']);

    await office.click(`[data-link="${link.id}"] [data-act="revoke-link"]`);
    await savesDialog(office, 'revoke-link-sure');
    await website.sees('the results are gone', () => !document.querySelector('[data-option]'));
    await manager.page.reload();
    await manager.sees('the link is refused', () => document.body.innerText.includes('هذا الرابط ناقص أو أُلغي'));
    assert.deepEqual(await textsOf(manager, '[data-code]'), []);
  });

  test('lists a sample beside a real plan, but neither counts nor exports it', async (t) => {
    const running = await server(t, null);
    await heldWorkshop(running.ready, 'Invented day');
    await holdClusterDay(await create(running.ready, clusterAgenda('Real day', { sample: false })));
    const office = await openStartPage(await place.context(t), running);
    await office.click('[data-act="view-projects"]');
    await seesElement(office, '[data-part="without-sample"]');
    assert.equal((await textsOf(office, '[data-project]')).length, 4);
    assert.deepEqual(await textsOf(office, '[data-total="all"] b'), ['2']);
    if (!onlyInChromium(place, 'downloads')) return;
    const workbook = await downloadedWorkbook(office);
    assert.deepEqual([workbook.includes('Real day'), workbook.includes('Invented day')], [true, false]);
  });
});
