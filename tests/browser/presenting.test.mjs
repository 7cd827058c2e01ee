// A whole session in Arabic, prepared in the console and then run with the clicker alone.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Facilitator } from '../support/client.mjs';
import { until } from '../support/until.mjs';
import { questionsOf, submits } from './room/audience.mjs';
import { addsItem, addsVote, editsItem, entersMode, pastes, saves } from './room/editor.mjs';
import { arabicPdf } from './room/pdf_files.mjs';
import { Desk, Phone, Stage } from './room/people.mjs';
import {
  choosesImage,
  drawnImage,
  emptyAgenda,
  fileFor,
  importsPdf,
  savedAgenda,
  selectsPage,
  writesInCategory,
} from './room/presenting.mjs';
import { atEnd, facilitator, inEachEngine, server, voters } from './room/suite.mjs';

const NEXT = { key: 'PageDown', code: 'PageDown' };
const BACK = { key: 'PageUp', code: 'PageUp' };
const NOTE = 'توقّف هنا قبل التصويت';
const QUESTION = 'من سيموّل المختبر؟';

async function writesNote(desk) {
  await desk.page.type('[data-field="speaker-note"]', NOTE);
  await saves(desk);
}

/** A vote on two images after page 12; a Q&A slide, a SWOT and a vote on its ideas after page 20. */
async function prepare(desk, running) {
  await importsPdf(desk, fileFor(running, 'تحليل القطاع.pdf', await arabicPdf(20)));
  const pages = (await savedAgenda(running)).items;
  await editsItem(desk, pages[0].id);
  await selectsPage(desk, pages[11].id);
  await writesNote(desk);

  await desk.click('[data-act="vote-after"]');
  await desk.page.type('[data-field="question"]', 'أي شعار تختار؟');
  await pastes(desk, '[data-field="options"]', 'الأحمر\nالأزرق');
  for (const [at, colour] of ['red', 'blue'].entries()) {
    const row = `[data-option-row="o${at + 1}"]`;
    const image = await drawnImage(desk.page, { width: 800, height: 400, colour });
    await desk.click(`${row} [data-act="option-details"]`);
    await choosesImage(desk, row, fileFor(running, `${colour}.png`, image));
    await desk.page.type(`${row} [data-field="image-alt"]`, `دائرة ${at + 1}`);
  }
  await writesNote(desk);

  await editsItem(desk, pages[12].id);
  await selectsPage(desk, pages[19].id);
  await addsItem(desk, 'questions');
  await desk.page.type('[data-field="title"]', 'أسئلتكم');
  await saves(desk);

  const swot = await addsVote(desk, { question: 'أين نقف؟', method: 'words' });
  await desk.click('[data-act="categories-swot"]');
  await addsVote(desk, { question: 'بماذا نبدأ؟', source: swot });
  await entersMode(desk, 'present');
  await desk.selects(pages[0].id);
  const [logos, qa, , next] = (await savedAgenda(running)).items.filter(({ deck }) => !deck);
  return { pages, logos, qa, swot, next: next.id };
}

/** From now on, records each animation frame in which the projector has neither a decoded page nor a vote's options. */
const watchBlankFrames = (stage) =>
  stage.page.eval(() => {
    window.frames_seen = { all: 0, blank: [] };
    (function look() {
      const isDrawn = (node) => node.checkVisibility({ opacityProperty: true, visibilityProperty: true });
      const page = [...document.querySelectorAll('img.deck-page')].some(
        (img) => img.complete && img.naturalWidth && isDrawn(img),
      );
      const vote = [...document.querySelectorAll('#scene [data-option]')].some(isDrawn);
      window.frames_seen.all += 1;
      if (!page && !vote) window.frames_seen.blank.push({ ...document.getElementById('wall').dataset });
      requestAnimationFrame(look);
    })();
  });

inEachEngine(
  'one clicker',
  (place) => {
    test('runs a 20-page deck, a vote on images, an audience question and a SWOT, and notes stay in the console', async (t) => {
      const running = await server(t, emptyAgenda());
      const desk = await Desk.open(await place.context(t), running);
      await desk.setsLanguage('ar');
      const { pages, logos, qa, swot, next } = await prepare(desk, running);
      // With motion, options fade in, and their first frames would count as blank.
      const stage = await Stage.open(await place.context(t, { still: true }), running);
      const phone = await Phone.open(await place.context(t, { touch: true }), running, { lang: 'ar' });
      const [voter, other] = await voters(t, running, [null, null]);
      const colleague = await facilitator(t, running);
      const projector = await Facilitator.open(running, 'stage');
      atEnd(t, () => projector.close());

      const goesTo = (wanted, key = NEXT) => desk.keyUntil(key, () => stage.isShowing(wanted));
      const showsPage = (number, key = NEXT) =>
        desk.keyUntil(key, () =>
          stage.page.eval(
            (hash) => document.querySelector('img.deck-page')?.src.endsWith(hash),
            pages[number - 1].image.full,
          ),
        );
      const leadsTo = (selector) =>
        desk.keyUntil({ ...NEXT, stays: true }, () =>
          desk.page.eval((where) => document.querySelector(where)?.checkVisibility(), selector),
        );

      for (let number = 1; number <= 12; number++) await showsPage(number);
      await desk.sees(
        'the note and the next item',
        (note, title) =>
          document.querySelector('[data-part="speaker-note"]').textContent === note &&
          document.querySelector('[data-part="slide-next"]').innerText.includes(title),
        NOTE,
        logos.title,
      );

      await watchBlankFrames(stage);
      await goesTo({ item: logos.id });
      await goesTo({ status: 'open' });
      await stage.sees('both images', async () => {
        const images = [...document.querySelectorAll('#scene .row-picture')];
        await Promise.all(images.map(({ href }) => Object.assign(new Image(), { src: href.baseVal }).decode()));
        return images.length === 2;
      });
      await phone.sees('both images, with their descriptions', () => {
        const images = [...document.querySelectorAll('[data-option] img')].filter((img) => img.naturalWidth > 0);
        return images.map(({ alt }) => alt).join() === 'دائرة 1,دائرة 2';
      });
      const [red, blue] = logos.options.map(({ id }) => id);
      await phone.votes({ choice: blue });
      for (const one of [voter, other]) one.cast(logos.id, { choice: blue });
      await stage.showsCounts({ [red]: 0, [blue]: 1 }); // two are held back
      await goesTo({ status: 'closed' });
      await stage.showsCounts({ [red]: 0, [blue]: 3 });
      await showsPage(13);
      const { all, blank } = await stage.page.eval(() => window.frames_seen);
      assert.ok(all > 5, 'frames were looked at');
      assert.deepEqual(blank, []);

      await showsPage(14);
      await showsPage(13, BACK);
      for (let number = 14; number <= 20; number++) await showsPage(number);

      await goesTo({ item: qa.id });
      const early = await submits(voter, { type: 'ask', text: 'متى نلتقي؟' });
      const popular = await submits(other, { type: 'ask', text: QUESTION });
      await submits(voter, { type: 'ask', text: 'سؤال لم يُقبل' });
      for (const question of [early, popular]) await colleague.act('moderate', { question, state: 'approved' });
      await submits(voter, { type: 'upvote', question: popular, on: true });
      await desk.sees(
        'the top question comes next',
        (text) => document.querySelector('.acts-main').textContent.includes(text),
        QUESTION,
      );
      for (const text of [QUESTION, 'متى نلتقي؟']) {
        const isProjected = (wanted) =>
          document.querySelector('#wall[data-view="question"] #scene')?.innerText.includes(wanted);
        await desk.keyUntil(NEXT, () => stage.page.eval(isProjected, text));
      }
      await goesTo({ item: swot });
      await until('the shown questions are answered', async () => {
        const states = (await questionsOf(running)).map(({ state }) => state);
        return states.join() === 'answered,answered,pending';
      });

      await goesTo({ status: 'open' });
      await phone.sees('the categories', () => !!document.querySelector('main [data-category="threats"]'));
      await writesInCategory(phone, 'threats', 'واردات رخيصة');
      voter.cast(swot, { words: ['حرفيون مهرة'], categories: ['strengths'] });
      await stage.sees(
        'each card is in its quadrant',
        () =>
          document.querySelector('[data-category="threats"] .card')?.textContent.includes('واردات رخيصة') &&
          document.querySelector('[data-category="strengths"] .card')?.textContent.includes('حرفيون مهرة'),
      );
      await goesTo({ status: 'closed' });
      await leadsTo('[data-dialog="sort"]');
      await leadsTo('.next-ballot');
      await goesTo({ item: next });
      const carried = (await facilitator(t, running)).welcome.workshop.items.pop().options;
      assert.deepEqual(carried.map(({ text, detail, from }) => [text, detail.ar, from[0].item]).sort(), [
        ['حرفيون مهرة', 'نقاط القوة', swot],
        ['واردات رخيصة', 'التهديدات', swot],
      ]);

      assert.ok(JSON.stringify(colleague.connection.messages).includes(NOTE));
      for (const { connection } of [projector, voter]) {
        const heard = JSON.stringify(connection.messages);
        assert.ok(heard.includes(pages[11].id) && heard.includes(logos.id));
        assert.doesNotMatch(heard, new RegExp(`${NOTE}|speaker_note`));
      }
      assert.deepEqual(
        [desk, stage, phone].flatMap(({ page }) => page.errors),
        [],
      );
    });
  },
  ['chromium'],
);
