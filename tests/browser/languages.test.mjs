// Choosing a language in the console, and what phones, the projector and printed cards then show and download.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { wordsOf } from '../../web/words/books.js';
import { agendaOf, poll } from '../support/agenda.mjs';
import { until } from '../support/until.mjs';
import { addsItem, entersMode, saves } from './room/editor.mjs';
import { Desk, Stage } from './room/people.mjs';
import { Phone } from './room/phone.mjs';
import { savesDialog } from './room/presenting.mjs';
import { createFromTemplate, openStartPage } from './room/start_page.mjs';
import { atEnd, facilitator, inEachEngine, server, voters } from './room/suite.mjs';

const field = (name) => `[data-field="${name}"]`;
const agendaNow = async (running) => JSON.parse(await running.read('agenda.json'));
const seesText = (person, text) =>
  person.sees(`the page has "${text}"`, (wanted) => document.body.textContent.includes(wanted), text);

async function addsLanguage(desk, tag) {
  await desk.picks(field('another-language'), tag);
  await desk.click('[data-act="add-language"]');
}

/** A phone whose browser prefers this language, and the paths that it has asked for. */
async function phoneIn(t, place, locale, url) {
  const context = await place.browser.raw.newContext({ locale }),
    page = await context.newPage(),
    paths = [];
  atEnd(t, () => context.close());
  page.on('request', (request) => paths.push(new URL(request.url()).pathname));
  await page.goto(url);
  return { page, paths };
}

inEachEngine(
  'a workshop in any language',
  (place) => {
    test('starts from a template with Yes and No in that language, on the phone and the projector', async (t) => {
      const running = await server(t, null),
        context = await place.context(t),
        desk = await openStartPage(context, running);
      await desk.click('[data-act="workshop-settings"]');
      await addsLanguage(desk, 'tr');
      await seesText(desk, 'machine translations that no native speaker has reviewed');
      await createFromTemplate(desk, running, 'formal-decision', { question: 'Aidat artırılsın mı?', eligible: '10' });
      const { languages, items } = await agendaNow(running);
      assert.deepEqual(languages, ['tr']);
      await (await facilitator(t, running)).act('open', { item: items[0].id });

      const { page, paths } = await phoneIn(t, place, 'tr-TR', running.address('phone'));
      await page.getByText('Hayır', { exact: true }).click();
      await page.getByRole('button', { name: wordsOf('phone', ['tr']).tr.send }).click();
      await page.waitForSelector('[data-state="counted"]');
      assert.deepEqual(
        paths.filter((path) => path.includes('words')),
        [],
        'the page came with its own messages',
      );
      await seesText(await Stage.open(context, running), 'Hayır');
    });

    test('counts a cloud that was made in the editor by the spelling of the languages in Settings', async (t) => {
      const running = await server(t, agendaOf([poll('first')], { languages: ['es'] })),
        context = await place.context(t),
        desk = await Desk.open(context, running),
        item = await addsItem(desk, 'words');
      await desk.page.type(field('question'), 'Una palabra');
      await saves(desk);
      const paramsNow = async () => (await agendaNow(running)).items.find(({ id }) => id === item).params;
      assert.deepEqual((await paramsNow()).languages, ['es']);
      await desk.page.type(field('question'), ', por favor');
      await saves(desk);
      assert.deepEqual((await paramsNow()).languages, ['es']);

      await desk.setsLanguage('en');
      await desk.click('[data-act="workshop"]');
      await desk.picks(field('another-language'), 'tag');
      await desk.page.type(field('language-tag'), 'Quechua');
      await desk.click('[data-act="add-language"]');
      await seesText(desk, 'This is not a language tag');
      await desk.page.raw.fill(field('language-tag'), 'qu_pe'); // saving adds it
      await savesDialog(desk, 'save');
      await until('the vote has both languages', async () => String((await paramsNow()).languages) === 'es,qu-PE');

      const remote = await facilitator(t, running),
        words = ['formación', 'formación', 'formacion', 'año', 'ano'],
        crowd = await voters(
          t,
          running,
          words.map(() => null),
        );
      await remote.act('open', { item });
      crowd.forEach((voter, at) => voter.cast(item, { words: [words[at]] }));
      await Promise.all(crowd.map((voter) => voter.settled()));
      await remote.act('close', { item });
      const { result } = (await running.results()).items.find(({ id }) => id === item).rounds[0];
      assert.deepEqual([result.scores, result.spellings.formacion], [{ ano: 1, año: 1, formacion: 3 }, 'formación']);
    });

    test('without a catalogue keeps its own direction, with the messages of the next language', async (t) => {
      const title = { he: 'מה חשוב יותר?', fr: 'Quoi d’abord ?' },
        running = await server(t, agendaOf([poll('one', { title })], { languages: ['he', 'fr'] })),
        remote = await facilitator(t, running),
        send = (lang) => wordsOf('phone', [lang])[lang].send;
      await remote.act('open', { item: 'one' });
      const { page, paths } = await phoneIn(t, place, 'he-IL', running.address('join'));
      await page.fill('#code', running.code);
      await page.getByRole('heading', { name: title.he }).waitFor();
      assert.deepEqual(await page.evaluate(() => [document.documentElement.lang, document.dir]), ['fr', 'rtl']);
      assert.equal(await page.textContent('[data-action="send"]'), `\u200e${send('fr')}\u200e`);
      assert.deepEqual(
        paths.filter((path) => path.includes('words')).map((path) => path.split('/').pop()),
        ['phone-fr.json'],
      );

      // A page that stays open follows the workshop's languages.
      const phone = await Phone.open(await place.context(t), running);
      await remote.act('agenda', { what: { languages: ['he', 'sw'] } });
      await page.getByRole('button', { name: send('sw') }).waitFor();
      await phone.setsLanguage('sw');
      await seesText(phone, title.he);
    });

    test('prints its cards, and downloads its documents, in that language', async (t) => {
      const agenda = agendaOf([poll('one')], { languages: ['en', 'fa', 'he'], settings: { admission: 'cards' } }),
        running = await server(t, agenda),
        desk = await Desk.open(await place.context(t), running);
      await (await facilitator(t, running)).act('cards', { count: 1 });
      await desk.page.eval(() => void (window.print = () => {}));
      await desk.click('[data-act="cards"]');
      await desk.click('[data-dialog="cards"] [data-act="print-cards"]');
      await desk.click('[data-dialog="print-cards"] [data-act="print"]');
      const printed = await desk.sees('a card is laid out', () => {
        const lines = [...document.querySelectorAll('.printed-text p[lang]')];
        return lines.length > 0 && lines.map(({ lang, dir, textContent }) => [lang, dir, textContent]);
      });
      const { en, fa } = wordsOf('cards', ['en', 'fa']);
      assert.deepEqual(printed, [
        ['en', 'ltr', en.cards_printed_how],
        ['fa', 'rtl', fa.cards_printed_how],
      ]);
      await desk.click('[data-dialog="print-cards"] [data-act="close-dialog"]');
      await desk.click('[data-dialog="cards"] [data-act="close-dialog"]');

      await entersMode(desk, 'results');
      await desk.picks(field('document-language'), 'fa');
      await seesText(desk, 'ترجمة آلية لم يراجعها ناطق أصلي باللغة. اقرأها قبل توقيعها');
      const asked = desk.page.raw.waitForRequest(/minutes\.docx\?lang=fa\b/);
      await desk.click('[data-act="download-plan"]');
      assert.equal((await (await asked).response()).status(), 200);
    });
  },
  ['chromium'],
  { only_lan: true },
);
