// Ideas become the options of a vote, its winners go to working groups and to a new vote, and raised hands join that vote.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agendaOf } from '../support/agenda.mjs';
import { violations } from './room/axe.mjs';
import { byKeys, optionsOn, textsOf } from './room/day.mjs';
import { Desk, Stage } from './room/people.mjs';
import { sampled } from './room/sampling.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

const ideas = [
  ['مختبر فحص', 'تدريب الشباب', 'سوق إلكتروني'],
  ['إنشاء مختبر للفحص', 'تدريب الشباب', 'تمويل الآلات'],
  ['مختبر فحص', 'معرض سنوي', 'شراء جماعي'],
  ['علامة تجارية', 'سوق إلكتروني'],
  [],
];

const QUESTION = 'ما الذي ينقص قطاعنا؟';
const agenda = agendaOf(
  [
    { id: 'ideas', title: QUESTION, method: 'words', as: 'cards', params: { max_words: 3 } },
    { id: 'priorities', title: 'أولوياتنا', method: 'dots', params: { dots: 5, cap: 3, seats: 5 }, carries: 'ideas' },
    { id: 'tables', title: 'مشاريعنا', method: 'sheets', carries: 'priorities' },
  ].map((item) => ({ kind: 'vote', ...item })),
  { languages: ['ar', 'en', 'fr', 'es'] },
);

inEachEngine(
  'the form for the next ballot',
  (place) => {
    test('is named after a tie that it must settle, and lists the tied options first', async (t) => {
      const options = ['a', 'b', 'c'].map((id) => ({ id, text: `Topic ${id}` })),
        priorities = { id: 'priorities', title: 'Priorities', method: 'dots', options, params: { dots: 5, seats: 2 } },
        running = await server(t, agendaOf([{ kind: 'vote', ...priorities }, agenda.items[2]])),
        other = await facilitator(t, running),
        [voter] = await voters(t, running, [null]);
      await other.act('open', { item: 'priorities' });
      voter.cast('priorities', { points: { a: 3, b: 1, c: 1 } });
      await voter.settled();
      for (const command of ['close', 'reveal']) await other.act(command, { item: 'priorities' });
      const desk = await Desk.open(await place.context(t), running);
      await desk.setsLanguage('en');
      await desk.seesTextIn('.acts-main', 'Settle the tie');
      await desk.click('.acts-main [data-act="carry"]');
      await desk.seesTextIn('#next-ballot-title', 'Settle the tie');
      assert.deepEqual(await textsOf(desk.page, '.next-ballot-text textarea'), ['Topic b', 'Topic c', 'Topic a']);
    });

    test('takes edited ideas, doubles a working group, and makes a vote that counts raised hands', async (t) => {
      const running = await server(t, agenda),
        other = await facilitator(t, running),
        hall = await voters(t, running, Array(ideas.length).fill(null)),
        context = await place.context(t),
        stage = await Stage.open(context, running),
        desk = await Desk.open(context, running);
      const vote = async (item, ballotOf) => {
        hall.forEach((voter, index) => voter.cast(item, ballotOf(index)));
        await Promise.all(hall.map((voter) => voter.settled()));
      };
      const { goesOn, closes, reveals, asksWhat } = byKeys(desk, stage);

      await desk.selects('priorities');
      await desk.seesTextIn('.acts-main [data-act="next"]', QUESTION);
      await desk.opens('ideas');
      await vote('ideas', (index) => (ideas[index].length > 0 ? { words: ideas[index] } : {}));
      await closes();
      await other.act('sort', {
        item: 'ideas',
        options: ['مختبر فحص', 'إنشاء مختبر للفحص'],
        what: { topic: 'alike', new: true },
      });
      await reveals();

      await asksWhat();
      const [first, ...rest] = await textsOf(desk.page, '.next-ballot-text textarea');
      assert.deepEqual([first, rest.length], ['مختبر فحص', 6]);
      for (const lang of sampled(['en', 'fr', 'es', 'ar'], ['es', 'ar'])) {
        await desk.setsLanguage(lang);
        assert.deepEqual(await violations(desk.page), [], lang);
      }
      // One is left out, another one gets better words; the source of both stays.
      await desk.tabTo('[data-option^="معرض"] [type=checkbox]');
      await desk.page.press('Space');
      await desk.page.type('[data-option^="سوق"] textarea', ' مشترك');
      await desk.page.press('Tab');
      await goesOn({ item: 'priorities' });
      const { options } = (await running.log('jsonl'))
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line))
        .find(({ type }) => type === 'replace').what;
      assert.equal(options.length, 6);
      assert.deepEqual(options[0].from[0].options.length, 2);
      assert.ok(
        options.some(({ text, from }) => text === 'سوق إلكتروني مشترك' && from[0].options[0].startsWith('سوق')),
      );

      await goesOn({ status: 'open' });
      const [best, ...others] = await optionsOn(desk);
      await vote('priorities', (index) => ({ points: { [best]: 3, [others[index % 4]]: 2 } }));
      await closes();
      await reveals();
      await asksWhat();
      assert.deepEqual(await textsOf(desk.page, '.next-ballot-row[data-ticked] .next-ballot-number'), [
        '1',
        '2',
        '3',
        '4',
        '5',
      ]);
      await desk.click('.next-ballot-row[data-ticked] [data-act="carry-twice"]');
      await goesOn({ item: 'tables' });
      const tables = (await facilitator(t, running)).welcome.workshop.items.find(({ id }) => id === 'tables');
      assert.deepEqual(
        tables.options.map(({ from }) => from[0].options[0] === best),
        [true, true, false, false, false, false],
      );

      await desk.selects('priorities');
      await desk.presses('carry');
      await desk.picks('[data-field="carry-into"]', ''); // a new vote
      await desk.picks('[data-field="carry-method"]', 'plurality');
      await desk.presses('carry-take');
      await desk.sees(
        'the new vote',
        () => !/^(priorities|tables)$/.test(document.querySelector('[data-item-now]').dataset.itemNow),
      );
      await goesOn({ status: 'open' });

      const item = await desk.page.eval(() => document.querySelector('[data-item-now]').dataset.itemNow);
      const [one, two] = await optionsOn(desk);
      await vote(item, () => ({ choice: one }));
      for (const button of ['.menu:has([data-act="hands"]) summary', '[data-act="hands"]']) {
        await desk.tabTo(button);
        await desk.page.press('Enter');
      }
      const types = async (option, count) => {
        await desk.page.type(`[data-field="hands-${option}"]`, count);
        await desk.page.press('Enter');
      };
      await types(two, '14');
      await stage.showsTurnout(19, 19);
      await types(two, '12');
      await stage.showsTurnout(17, 17);
      await desk.sees('the number is kept', () =>
        /12.*✓/su.test(
          [...document.querySelectorAll('.hands-list li')]
            .map((row) => row.querySelector('input').value + row.lastElementChild.textContent)
            .join(' '),
        ),
      );
      assert.deepEqual(await violations(desk.page), []);
      await desk.click('[data-act="tablet"]');
      // Its key is in the QR picture alone, since a desk may be mirrored on the wall; without it the address is a phone's.
      assert.doesNotMatch((await textsOf(desk.page, '[data-dialog="tablet"]'))[0], /http|tablet=/u);
      await desk.page.press('Escape');
      const [said] = await textsOf(stage.page, '.turnout-channels');
      assert.match(said, /5.*12/u);
      assert.deepEqual(await textsOf(desk.page, '[data-part="turnout"][data-voted="17"] [data-part="channels"]'), [
        said,
      ]);
      await desk.click(`[data-field="hands-${two}"]`); // Space goes on from a field for hands too
      await closes();
      const { rounds } = (await running.results()).items.find(({ id }) => id === item);
      assert.deepEqual([rounds[0].result.scores[one], rounds[0].result.scores[two]], [5, 12]);
    });
  },
  // The other drivers send keys to a console window that has lost the focus to the projector's, so controls ignore them.
  ['chromium'],
);
