// A new user's first minutes: a template, one phone, and a rehearsal with simulated participants.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { until } from '../support/until.mjs';
import { byKeys } from './room/day.mjs';
import { Phone, Records, Stage } from './room/people.mjs';
import { sampled } from './room/sampling.mjs';
import { arrivesInConsole, backToStart, createFromTemplate, openStartPage, pressesOnRow } from './room/start_page.mjs';
import { inEachEngine, server } from './room/suite.mjs';
import { wordFile } from './room/word_file.mjs';

const TEXTS = { ar: { rehearsal: 'بروفة' }, en: { rehearsal: 'Rehearsal' } };

/** Simulated participants ask questions and upvote the approved one, which the next key then shows. */
async function approvesOneQuestion(desk, stage) {
  await desk.presses('qa-manage');
  await desk.click('.qa-row [data-act="qa-approve"]');
  await desk.click('[data-act="qa-filter-approved"]');
  await desk.sees('the question has upvotes', () => /[1-9]/.test(document.querySelector('.qa-facts').textContent));
  await desk.click('[data-act="side-agenda"]');
  await byKeys(desk, stage).goesOn({ view: 'question' });
}

/** Leads the Cluster strategy day to its plan with the Space key; `answer` is called on the Q&A slide and while each vote is open. */
async function leadClusterDay(desk, stage, answer) {
  const { goesOn, closes, reveals, asksWhat } = byKeys(desk, stage);
  const isAsking = () => desk.page.eval(() => !!document.querySelector('.next-ballot')),
    isReady = () => desk.page.eval(() => !!document.querySelector('[data-act="carry-take"]'));
  for (const item of ['welcome', 'swot', 'questions']) await goesOn({ item });
  await answer('questions');
  await goesOn({ item: 'room-swot' });
  await goesOn({ status: 'open' });
  await answer('room-swot');
  await closes();
  await reveals();
  await stage.sees('the SWOT has cards', () => !!document.querySelector('[data-category] .card'));
  for (const item of ['ideas', 'priorities', 'tables', 'first', 'helpers']) {
    await goesOn({ item });
    await goesOn({ status: 'open' });
    await answer(item);
    await closes();
    await reveals();
    if (item === 'helpers') break;
    // The projects are shown one by one first. Then they go on without a form, as do the selected ones.
    const poster = () => stage.page.eval(() => document.querySelector('.poster')?.textContent);
    while (item === 'tables' && !(await isReady())) {
      const before = await poster();
      await desk.keyUntil({ key: ' ', code: 'Space' }, async () => (await poster()) !== before);
    }
    if (item === 'tables' || item === 'first') continue;
    if (!(await isAsking())) await asksWhat();
    if (await desk.page.eval(() => document.querySelector('[data-act="carry-all"]')?.checkVisibility()))
      await desk.click('[data-act="carry-all"]');
  }
  await goesOn({ view: 'plan' });
}

inEachEngine(
  'a first try',
  (place) => {
    test('one vote moves a bar in a Quick poll', async (t) => {
      const running = await server(t, null);
      const desk = await openStartPage(await place.context(t), running, 'ar');
      await createFromTemplate(desk, running, 'quick-poll');
      const stage = await Stage.open(await place.context(t, { still: false }), running);
      const phone = await Phone.open(await place.context(t, { touch: true }), running, { lang: 'ar' });
      await stage.seesLanguage('ar');
      await desk.presses('open');
      await stage.showsCounts({ ideas: 0, decisions: 0, contacts: 0 });
      const barLength = () =>
        stage.page.eval(() => {
          const bar = document.querySelector('#scene [data-option="decisions"] .fill').parentElement;
          return new DOMMatrix(getComputedStyle(bar).transform).e;
        });
      assert.ok((await barLength()) < 10);
      await phone.seesPaper();
      await phone.votes({ choice: 'decisions' });
      await stage.showsCounts({ ideas: 0, decisions: 1, contacts: 0 });
      await until('the bar has grown', async () => (await barLength()) > 40);
      assert.ok((await barLength()) < 100, 'the first vote takes a tenth of the scale');
      assert.deepEqual(
        [desk, stage, phone].flatMap(({ page }) => page.errors),
        [],
      );
    });

    for (const [lang, texts] of sampled(Object.entries(TEXTS), [['ar', TEXTS.ar]])) {
      test(`40 simulated participants rehearse that day, and the original does not change (${lang})`, async (t) => {
        const running = await server(t, null);
        const context = await place.context(t);
        const desk = await openStartPage(context, running, lang);
        await desk.tabTo('[data-act="prioritise"] input');
        await desk.page.press('ArrowDown');
        await desk.tabTo('[data-act="new-workshop"]', { back: true });
        await desk.page.press('Enter');
        const original = await arrivesInConsole(desk, running);
        assert.equal(original.title.ar, 'يوم استراتيجية التجمع', 'the keyboard alone chooses a template');
        const log = await running.log('jsonl');
        await backToStart(desk, running);
        await pressesOnRow(desk, original.code, 'rehearse');
        await arrivesInConsole(desk, running, original.code);
        const stage = await Stage.open(await place.context(t), running);
        const isLabelled = (person) =>
          person.sees(
            'the page says that it is a rehearsal',
            (label) => document.body.innerText.includes(label),
            texts.rehearsal,
          );
        await desk.click('[data-act="add-simulated"]');
        await leadClusterDay(desk, stage, async (item) => {
          if (item === 'questions') await approvesOneQuestion(desk, stage);
          else if (item !== 'tables') await stage.showsTurnout(40, 40);
          else
            await stage.sees('every table has written a project', () => {
              const tiles = [...document.querySelectorAll('.tile')];
              return tiles.length >= 5 && tiles.every(({ dataset }) => dataset.answers === '7');
            });
          await isLabelled(stage);
          assert.equal(await desk.page.eval(() => document.querySelector('[data-door="rush"]')), null);
        });
        const records = await Records.open(context, running);
        await records.setsLanguage(lang);
        const phone = await Phone.open(await place.context(t), running, { lang });
        for (const person of [desk, stage, records, phone]) await isLabelled(person);
        const { items } = await running.results();
        const [{ what }] = Object.values(items.find(({ id }) => id === 'tables').rounds[0].result.sheets);
        assert.ok((await wordFile(context, running, lang)).includes(what));
        assert.doesNotMatch(await running.log('jsonl'), /"type":"refused"/);
        running.useWorkshop(original);
        assert.equal(await running.log('jsonl'), log);
      });
    }
  },
  ['chromium'],
);
