// Voting cards in the console: making, printing and reissuing them, the participant list, and attendance.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { csvOf, encoded, xlsxOf } from '../../web/test/unit/spreadsheets.js';
import { connect } from '../support/client.mjs';
import { admin } from '../support/http.mjs';
import { cardCodes, seesElement } from './room/audience.mjs';
import { violations } from './room/axe.mjs';
import { entersMode } from './room/editor.mjs';
import { Desk, Phone } from './room/people.mjs';
import { facilitator, inEachEngine, server } from './room/suite.mjs';

const meeting = (settings = { admission: 'cards' }) => ({
  sawt: 1,
  sample: true,
  title: { ar: 'اجتماع الهيئة العامة', en: 'General assembly' },
  languages: ['ar', 'en', 'fr', 'es'],
  settings,
  groups: [
    { id: 'tanneries', name: { ar: 'المدابغ', en: 'Tanneries' } },
    { id: 'makers', name: { ar: 'المصنعون', en: 'Manufacturers' } },
  ],
  items: [{ id: 'v', kind: 'vote', title: 'V', method: 'plurality', options: [{ id: 'a', text: 'A' }] }],
});

const rosterOf = async (running) =>
  JSON.parse(await running.get(`/api/workshops/${running.code}/roster`, running.keys.facilitator)).rows;

const press = (desk, dialog, act) => desk.click(`[data-dialog="${dialog}"] [data-act="${act}"]`);
const seesTotal = (desk, name, count) =>
  desk.sees(
    `${count} cards are ${name}`,
    (which, wanted) => document.querySelector(`[data-total="${which}"]`)?.textContent.replace(/\D/g, '') === wanted,
    name,
    String(count),
  );
const seesClosed = (desk, dialog) =>
  desk.sees(`${dialog} is closed`, (name) => !document.querySelector(`[data-dialog="${name}"]`), dialog);

async function openCards(context, running, lang = 'ar') {
  const desk = await Desk.open(context, running);
  await desk.setsLanguage(lang);
  await desk.page.eval(() => {
    window.print = () => (document.body.dataset.printed = '');
  });
  await desk.click('[data-act="cards"]');
  await seesElement(desk, '[data-dialog="cards"]');
  return desk;
}

/** Renders what the console has just printed. */
async function printout(desk, folder) {
  await desk.sees('the page is printed', () => 'printed' in document.body.dataset);
  await desk.page.eval(() => delete document.body.dataset.printed);
  const path = join(folder, 'printed.pdf');
  await desk.page.raw.pdf({ path, preferCSSPageSize: true });
  return path;
}

function qrCodesByPage(pdf) {
  execFileSync('pdftoppm', ['-r', '150', '-gray', pdf, `${pdf}-page`]);
  const folder = join(pdf, '..');
  return readdirSync(folder)
    .filter((name) => name.includes('.pdf-page'))
    .map((name) =>
      execFileSync('zbarimg', ['--quiet', '--raw', '--nodbus', '-Sdisable', '-Sqrcode.enable', join(folder, name)], {
        encoding: 'utf8',
      })
        .trim()
        .split('\n')
        .sort(),
    );
}

async function importFile(desk, running, name, bytes, awaited = '[data-choice="name"]') {
  writeFileSync(join(running.folder, name), bytes);
  await press(desk, 'cards', 'import');
  await seesElement(desk, '[data-dialog="roster"]');
  await desk.page.upload('[data-dialog="roster"] input[type=file]', join(running.folder, name));
  return seesElement(desk, awaited);
}

inEachEngine(
  'voting cards in the console',
  (place) => {
    test('are printed for the public address of online access, if that is chosen', async (t) => {
      const running = await server(t, meeting());
      await (await facilitator(t, running)).act('cards', { count: 1 });
      await admin(running.ready, 'online', { workshops: [running.code], url: 'https://localhost:1' });
      const desk = await openCards(await place.context(t), running);
      await press(desk, 'cards', 'print-cards');
      await press(desk, 'print-cards', 'cards-online');
      await press(desk, 'print-cards', 'print');
      assert.match(
        qrCodesByPage(await printout(desk, running.folder))[0][0],
        new RegExp(`^https://localhost:1/${running.code}\\?long=[\\w-]{16}#card=\\d{16}$`),
      );
    });

    test('are turned on, printed eight to a page with QR codes that work, and reissued', async (t) => {
      const running = await server(t, meeting({ digits: 'arab', group_limit: 2 })),
        desk = await openCards(await place.context(t), running);
      await press(desk, 'cards', 'turn-on');
      await desk.page.type('[data-dialog="cards"] [data-field="count"]', '١٠');
      await desk.picks('[data-dialog="cards"] [data-field="group"]', 'makers');
      await press(desk, 'cards', 'make');
      await seesElement(desk, '.cards-table [data-card="10"]');
      const { settings } = JSON.parse(
        await running.get(`/api/workshops/${running.code}/agenda.json`, running.keys.organiser),
      );
      assert.deepEqual([settings.digits, settings.group_limit], ['arab', 2]);

      await press(desk, 'cards', 'print-cards');
      await press(desk, 'print-cards', 'print');
      const pages = qrCodesByPage(await printout(desk, running.folder)),
        codes = await cardCodes(running),
        urls = codes.map((code) => `http://127.0.0.1:${running.port}/${running.code}#card=${code}`);
      assert.deepEqual(pages, [urls.slice(0, 8), urls.slice(8)]);
      await desk.page.raw.emulateMedia({ media: 'print' });
      assert.equal(
        await desk.page.eval(
          () =>
            [...document.querySelectorAll('.printed-text, .printed-card')].filter(
              (part) => part.scrollHeight > part.clientHeight + 2,
            ).length,
        ),
        0,
        'a text is cut off',
      );
      await desk.page.raw.emulateMedia({ media: null });
      await press(desk, 'print-cards', 'close-dialog');

      const phone = new Phone(await (await place.context(t)).page());
      await phone.page.open(pages[0][2]);
      await phone.click('[data-action="claim"]');
      await seesElement(desk, '[data-card="3"][data-state="claimed"] input:checked');

      await desk.click('[data-card="3"] [data-act="open-card"]');
      await press(desk, 'card', 'reissue');
      await press(desk, 'confirm-reissue', 'confirm');
      await press(desk, 'print-cards', 'print');
      const printed = await desk.sees(
          'the card is laid out',
          () => document.querySelector('.printed-code')?.textContent,
        ),
        reissued = (await cardCodes(running))[2];
      assert.notEqual(reissued, codes[2]);
      assert.equal(printed.replaceAll(' ', ''), reissued);
      assert.deepEqual(desk.page.errors, []);
    });

    test('can be turned on after a test join, by a clean start from their dialog', async (t) => {
      const running = await server(t, { ...meeting({}), groups: [] });
      await connect(running);
      const desk = await openCards(await place.context(t), running);
      await press(desk, 'cards', 'turn-on');
      await seesElement(desk, '[data-dialog="cards"] .wrong:not(:empty)');
      await press(desk, 'cards', 'clean-start');
      await press(desk, 'clean-start', 'clean-start-sure');
      await seesClosed(desk, 'clean-start');
      await press(desk, 'cards', 'turn-on');
      await seesElement(desk, '[data-dialog="cards"] [data-act="make"]');
    });

    test('are all reissued in one step, with a warning while a survey is running', async (t) => {
      const running = await server(t, meeting({ admission: 'cards', self_paced: true })),
        console = await facilitator(t, running);
      await console.act('cards', { count: 3 });
      await console.act('open', { item: console.welcome.workshop.items[0].id });
      const before = await cardCodes(running);
      for (const card of before.slice(0, 2)) (await connect(running, { card })).close();
      const desk = await openCards(await place.context(t), running);
      await seesElement(desk, '[data-card="2"][data-state="claimed"]');
      await desk.click('[data-card="1"] [data-act="open-card"]');
      await press(desk, 'card', 'reissue');
      assert.match(await seesElement(desk, '[data-dialog="confirm-reissue"]'), /survey|الاستبيان/);
      await press(desk, 'confirm-reissue', 'cancel');
      await press(desk, 'card', 'close-dialog');

      await press(desk, 'cards', 'reissue-all');
      assert.match(await seesElement(desk, '[data-dialog="confirm-reissue_all"]'), /survey|الاستبيان/);
      await press(desk, 'confirm-reissue_all', 'confirm');
      await seesElement(desk, '[data-dialog="print-cards"]');
      assert.deepEqual(
        (await cardCodes(running)).map((code, at) => code !== before[at]),
        [true, true, false],
      );
    });

    const members = Array.from({ length: 2000 }, (_, at) => [
        `عضو تجريبي ${at + 1}`,
        `منشأة ${at % 70}`,
        at % 3 ? 'المصنعون' : 'المدابغ',
      ]),
      table = [['قائمة الأعضاء'], [], ['الاسم', 'المؤسسة', 'الفئة'], ...members];
    for (const [name, bytes] of [
      ['members.xlsx', xlsxOf({ Notes: [['Sample']], Members: table })],
      ['members.txt', Buffer.from(`\ufeff${csvOf(table, '\t')}`, 'utf16le')],
    ])
      test(`2,000 Arabic rows are imported from ${name}, each with a card of its group`, async (t) => {
        const running = await server(t, meeting()),
          desk = await openCards(await place.context(t), running);
        await importFile(desk, running, name, bytes);
        await press(desk, 'roster', 'import-list');
        await seesClosed(desk, 'roster');
        await seesTotal(desk, 'issued', 2000);
        const { cards } = JSON.parse(
            await running.get(`/api/workshops/${running.code}/cards?count=2000`, running.keys.facilitator),
          ),
          names = { makers: 'المصنعون', tanneries: 'المدابغ' },
          saved = (await rosterOf(running)).map((row) => [row.name, row.org, names[cards[row.card - 1].group]]);
        assert.deepEqual(saved.sort(), [...members].sort());
        assert.deepEqual(desk.page.errors, []);
      });

    test('a list in Windows-1256 is refused with the cause and a way to save it', async (t) => {
      const running = await server(t, meeting()),
        desk = await openCards(await place.context(t), running, 'en');
      const bytes = encoded(csvOf(table, ';'), 'windows-1256'),
        problem = await importFile(
          desk,
          running,
          'members.csv',
          bytes,
          '[data-dialog="roster"] footer .wrong:not(:empty)',
        );
      assert.match(problem, /not in UTF-8.*XLSX or “CSV UTF-8”/);
      assert.equal(await desk.page.eval(() => document.querySelector('[data-dialog="roster"] table')), null);
    });

    test('an unclear list gets questions; check-in, a conflict and erasure lose nothing else', async (t) => {
      const running = await server(t, meeting()),
        desk = await openCards(await place.context(t), running, 'en'),
        question = () => seesElement(desk, '[data-dialog="roster"] footer .wrong:not(:empty)');
      await (await facilitator(t, running)).act('cards', { count: 1, group: 'makers' });
      await importFile(desk, running, 'list.csv', '<b>Sample one</b>,Makers\nSample two,Weavers\n');
      assert.match(await question(), /Which column has the names/);
      await desk.picks('[data-choice="name"]', '0');
      await desk.picks('[data-choice="group"]', '1');
      assert.match(await question(), /Row 2: .Unknown group/);
      await desk.picks('[data-choice="group-0"]', 'tanneries');
      await press(desk, 'roster', 'import-list');
      await seesTotal(desk, 'issued', 2);
      await seesClosed(desk, 'roster');

      assert.deepEqual(await violations(desk.page), []);

      await desk.click('[data-card="2"] [data-act="open-card"]');
      const other = await openCards(await place.context(t), running, 'en');
      await other.click('[data-card="1"] input');
      await other.click('[data-card="2"] [data-act="open-card"]');
      await other.page.type('[data-dialog="card"] [data-field="org"]', 'Theirs');
      await press(other, 'card', 'save-card');
      await seesClosed(other, 'card');
      await desk.page.type('[data-dialog="card"] [data-field="proxy"]', 'Sample proxy');
      await press(desk, 'card', 'save-card');
      assert.match(await seesElement(desk, '[data-dialog="card"] .wrong:not(:empty)'), /Theirs/);
      await press(desk, 'card', 'save-card');
      await seesClosed(desk, 'card');
      assert.deepEqual(await rosterOf(running), [
        { card: 1, name: '<b>Sample one</b>', present: true },
        { card: 2, name: 'Sample two', proxy: 'Sample proxy' },
      ]);

      await (await facilitator(t, running)).act('revoke', { card: 1 });
      await seesTotal(desk, 'revoked', 1);
      await press(desk, 'cards', 'print-attendance');
      const sheet = execFileSync('pdftotext', ['-layout', await printout(desk, running.folder), '-'], {
        encoding: 'utf8',
      });
      assert.match(sheet, /<b>Sample one<\/b>\s+Manufacturers\s+Yes/);
      assert.match(sheet, /Present: 1 of 2\.\s+This includes .* revoked later: 1\./);
      assert.match(sheet, /Sample two\s+Tanneries\s+Sample proxy/);
      assert.doesNotMatch(sheet, /Make cards/);

      await press(desk, 'cards', 'erase-all');
      await press(desk, 'confirm-erase_all', 'confirm');
      await desk.sees(
        'the names are gone',
        () => !document.querySelector('[data-dialog="cards"]').textContent.includes('Sample two'),
      );
      assert.deepEqual(await rosterOf(running), []);
      await seesTotal(desk, 'issued', 2);
    });

    test('a decision is repeated for a card that was reissued to another phone', async (t) => {
      const plan = meeting();
      plan.items[0].options.push({ id: 'b', text: 'B' });
      Object.assign(plan.items[0], { role: 'motion', in_favour: 'a' });
      const running = await server(t, plan),
        chair = await facilitator(t, running);
      const claim = async () => (await connect(running, { card: (await cardCodes(running))[0] })).close();
      await chair.act('cards', { count: 6, group: 'makers' });
      await claim();
      await chair.act('open', { item: 'v' });
      await chair.act('reissue', { card: 1 });
      await claim();

      const desk = await Desk.open(await place.context(t), running);
      await desk.setsLanguage('en');
      await entersMode(desk, 'present');
      assert.match(await seesElement(desk, '[data-part="blocked-cards"]'), /cannot vote in this round: \D?1/);
      await desk.click('[data-act="repeat-round"]');
      assert.match(await seesElement(desk, '[data-dialog="repeat-round"]'), /can reveal how/);
      await press(desk, 'repeat-round', 'repeat-round-sure');
      await seesClosed(desk, 'repeat-round');
      await desk.sees('the warning is gone', () => !document.querySelector('[data-part="blocked-cards"]'));
      const [first, second] = (await facilitator(t, running)).welcome.workshop.items[0].rounds;
      assert.match(first.void.en, /reissued voting card/);
      assert.equal(second.status, 'open');

      await desk.presses('details');
      await desk.click('[data-act="round-1"]');
      await seesElement(desk, '.chip-status[data-status="closed"]');
      assert.match(await seesElement(desk, '[data-part="turnout"]'), /Round \D?2/);
      assert.match(await seesElement(desk, '.controls [data-act="close"]'), /Round \D?2/);
    });
  },
  ['chromium'],
);
