// The room writes its own ballot: a day that was made in one press, ideas that become options, what was adopted that becomes the next vote,
// and raised hands that are corrected once. The keyboard alone leads through it.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { violations } from './room/axe.mjs';
import { byKeys, opensDay, optionsOn, textsOf } from './room/day.mjs';
import { sampled } from './room/sampling.mjs';
import { facilitator, inEachEngine } from './room/suite.mjs';

const ideas = [
  ['مختبر فحص', 'تدريب الشباب', 'سوق إلكتروني'],
  ['إنشاء مختبر للفحص', 'تدريب الشباب', 'تمويل الآلات'],
  ['مختبر فحص', 'معرض سنوي', 'شراء جماعي'],
  ['علامة تجارية', 'سوق إلكتروني'],
  [],
];

inEachEngine(
  'the cluster strategy day',
  (place) => {
    test('goes from the lobby to a decision on the room’s own ideas, with the hands of those who have no phone', async (t) => {
      const { running, desk, stage, hall } = await opensDay(t, place, ideas.length),
        other = await facilitator(t, running);
      const vote = async (item, ballotOf) => {
        hall.forEach((voter, index) => voter.cast(item, ballotOf(index)));
        await Promise.all(hall.map((voter) => voter.settled()));
      };
      const { goesOn, closes, reveals, asksWhat } = byKeys(desk, stage);

      await desk.selects('priorities');
      await desk.sees('the main button leads to where the options come from', () =>
        document.querySelector('.acts-main [data-act="next"]')?.textContent.includes('ما الذي ينقص قطاعنا؟'),
      );
      await desk.selects('welcome');
      for (const item of ['welcome', 'swot', 'questions', 'room-swot']) await goesOn({ item });
      await desk.presses('forward');
      await stage.shows({ item: 'ideas' });
      await goesOn({ status: 'open' });
      await vote('ideas', (index) => (ideas[index].length > 0 ? { words: ideas[index] } : {}));
      await closes();
      await other.act('merge', { item: 'ideas', options: ['مختبر فحص', 'إنشاء مختبر للفحص'] });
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
      await desk.picks('[data-field="carry-into"]', ''); // a vote that is made on the spot, and not the one that waits
      await desk.picks('[data-field="carry-method"]', 'plurality');
      await goesOn({ status: 'waiting' });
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
