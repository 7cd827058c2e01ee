// Live results, the console's layout on a small laptop, and the way out of a secret vote with too few participants.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { poll } from '../support/agenda.mjs';
import { top } from '../support/packages.mjs';
import { until } from '../support/until.mjs';
import { addsVote, entersMode } from './room/editor.mjs';
import { Desk, Phone, Stage } from './room/people.mjs';
import { chartRows, outside } from './room/pictures.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

const sample = () => JSON.parse(readFileSync(join(top, 'server/agendas/hebron-sample.json'), 'utf8'));
const workshop = (...items) => ({ sawt: 1, title: 'Test', languages: ['en'], items });
const ideas = { id: 'ideas', kind: 'vote', title: 'Ideas?', method: 'words', as: 'cards', secrecy: 'secret' };
const priorities = {
  id: 'priorities',
  kind: 'vote',
  title: 'Priorities',
  method: 'dots',
  carries: 'ideas',
  params: { dots: 5, cap: 3, seats: 5 },
};

const reads = (person, text) =>
  person.sees(`the page says "${text}"`, (wanted) => document.body.innerText.includes(wanted), text);
const warns = (desk, kind) =>
  desk.sees(`the console warns: ${kind}`, (wanted) => !!document.querySelector(`[data-warning="${wanted}"]`), kind);

inEachEngine(
  'live results and small groups',
  (place) => {
    async function openPages(t, agenda) {
      const running = await server(t, agenda),
        context = await place.context(t, { still: false });
      const desk = await Desk.open(context, running),
        stage = await Stage.open(context, running, { lang: 'en' });
      for (const { page } of [desk, stage]) await page.viewport(1280, 720);
      await desk.setsLanguage('en');
      return { running, desk, stage };
    }
    async function openPhone(t, running) {
      const phone = await Phone.open(await place.context(t, { touch: true }), running, { lang: 'en' });
      await phone.isKnown();
      return phone;
    }

    test('the last bar stays in view when the first vote brings the majority line', async (t) => {
      const agenda = sample();
      const { running, desk, stage } = await openPages(t, agenda);
      const [voter] = await voters(t, running, [agenda.groups[0].id]);
      await desk.opens('weakness');
      await stage.sees('the empty bars show', () => document.querySelectorAll('.row[data-count="0"]').length === 4);
      await stage.page.eval(() => document.fonts.ready.then(() => true));
      voter.cast('weakness', { choice: agenda.items.find(({ id }) => id === 'weakness').options[0].id });
      await stage.sees('the line shows', () => !!document.querySelector('.need-name'));
      assert.deepEqual([(await chartRows(stage)).length, await outside(stage)], [4, []]);
    });

    test('ten options have long bars on the projector and need no scrolling in the console', async (t) => {
      const agenda = sample(),
        item = Object.assign(
          agenda.items.find(({ id }) => id === 'priorities'),
          { results: 'live' },
        );
      const { running, desk, stage } = await openPages(t, agenda);
      const people = await voters(
        t,
        running,
        Array.from({ length: 23 }, (_, at) => agenda.groups[at % 7].id),
      );
      await desk.opens('priorities');
      // The first option gets a point from everyone, so it nearly fills the scale whichever ballots are held back.
      for (const [at, voter] of people.entries()) {
        voter.cast('priorities', { points: { [item.options[0].id]: 1, [item.options[1 + (at % 9)].id]: 3 } });
        if (at === 2) await stage.sees('the first vote shows', () => !!document.querySelector('.row[data-count="3"]'));
      }
      await stage.showsTurnout(23, 23);
      await stage.seesLanguage('en');
      for (const lang of ['en', 'ar']) {
        if (lang === 'ar') await desk.closes();
        await desk.setsLanguage(lang);
        await desk.picks('[data-act="wall-language"]', lang);
        await stage.seesLanguage(lang);
        await until(
          'the longest bar takes 40 % of the width, and labels are a thirtieth of the height',
          async () => {
            const rows = await chartRows(stage);
            return rows.length === 10 && rows.some(({ length }) => length >= 0.4 * 1280) && rows[0].size >= 720 / 30;
          },
          { tell: () => chartRows(stage) },
        );
        await desk.page.viewport(1280, 720 - 44); // less the bar of a rehearsal
        await desk.sees(
          'nothing scrolls',
          () =>
            !!document.querySelector('[data-act="face-table"]') &&
            [...document.querySelectorAll('html, .now-centre, .agenda-list, .room-tab')].every(
              (part) => part.scrollHeight <= part.clientHeight && part.scrollWidth <= part.clientWidth,
            ),
        );
      }
    });

    test('the projector and the phone say why an anonymous chart lacks two ballots, until the close', async (t) => {
      const { running, desk, stage } = await openPages(t, workshop(ideas));
      const phone = await openPhone(t, running),
        others = await voters(t, running, [null, null, null]),
        screens = [stage, phone];
      const item = await addsVote(desk, { list: 'Which one?\nLab\nFair' });
      await entersMode(desk, 'present');
      await desk.opens(item);
      await phone.votes({ choice: 'o1' });
      for (const person of screens) await reads(person, 'To keep votes anonymous, the chart starts at 3 votes.');
      for (const [at, voter] of others.entries()) {
        voter.cast(item, { choice: 'o1' });
        await stage.showsTurnout(at + 2, 4);
        await stage.showsCounts({ o1: at, o2: 0 });
      }
      for (const person of screens) await reads(person, 'the chart shows 2 of 4 votes until voting closes.');
      await stage.seesTextIn('[data-held-back="all-voted"]', 'Not final');
      await desk.closes();
      await stage.showsCounts({ o1: 4, o2: 0 });
      for (const person of screens)
        await person.sees('the line is gone', () => !document.body.innerText.includes('keep votes anonymous'));
    });

    test('a number without a unit has one error message, and Enter submits it', async (t) => {
      const year = poll('year', { method: 'number', options: [{ id: 'unit', text: '#' }], params: { max: 3000 } }),
        running = await server(t, workshop(year)),
        phone = await openPhone(t, running),
        textOf = () => phone.page.eval(() => document.querySelector('main').innerText);
      await (await facilitator(t, running)).act('open', { item: 'year' });
      await phone.seesPaper();
      await phone.fills('[data-field="number"]', '4000');
      await phone.send();
      assert.equal((await textOf()).match(/highest possible/g).length, 1);
      await phone.fills('[data-field="number"]', '1.200');
      await phone.page.press('Enter');
      await reads(phone, 'Answer recorded');
      assert.match(await textOf(), /^[^#]*1200[^#]*$/);
    });

    test('a secret vote that closed too early is reopened, and a committee of three gets its result', async (t) => {
      const { running, desk, stage } = await openPages(t, workshop(ideas));
      const phone = await openPhone(t, running),
        others = await voters(t, running, [null, null]);
      await desk.opens('ideas');
      await phone.votes({ words: ['A kiln'] });
      await (await facilitator(t, running)).act('close', { item: 'ideas' });
      await warns(desk, 'reopenable');
      for (const person of [stage, phone]) await reads(person, 'Voting can be reopened');

      await desk.presses('reopen-withheld');
      await desk.seesStatus('open');
      others.forEach((voter) => voter.cast('ideas', { words: ['A loom'] }));
      await reads(desk, 'Everyone has');
      await desk.presses('close');
      await desk.seesStatus('closed');
      await reads(desk, 'A kiln');
      await reads(stage, 'Responses will be shown shortly');
      await reads(phone, 'when the facilitator reveals them');
      const remedies = '[data-warning], [data-act="open-again"]';
      assert.equal(await desk.page.eval((selector) => !!document.querySelector(selector), remedies), false);
    });

    test('Reopen comes first after an early close, and says what it can reveal', async (t) => {
      const { running, desk } = await openPages(t, workshop(poll('lunch', { results: 'live' }))),
        everyone = await voters(t, running, Array(6).fill(null)),
        [{ id: choice }] = poll('lunch').options;
      async function voteAndClose(those) {
        those.forEach((voter) => voter.cast('lunch', { choice }));
        await Promise.all(those.map((voter) => voter.settled()));
        await desk.closes();
      }
      const seesInOrder = (acts) =>
        desk.sees(
          `the buttons are ${acts}`,
          (wanted) => {
            const buttons = document.querySelectorAll('[data-act="open-again"], [data-act="hide"]');
            return [...buttons].map(({ dataset }) => dataset.act).join() === wanted.join();
          },
          acts,
        );
      await desk.opens('lunch');
      await voteAndClose(everyone.slice(0, 3));
      await seesInOrder(['open-again', 'hide']);
      await desk.presses('open-again');
      await reads(desk, 'Reopening for only one or two people reveals their ballots');
      await desk.click('[data-act="reopen-sure"]');
      await desk.seesStatus('open');
      await voteAndClose(everyone.slice(3));
      await seesInOrder(['hide', 'open-again']);
    });

    test('withheld ideas are not called missing, and asking again carries one idea to the next vote', async (t) => {
      const { running, desk, stage } = await openPages(t, workshop(ideas, priorities));
      const phone = await openPhone(t, running);
      await desk.opens('ideas');
      await phone.votes({ words: ['A kiln'] });
      await desk.presses('close');
      await reads(desk, 'Too few responses so far');
      await desk.presses('close');
      for (const person of [stage, phone]) await reads(person, 'Too few responses so far');
      await desk.reveals();
      await stage.shows({ view: 'closed' });
      await phone.seesView('results');
      const {
        result,
        stage: wall,
        'phone/results': own,
      } = JSON.parse(readFileSync(join(top, 'web/words/en.json'), 'utf8'));
      for (const { page } of [desk, stage, phone]) {
        const text = await page.eval(() => document.body.innerText);
        for (const missing of [result.no_result, wall.no_ideas, own.no_words])
          assert.ok(!text.includes(missing), missing);
      }

      await desk.presses('ask-again');
      await phone.votes({ words: ['A kiln'] });
      await desk.closes();
      await desk.reveals();
      await desk.presses('carry');
      await desk.presses('carry-take');
      await stage.shows({ item: 'priorities' });
      await desk.presses('open');
      await phone.seesVote('Priorities');
      await reads(phone, 'A kiln');
    });
  },
  ['chromium'],
);
