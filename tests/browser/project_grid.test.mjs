// The console's project grid: what the groups write appears live, and the facilitator corrects, completes, translates and hides it.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { until } from '../support/until.mjs';
import { seesElement } from './room/audience.mjs';
import { violationsWherePossible } from './room/axe.mjs';
import { textsOf } from './room/day.mjs';
import { Desk } from './room/people.mjs';
import { few } from './room/sampling.mjs';
import { settle } from './room/settle.mjs';
import { errorsOf } from './room/skipped_checks.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

const agenda = {
  sawt: 1,
  sample: true,
  title: 'Strategy day',
  languages: ['en', 'ar', 'fr'],
  items: [
    {
      id: 'tables',
      kind: 'vote',
      method: 'sheets',
      title: 'What will your group do?',
      params: { costs: [5000, 20000], money: 'EUR' },
      options: ['Testing', 'Design', 'Training'].map((text, at) => ({ id: String(at + 1), text })),
    },
    { id: 'first', kind: 'vote', method: 'approval', title: 'Which come first?', carries: 'tables' },
  ],
};

const cell = (project, name) => `[data-project="${project}"] [data-answer="${name}"]`;
const ANSWER = '[data-field="project-answer"]';

/** Open group work in which each of the first tables has written one of `sheets`. */
async function groupWork(t, place, ...sheets) {
  const running = await server(t, agenda),
    byWire = await facilitator(t, running),
    writers = await voters(t, running, [null, null, null]),
    desk = await Desk.open(await place.context(t), running);
  await desk.setsLanguage('en');
  await desk.opens('tables');
  const writes = async (table, sheet) => {
    const writer = writers[table - 1];
    writer.cast('tables', { table: String(table), after: 0, sheets: [sheet] });
    await writer.settled();
  };
  for (const [at, sheet] of sheets.entries()) await writes(at + 1, sheet);
  const reads = (where, text) =>
    desk.sees(
      `${where} says ${text}`,
      // Only some browsers keep the bidi isolates in innerText.
      (at, wanted) =>
        document
          .querySelector(at)
          ?.innerText.replace(/[\u2068\u2069]/g, '')
          .includes(wanted),
      where,
      text,
    );
  const fills = (where, text) => desk.fills(where, text);
  const saves = async (act = 'project-save') => {
    await desk.click(`[data-act="${act}"]`);
    await desk.sees('the editor has closed', () => !document.querySelector('dialog'));
  };
  const result = async () => (await running.results()).items[0].rounds[0].result;
  const has = (project, name, wanted) =>
    until(`${name} of ${project} is ${wanted}`, async () => (await result()).sheets[project]?.[name] === wanted);
  return { running, byWire, desk, writes, reads, fills, saves, result, has };
}

inEachEngine(
  'the project grid',
  (place) => {
    test('a corrected answer keeps its translation only if its meaning is the same', async (t) => {
      const { desk, fills, saves, result, has } = await groupWork(t, place, { what: 'A shop in the north' }),
        french = async () => (await result()).translations?.['1-1']?.what?.fr;
      await desk.closes();
      await desk.click(cell('1-1', 'what'));
      await desk.click('[data-act="project-translate"]');
      await fills('[data-field="project-fr"]', 'Un magasin au nord');
      await saves();
      for (const [text, is_same] of [
        ['A northern store', true],
        ['A market in the south', false],
      ]) {
        await desk.click(cell('1-1', 'what'));
        await fills(ANSWER, text);
        if (is_same) await desk.click('[data-act="same-meaning"]');
        await saves();
        await has('1-1', 'what', text);
        assert.equal(await french(), is_same ? 'Un magasin au nord' : undefined);
      }
    });

    test('a title’s corrected spelling and translation reach the ballot, but a new meaning does not', async (t) => {
      const { running, byWire, desk, fills, saves, has } = await groupWork(t, place, { what: 'A libary' }),
        onBallot = async () => (await facilitator(t, running)).welcome.workshop.items[1].options[0].text;
      await desk.closes();
      const from = [{ item: 'tables', round: 1, options: ['1-1'] }],
        options = [
          { id: 'a', text: 'A libary', from },
          { id: 'b', text: 'Another project' },
        ];
      await byWire.act('replace', { item: 'first', what: { ...agenda.items[1], options } });
      await desk.click(cell('1-1', 'what'));
      await fills(ANSWER, 'A library');
      await desk.click('[data-act="project-translate"]');
      await fills('[data-field="project-fr"]', 'Une bibliothèque');
      await saves();
      const corrected = { en: 'A library', fr: 'Une bibliothèque' };
      assert.deepEqual(await onBallot(), corrected);
      await desk.click(cell('1-1', 'what'));
      await fills(ANSWER, 'A football pitch');
      await saves();
      await has('1-1', 'what', 'A football pitch');
      assert.deepEqual(await onBallot(), corrected);
    });

    test('corrects, completes, translates and hides answers, and group work continues with all of them', async (t) => {
      const { desk, reads, fills, saves, result, has } = await groupWork(
        t,
        place,
        { what: 'Buy a testr', lead: 'The union', with: 'Rude words' },
        { what: 'A studio' },
        { what: 'Courses' },
      );
      await reads('[data-part="turnout"]', '3 projects are incomplete');
      await reads('[data-project="1-1"]', '4 answers missing');
      assert.deepEqual(await textsOf(desk.page, '[data-project="1-1"] [data-gap] .small:first-child'), [
        'First step',
        'Deadline',
        'Cost',
        'Success indicator',
      ]);
      await desk.closes();
      await desk.reveals();
      const [page] = await desk.page.eval(() => [document.querySelector('.now-main').innerText]);
      assert.doesNotMatch(page, /Opinion poll|New round|hidden from/i);
      await reads('[data-item="tables"]', '3 sheets');

      await desk.click(cell('1-1', 'what'));
      await fills(ANSWER, 'Buy a tester');
      await desk.click('[data-act="project-translate"]');
      await fills('[data-field="project-fr"]', 'Acheter un testeur');
      await settle(desk.page);
      assert.deepEqual(await violationsWherePossible(desk.page), []);
      await saves();
      await has('1-1', 'what', 'Buy a tester');
      assert.deepEqual((await result()).translations['1-1'], { what: { fr: 'Acheter un testeur' } });
      await reads(`${cell('1-1', 'what')} .project-was`, 'Buy a testr');

      await desk.click(cell('1-1', 'cost'));
      await desk.picks(ANSWER, 'b');
      await saves();
      await reads(cell('1-1', 'cost'), '5000 to 20,000 EUR');
      await desk.click(cell('1-1', 'cost'));
      await fills('[data-field="project-amount"]', '٣٥٬٠٠٠');
      await saves();
      await has('1-1', 'cost', '35000');
      await desk.click(cell('1-1', 'cost'));
      await desk.picks(ANSWER, '');
      await saves();
      await has('1-1', 'cost', undefined);
      await desk.click(cell('1-1', 'with'));
      await desk.click('[data-act="project-hide-answer"]');
      await saves();
      await reads(cell('1-1', 'with'), 'Hidden');
      await desk.click('[data-project="1-1"] [data-act="project-hide"]');
      await has('1-1', 'what', undefined);
      await desk.click('[data-project="1-1"] [data-act="project-show"]');
      await has('1-1', 'what', 'Buy a tester');
      await has('1-1', 'with', undefined);
      await seesElement(desk, '[data-project="1-1"] [data-act="project-hide"]');
      await desk.click('[data-table="2"] [data-act="project-add"]');
      await fills(ANSWER, 'A catalogue');
      await saves();
      await has('2-2', 'what', 'A catalogue');
      await settle(desk.page);
      assert.deepEqual(await violationsWherePossible(desk.page), []);

      await reads('.controls [data-act="open-again"]', 'Continue editing');
      await desk.presses('open-again');
      await desk.seesStatus('open');
      await has('1-1', 'what', 'Buy a tester');
      await desk.click(cell('1-1', 'what'));
      await desk.click('[data-act="project-restore"]');
      await saves();
      await has('1-1', 'what', 'Buy a testr');

      await desk.click('[data-act="privacy"]');
      await desk.sees('no project is on this screen', () => !document.body.innerText.includes('A studio'));
      assert.deepEqual(errorsOf(desk.page), []);
    });

    test('keeps the typed text when the group writes meanwhile or the text is too long', async (t) => {
      const { desk, writes, reads, fills, saves, result, has } = await groupWork(t, place);
      await desk.click(cell('1-1', 'what'));
      await fills(ANSWER, 'Mine');
      await writes(1, { what: 'Theirs' });
      await reads(cell('1-1', 'what'), 'Theirs');
      await desk.click('[data-act="project-save"]');
      await reads('[data-part="conflict"]', 'Theirs');
      assert.deepEqual(await textsOf(desk.page, ANSWER), ['Mine']);
      assert.equal((await result()).sheets['1-1'].what, 'Theirs');
      await saves('project-mine');
      await has('1-1', 'what', 'Mine');

      await desk.click(cell('1-1', 'lead'));
      await fills(ANSWER, 'W'.repeat(241));
      await reads('dialog', '241 of 240');
      await desk.click('[data-act="project-save"]');
      await reads('dialog .wrong', 'Shorten');
      await desk.click(ANSWER);
      await desk.page.press('Backspace');
      await saves();
      await reads(cell('1-1', 'lead'), 'WWW');
      await desk.page.viewport(360, 740);
      await desk.sees('the phone layout', () => document.querySelector('.panes').checkVisibility());
      const spill = await desk.page.eval(() =>
        ['html', '.now-centre', '.project-answer[data-answer="lead"] bdi'].filter((at) => {
          const { scrollWidth, clientWidth } = document.querySelector(at);
          return scrollWidth > clientWidth;
        }),
      );
      assert.deepEqual(spill, []);
    });

    test('puts projects on the ballot with lead and cost, without those of an annulled group', async (t) => {
      const { running, byWire, desk } = await groupWork(
        t,
        place,
        { what: 'Buy a tester', lead: 'The union', cost: 'a' },
        { what: 'A studio' },
        { what: 'Free lunch for ever' },
      );
      await desk.closes();
      await byWire.act('void', { item: 'tables', round: 1, option: '3', text: 'A joke' });
      await desk.sees('the group is annulled', () =>
        document.querySelector('[data-table="3"] .chip')?.checkVisibility(),
      );
      await desk.presses('carry');
      await desk.sees('the projects are listed', () => !!document.querySelector('.next-ballot-row'));
      assert.deepEqual(await textsOf(desk.page, '.next-ballot-facts'), ['proposed', 'proposed']);
      await desk.presses('carry-take');
      await desk.sees('the ballot is next', () => !!document.querySelector('[data-item-now="first"] .bar'));
      const { connection: line } = await facilitator(t, running),
        { workshop } = await line.waitFor('the welcome', ({ type }) => type === 'welcome'),
        { options } = workshop.items[1];
      assert.deepEqual(
        options.map(({ text, detail }) => [text, detail?.en]),
        [
          ['Buy a tester', 'Lead: The union · Estimate: up to 5000 EUR'],
          ['A studio', undefined],
        ],
      );
    });
  },
  few('chromium'),
);
