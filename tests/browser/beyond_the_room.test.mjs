// Workshop files and online access on the start page, and what the projector, the console and a remote phone then show.

import assert from 'node:assert/strict';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { computer } from '../cli/desktop_app.mjs';
import { upload } from '../images/client.mjs';
import { imageOf, jpeg } from '../images/jpeg.mjs';
import { standIn } from '../online/laptop.mjs';
import { startService } from '../online/mock_service.mjs';
import { agendaOf, vote } from '../releases/client.mjs';
import { Connection } from '../support/client.mjs';
import { admin } from '../support/http.mjs';
import { top } from '../support/packages.mjs';
import { until } from '../support/until.mjs';
import { listed, prepare } from '../transfer/workshops.mjs';
import { violations } from './room/axe.mjs';
import { Desk, Stage } from './room/people.mjs';
import { settle } from './room/settle.mjs';
import { facilitator, inEachEngine, server } from './room/suite.mjs';
import { readPage } from './whole_workshop/page_probes.mjs';

const folder = join(top, 'build/screenshots/beyond-the-room');

const seesText = (person, selector, text = '') =>
  person.sees(
    `${selector} says "${text}"`,
    (where, part) => document.querySelector(where)?.textContent.includes(part),
    selector,
    text,
  );

async function checkPage({ page }, name, is_fixed = false) {
  await settle(page);
  mkdirSync(folder, { recursive: true });
  await page.raw.screenshot({ path: join(folder, `${name}.png`) });
  const { faults } = await page.eval(readPage, { address: '', is_fixed, changing: '[data-changing]' });
  assert.deepEqual([faults, await violations(page)], [[], []], name);
}

inEachEngine(
  'beyond the room',
  (place) => {
    async function startPage(t, lang, [width, height]) {
      const app = await computer(t).open(),
        desk = new Desk(await (await place.context(t, { still: true })).page()),
        ready = { listen: new URL(app.origin).host, admin_key: app.key };
      await desk.page.viewport(width, height);
      async function show() {
        await desk.page.open(`${app.origin}/desk#key=${app.key}`);
        await desk.sees('the page has loaded', () => document.querySelector('[data-act="open-file"]'));
        await desk.setsLanguage(lang);
      }
      return { desk, ready, show, fill: (name, text) => desk.page.raw.fill(`dialog [data-field="${name}"]`, text) };
    }

    test('a workshop is saved with a passphrase, dropped on another start page, and offered as a copy once it has diverged', async (t) => {
      const [office, hall] = [await startPage(t, 'en', [1366, 768]), await startPage(t, 'ar', [390, 844])],
        { workshop, desk: editor } = await prepare(office.ready);
      await office.show();
      await checkPage(office.desk, 'start-en');
      await seesText(office.desk, '[data-act="backup"]', 'Back up');
      await office.desk.click('[data-act="save-file"]');
      await office.desk.click('[data-act="save-file-sure"]');
      await seesText(office.desk, 'dialog', 'Enter a passphrase');
      await office.fill('passphrase', 'سر');
      await office.desk.click('[data-act="archive-source"]');
      await office.desk.click('[data-act="save-file-sure"]');
      await seesText(office.desk, 'dialog', 'The two passphrases differ');
      await seesText(office.desk, '[data-part="file-reveals"]', 'All files (ZIP)');
      await office.desk.click('[data-act="show-passphrase"]');
      await office.desk.sees('it is shown', () => document.querySelector('[data-field="passphrase"]').type === 'text');
      await checkPage(office.desk, 'save-en');
      await office.fill('again', 'سر');
      const [download] = await Promise.all([
        office.desk.page.raw.waitForEvent('download'),
        office.desk.click('[data-act="save-file-sure"]'),
      ]);
      assert.equal(download.suggestedFilename(), `Sample - ${workshop.code}.sawt`);
      assert.equal((await listed(office.ready))[0].archived, true);
      const bytes = readFileSync(await download.path());

      await hall.show();
      await hall.desk.page.eval(
        (content) => {
          const dataTransfer = new DataTransfer();
          dataTransfer.items.add(new File([new Uint8Array(content)], 'ورشة.sawt'));
          document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
        },
        [...bytes],
      );
      await hall.fill('passphrase', 'خطأ');
      await hall.desk.click('[data-act="unlock-file"]');
      await seesText(hall.desk, 'dialog', 'عبارة المرور غير صحيحة');
      await checkPage(hall.desk, 'passphrase-ar');
      await hall.fill('passphrase', 'سر');
      await hall.desk.click('[data-act="unlock-file"]');
      await seesText(hall.desk, '[data-outcome="added"]');
      await hall.desk.click('[data-act="enter-imported"]');
      await hall.desk.sees('the console opens', () => document.body.dataset.view === 'cockpit');
      assert.deepEqual(
        (await listed(hall.ready)).map(({ code, archived }) => [code, archived]),
        [[workshop.code, false]],
      );

      await editor.act('unarchive');
      const answer = await admin(hall.ready, `workshops/${workshop.code}/file`, {}),
        file = { name: 'day.sawt', mimeType: 'application/zip', buffer: Buffer.from(await answer.arrayBuffer()) };
      await office.desk.page.raw.setInputFiles('[data-field="workshop-file"]', file);
      await seesText(office.desk, 'dialog', 'printed again');
      await checkPage(office.desk, 'diverged-en');
      await office.desk.click('[data-act="import-copy"]');
      await seesText(office.desk, '[data-outcome="created"]');
      assert.equal((await listed(office.ready)).length, 2);
    });

    test('the desktop app starts a tunnel program, shows its address and tests it', async (t) => {
      const { desk, ready, show, fill } = await startPage(t, 'ar', [1366, 768]),
        service = await startService(t, { host: 'localhost' }),
        program = standIn(service.url);
      await prepare(ready);
      await show();
      await desk.click('[data-act="online"]');
      await fill('ssh', 'tunnel@vote.example.org'); // this computer has no ssh
      await checkPage(desk, 'online-off-ar');
      await desk.click('[data-act="online-on"]');
      await seesText(desk, '[data-part="tunnel-message"]', 'cannot run ssh');
      await desk.click('[data-act="online-off"]');
      await desk.page.raw.selectOption('[data-field="program"]', 'command');
      await fill('command', program.command);
      await desk.click('[data-act="online-on"]');
      const {
        address,
        port,
        test: probe,
      } = await until('it has an address', async () => {
        const status = await (await admin(ready, 'online')).json();
        return status.address && status;
      });
      service.to = port;
      await seesText(desk, 'dialog [data-online="connected"]');
      await seesText(desk, 'dialog [data-connection="untested"]');
      await seesText(desk, 'dialog', address);
      await fetch(probe.url.replace(address, `http://127.0.0.1:${port}`));
      await seesText(desk, 'dialog [data-connection="reached"]');
      await checkPage(desk, 'online-on-ar');

      const moved = Object.assign(await startService(t, { host: 'localhost' }), { to: port });
      service.to = 0;
      program.startsWith(moved.url);
      process.kill(program.runs()[0].pid);
      await seesText(desk, '[data-cause="address-changed"]');
      await checkPage(desk, 'online-moved-ar');
      await desk.click('[data-act="accept-address"]');
      await seesText(desk, 'dialog [data-online="connected"]');
    });

    test('the projector offers both ways in, a remote phone follows the slides, and the console counts who is cut off', async (t) => {
      const image = jpeg(1),
        slide = { id: 'page', kind: 'slide', title: 'Page', deck: 'deck', image: imageOf(image) },
        title = {
          ar: 'يوم استراتيجية عنقود الجلود والأحذية (مثال)',
          en: 'Leather and shoe cluster strategy day (sample)',
        },
        more = { title, languages: ['ar', 'en'], groups: [{ id: 'makers', name: 'Makers' }] },
        wifi = ['--wifi-name', 'Chamber-Hall-5G', '--wifi-password', 'sample-2031-pass'],
        running = await server(t, agendaOf([slide, vote('poll')], more), wifi),
        context = await place.context(t, { still: true }),
        stage = await Stage.open(context, running),
        remote = await facilitator(t, running);
      await upload({ ...running, listen: running.ready.listen }, image);
      const service = await startService(t, { host: 'localhost' }),
        { port } = await (await admin(running.ready, 'online', { workshops: [running.code], url: service.url })).json();
      service.to = port;
      await seesText(stage, '.join-online');
      for (const [lang, width, height] of [
        ['ar', 1920, 1080],
        ['en', 1024, 768],
      ]) {
        await stage.page.viewport(width, height);
        await stage.setsLanguage(lang);
        await checkPage(stage, `join-${lang}`, true);
      }

      const { join: ways } = await remote.connection.waitFor('the link', (message) => message.join?.online),
        { pathname, search } = new URL(ways.online.url),
        phone = new Desk(await (await place.context(t)).page());
      await remote.act('show', { item: 'page', view: 'item' });
      await phone.page.open(`http://127.0.0.1:${port}${pathname}${search}`);
      await phone.page.raw.getByText('Makers').click();
      await phone.sees('the slide is there without a tap', () => document.querySelector('.slide-image')?.naturalWidth);

      const desk = await Desk.open(context, running),
        voter = await Connection.open({ port, code: running.code }, { role: 'voter', group: 'makers' }, { search });
      await desk.page.viewport(1366, 768);
      await desk.setsLanguage('en');
      await remote.act('open', { item: 'poll' });
      await until('both have joined', () =>
        remote.connection.messages.some(({ type, voters }) => type === 'room' && voters === 2),
      );
      voter.close();
      await seesText(desk, '[data-cut-off="1"]', 'Makers: 1');
      await checkPage(desk, 'cut-off-en');
      assert.deepEqual(
        [stage, desk, phone].flatMap(({ page }) => page.errors),
        [],
      );
    });
  },
  ['chromium'],
);
