// The start page of the desktop app: the connection check, Back up, Restore and Quit.

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';

import { computer, PHONE, visitFrom } from '../cli/desktop_app.mjs';
import { agendaOf, poll } from '../support/agenda.mjs';
import { create } from '../support/http.mjs';
import { need } from '../support/packages.mjs';
import { until } from '../support/until.mjs';
import { violations } from './room/axe.mjs';
import { Desk } from './room/people.mjs';
import { inEachEngine } from './room/suite.mjs';

const { unzipSync, zipSync } = need('fflate');

const seesText = (desk, selector, text = '') =>
  desk.sees(
    `${selector} says "${text}"`,
    (where, part) => document.querySelector(where)?.textContent.includes(part),
    selector,
    text,
  );
const textsOf = (desk, selector) =>
  desk.page.eval((where) => [...document.querySelectorAll(where)].map((one) => one.textContent), selector);

inEachEngine(
  'the desktop app',
  (place) => {
    async function start(t) {
      const mine = computer(t),
        app = await mine.open(),
        desk = new Desk(await (await place.context(t)).page());
      await desk.page.viewport(1280, 720);
      await desk.page.open(`${app.origin}/desk#key=${app.key}`);
      await seesText(desk, '[data-path="data-folder"]', join(mine.folder, 'data'));
      await desk.setsLanguage('en');
      return { mine, app, desk };
    }

    test('checks the connection, advises when no phone arrives, and notices that the server is gone', async (t) => {
      const { app, desk } = await start(t);
      const bottom = await desk.page.eval(
        () => document.querySelector('[data-act="new-workshop"]').getBoundingClientRect().bottom,
      );
      assert.ok(bottom < 720, 'the button that creates a vote is on the first screen');

      const [address] = (await (await app.call('/api/connection')).json()).addresses;
      if (address) {
        await desk.click('[data-act="test-connection"]');
        await seesText(desk, 'dialog', address.url);
        await seesText(desk, 'dialog [data-connection="untested"]');
        await visitFrom(PHONE, address.url);
        await seesText(desk, 'dialog [data-connection="reached"]');
        await desk.page.press('Escape');
      }

      // From here on the server's answer is that of a Windows laptop.
      let addresses = [];
      await desk.page.raw.route('**/api/connection', (route) =>
        route.fulfill({ json: { system: 'windows', addresses } }),
      );
      await seesText(desk, '[data-connection="offline"]', 'not on a network');
      const qr = { size: 21, path: 'M0 0h7v1h-7z' };
      addresses = ['wifi', 'cable'].map((by, i) => ({
        url: `http://192.0.2.${i + 1}/test`,
        qr,
        by,
        adapter: by,
        reached: false,
      }));
      await seesText(desk, '[data-connection="untested"]');
      await desk.page.viewport(360, 740);
      await desk.click('[data-act="test-connection"]');
      await desk.tabTo('[data-act="connection-help"]');
      await desk.page.press('Enter');
      for (const cause of ['wifi', 'some_phones', 'firewall', 'public', 'isolation', 'vpn']) {
        await seesText(desk, `[data-cause="${cause}"]`, cause === 'firewall' ? 'Start menu' : '');
        await desk.page.press('Tab');
        await desk.page.press('Enter');
      }
      await seesText(desk, '[data-cause="other"]', 'hotspot');
      assert.deepEqual(await violations(desk.page), []);
      assert.ok(await desk.page.eval(() => document.documentElement.scrollWidth <= 360));
      await desk.picks('[data-act="test-address"]', addresses[1].url);
      addresses[1].reached = true;
      await seesText(desk, 'dialog [data-connection="reached"]');
      await seesText(desk, 'dialog .start-warning', 'Phones connect via');

      app.child.kill('SIGKILL');
      await seesText(desk, '[data-part="server-gone"]', 'not responding');
      assert.deepEqual([await textsOf(desk, 'dialog'), desk.page.errors], [[], []]);
    });

    test('opens the start page from the file that the browser is given', async (t) => {
      const { app, desk } = await start(t);
      await desk.page.raw.goto(pathToFileURL(app.page).href, { waitUntil: 'commit' });
      await desk.page.raw.waitForURL(`${app.origin}/desk*`);
      await seesText(desk, '[data-act="backup"]');
    });

    test('backs up, restores and quits', async (t) => {
      const { mine, app, desk } = await start(t);
      await create(app.ready, agendaOf([poll('one')], { title: 'Backed up' }));
      await seesText(desk, '[data-part="may-sleep"]'); // the harness has no sleep inhibitor
      assert.deepEqual(await violations(desk.page), []);
      await desk.click('[data-act="backup"]');
      const [download] = await Promise.all([
        desk.page.raw.waitForEvent('download'),
        desk.click('[data-act="backup-sure"]'),
      ]);
      assert.match(download.suggestedFilename(), /^sawt-backup-[\d-]+\.zip$/);
      const files = unzipSync(await readFile(await download.path()));
      await create(app.ready, agendaOf([poll('one')], { title: 'Later' }));

      async function chooses(content) {
        const file = join(mine.folder, 'chosen.zip');
        await writeFile(file, content);
        await desk.page.upload('[data-field="backup"]', file);
      }
      await desk.click('[data-act="restore"]');
      await chooses('');
      await seesText(desk, 'dialog [role="alert"]', 'not a ZIP file');
      await chooses(zipSync({ 'report.html': new Uint8Array(1) }));
      await seesText(desk, 'dialog [role="alert"]', 'sawt.db');
      await chooses(zipSync({ ...files, 'sawt-backup/log-key': Buffer.from('no key') }));
      await desk.click('[data-act="restore-sure"]');
      await seesText(desk, '[data-dialog="restore-failed"]', 'log-key is damaged');
      assert.equal((await textsOf(desk, '[data-act="enter"]')).length, 2);
      await desk.click('[data-act="ok"]');

      await desk.click('[data-act="restore"]');
      await chooses(zipSync(files));
      await desk.click('[data-dialog="restore-confirm"] [data-act="cancel"]');
      await until('the cancelled backup is removed', () => !existsSync(join(mine.folder, 'restore-checked')));

      await desk.click('[data-act="restore"]');
      const padding = new Uint8Array(1_500_000); // more than one request can carry
      await chooses(zipSync({ padding, ...files }, { level: 0 }));
      await seesText(desk, '[data-dialog="restore-confirm"]', 'Workshops: 1.');
      await desk.click('[data-act="restore-sure"]');
      await seesText(desk, '[data-path="replaced-data"]', 'before-restore');
      assert.deepEqual(await textsOf(desk, '[data-act="enter"]'), ['Backed up']);
      await desk.click('[data-act="ok"]');

      await desk.click('[data-act="enter"]');
      const projector = await desk.sees(
        'the console links to the projector',
        () => document.body.dataset.view === 'cockpit' && document.querySelector('[data-act="open-stage"]').href,
      );
      assert.equal(new URL(projector).origin, app.origin);
      await (await desk.page.raw.context().newPage()).goto(projector);
      await desk.click('[data-act="all-workshops"]');
      await desk.click('[data-act="quit"]');
      await seesText(desk, '[data-dialog="quit"]', 'will be disconnected');
      await desk.click('[data-act="quit-sure"]');
      await seesText(desk, '[data-view="stopped"] h1', 'Sawt has stopped');
      assert.deepEqual([await app.ended, await violations(desk.page), desk.page.errors], [0, [], []]);
    });
  },
  ['chromium'],
);
