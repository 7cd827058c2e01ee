// From an empty page to a decided vote without any file, as a new facilitator does it: a workshop with its groups, votes from pasted
// lists, a hall that votes, a vote that was left open and is named until it is closed, a list that is longer than the wall, and a word that
// is taken off it.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { until } from '../support/until.mjs';
import { violations } from './room/axe.mjs';
import { addsItem, addsVote, entersMode, opensNewVote, saves, unfolds } from './room/editor.mjs';
import { Desk, Phone, Stage } from './room/people.mjs';
import { few, sampled } from './room/sampling.mjs';
import { onlyInChromium } from './room/skipped_checks.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

const halls = {
  ar: {
    title: 'ورشة صغار المنتجين',
    groups: ['المدابغ', 'المصمّمون', 'المعارض'],
    first: 'ما الأولوية الأولى؟\n1. مختبر فحص\n2. تدريب المصمّمين\n3. متجر إلكتروني',
    second: 'أي معرض نزور؟\n- ميلانو\n- دبي',
    questions: ['ما الأولوية الأولى؟', 'أي معرض نزور؟', 'أي مشروع نبدأ به؟', 'صفوا القطاع بكلمة'],
    project: 'مشروع',
  },
  en: {
    title: 'Workshop of small producers',
    groups: ['Tanneries', 'Designers', 'Showrooms'],
    first: 'What comes first?\n1. Testing laboratory\n2. Training for designers\n3. Online store',
    second: 'Which fair do we visit?\n- Milan\n- Dubai',
    questions: ['What comes first?', 'Which fair do we visit?', 'Which project do we begin?', 'The sector in a word?'],
    project: 'Project',
  },
};

/** A workshop of a title and groups, typed into the page that lists them all. */
async function makeWorkshop(desk, running, { title, groups }) {
  await desk.click('[data-act="blank"]');
  await desk.page.type('[data-field="title"]', title);
  for (const [index, group] of groups.entries())
    await desk.page.type(`.group-rows li:nth-child(${index + 1}) [data-field="group"]`, group);
  await desk.click('[data-act="new-workshop"]');
  await desk.sees('the desk is there', () => document.body.dataset.view === 'cockpit');
  const [workshop] = await running.workshops();
  running.useWorkshop(workshop);
}

/** A vote of a pasted list, open at once; the id that it got. */
const opensList = (desk, list) => opensNewVote(desk, { list, results: 'hidden' });

inEachEngine('from an empty page', (place) => {
  for (const [lang, hall] of sampled(Object.entries(halls), [['ar', halls.ar]]))
    test(`comes a closed poll and one that is named as still open, without a file (${lang})`, async (t) => {
      const running = await server(t, null);
      const desk = new Desk(await (await place.context(t)).page());
      await desk.page.open(running.startPageUrl());
      await desk.sees('a workshop can be made', () => !!document.querySelector('[data-act="new-workshop"]'));
      await desk.setsLanguage(lang);
      await makeWorkshop(desk, running, hall);
      const stage = await Stage.open(await place.context(t), running);
      await stage.seesLanguage(lang);

      const first = await opensList(desk, hall.first);
      const phone = await Phone.open(await place.context(t), running, { group: 'g1' });
      const others = await voters(
        t,
        running,
        Array.from({ length: 19 }, (_, index) => `g${(index % 3) + 1}`),
      );
      await phone.seesVote(hall.questions[0]);
      await phone.votes({ choice: 'o2' });
      others.forEach((voter, index) => voter.cast(first, { choice: index < 12 ? 'o2' : 'o1' }));
      await Promise.all(others.map((voter) => voter.settled()));
      await desk.closes();
      await desk.reveals();
      await stage.showsCounts({ o1: 7, o2: 13, o3: 0 });

      const second = await opensList(desk, hall.second);
      await phone.seesVote(hall.questions[1]);
      await phone.votes({ choice: 'o1' });
      // The room goes back to the first result, and forgets the vote that goes on.
      await desk.selects(first);
      await desk.presses('show-item');
      await stage.shows({ item: first });
      await desk.sees(
        'the desk names at its top the vote that is still open',
        (id, question) => document.querySelector(`[data-still-open="${id}"]`)?.textContent.includes(question),
        second,
        hall.questions[1],
      );
      await phone.sees(
        'the phone keeps its receipt, and the way to what the wall shows',
        (id) =>
          !!document.querySelector('main [data-state="counted"]') && !!document.querySelector(`[data-item="${id}"]`),
        first,
      );

      // Opening again what the room has seen asks first, and hides the result.
      await desk.presses('open-again');
      await desk.click('[data-dialog="reopen"] [data-act="cancel"]');
      await desk.seesStatus('closed');

      const items = await running
        .results()
        .then(({ items: all }) => Object.fromEntries(all.map((one) => [one.id, one])));
      const { decision, winners } = items[first].rounds[0].result;
      assert.deepEqual([decision.is, winners], ['opinion', ['o2']], 'a pasted question is a poll');
      assert.equal(items[second].rounds[0].status, 'open');

      const projects = Array.from({ length: 26 }, (_, i) => `${i + 1}. ${hall.project} ${String.fromCharCode(65 + i)}`);
      const third = await opensList(desk, [hall.questions[2], ...projects].join('\n'));
      others.forEach((voter, i) => voter.cast(third, { choice: `o${i + 1}` }));
      await Promise.all(others.map((voter) => voter.settled()));
      await desk.closes();
      await desk.reveals();
      await stage.shows({ item: third, view: 'closed' });
      await desk.presses('page-next');
      await stage.seesPage(2);

      const fourth = await opensNewVote(desk, { question: hall.questions[3], method: 'words', results: 'hidden' });
      await stage.shows({ status: 'open', view: 'hidden' });
      others.forEach((voter, i) => voter.cast(fourth, { words: [i === 0 ? 'kaputt' : 'strong'] }));
      await Promise.all(others.map((voter) => voter.settled()));
      await desk.closes();
      await desk.reveals();
      const onWall = (word) => stage.page.eval((wanted) => document.body.innerText.includes(wanted), word);
      await until('the word is on the wall', () => onWall('kaputt'));
      await desk.click('[data-act="cover"][data-word="kaputt"]');
      await until('the word is off the wall', async () => !(await onWall('kaputt')));
      assert.ok(await onWall('strong'));

      await desk.strikes('l');
      await desk.sees('the door is locked', () => !!document.querySelector('[data-door="locked"]'));
    });
});

inEachEngine(
  'a workshop that is made at the desk',
  (place) => {
    test('comes onto a wall that no room needs, and gets an analysis and a vote that answers it', async (t) => {
      const running = await server(t, null),
        context = await place.context(t),
        desk = new Desk(await context.page());
      const makes = async (title) => {
        await desk.page.open(running.startPageUrl());
        await desk.click('[data-act="blank"]');
        await desk.page.type('[data-field="title"]', title);
        await desk.click('[data-act="new-workshop"]');
        await desk.sees('the desk is there', () => document.body.dataset.view === 'cockpit');
        running.useWorkshop((await running.workshops()).find((one) => JSON.stringify(one.title).includes(title)));
      };
      await makes('Rehearsal');
      const stage = await Stage.open(context, running);
      await stage.shows({ view: 'join' });
      await makes('Today');
      await stage.sees('the wall went along', () => document.title.includes('Today'));
      await voters(t, running, [null]);

      await addsItem(desk, 'swot');
      await desk.page.type('[data-field="title"]', 'Where we stand');
      await desk.click('[data-act="add-row-weaknesses"]');
      await desk.page.type('[data-field="weaknesses"]', 'What do we lack?');
      for (const name of ['prompts', 'prompt-w1']) await desk.click(`[data-act="${name}"]`);
      await desk.sees('the prompt is a placeholder', () => {
        const { value, placeholder } = document.querySelector('[data-field="weaknesses"]');
        return value === '' && placeholder === 'What do we lack?';
      });
      await desk.page.type('[data-field="weaknesses"]', 'No tests');
      await saves(desk);
      const id = await addsVote(desk, { list: 'Which?\nFair\nLab' });
      await unfolds(desk, 'note');
      await desk.page.type('[data-field="note"]', 'This year');
      await desk.click('[data-option-row="o2"] [data-act="option-details"]');
      await desk.page.type('[data-field="detail"]', 'For all');
      await desk.click('[data-answers="w1"]');
      await desk.click('[data-act="purpose-selection"]');
      await desk.picks('[data-field="tie_break"]', 'order');
      await saves(desk);
      if (onlyInChromium(place, 'accessibility')) assert.deepEqual(await violations(desk.page), []);
      await entersMode(desk, 'present');
      await desk.opens(id);
      await stage.showsTurnout(0, 1);
      const [swot, vote] = (await facilitator(t, running)).welcome.workshop.items;
      assert.deepEqual(swot.lines.weaknesses, [{ id: 'w1', text: 'No tests' }]);
      assert.deepEqual([vote.note, vote.params.tie_break], ['This year', 'order']);
      assert.deepEqual(vote.options, [
        { id: 'o1', text: 'Fair' },
        { id: 'o2', text: 'Lab', detail: 'For all', answers: ['w1'] },
      ]);

      const today = running.code;
      await makes('Tomorrow');
      assert.equal(await stage.page.eval(() => location.pathname), `/stage/${today}`, 'a room keeps its wall');
    });
  },
  few('chromium'),
);
