// The whole afternoon, from the lobby to the plan: what the room writes becomes its ballot, phones, a tablet and raised hands vote on it, six
// tables write projects on real phones, the room chooses and helps, and the strategy stands on the wall, on every phone and in each file, with
// totals that add up.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { compareRounds } from '../../web/recount/compare.js';
import { replay } from '../../web/recount/replay.js';
import { violationsWherePossible } from './room/axe.mjs';
import { byKeys, opensDay, optionsOn } from './room/day.mjs';
import { Phone } from './room/people.mjs';
import { few } from './room/sampling.mjs';
import { settle } from './room/settle.mjs';
import { facilitator, inEachEngine } from './room/suite.mjs';
import { bytes, named, numberOf, sheetsOf, tableOf } from './room/taken_home.mjs';

const twins = ['مختبر فحص', 'إنشاء مختبر للفحص'];
const ideas = [...twins, 'تدريب الشباب', 'متجر مشترك', 'علامة تجارية', 'تمويل الآلات', 'معالجة المياه'];
const downloads = ['report.html', 'plan.docx', 'log.xlsx', 'log.csv', 'log.jsonl', 'hand-over.zip'];

/** Puts the two that say the same into one stack, by keys alone. */
async function joinsTwins(desk, stage) {
  await desk.keyUntil({ key: ' ', code: 'Space', stays: true }, () =>
    desk.page.eval(() => !!document.querySelector('[data-dialog="sort"]')),
  );
  await desk.makesTopic(twins);
  await stage.sees('two ideas are one stack', () => document.querySelectorAll('.card[data-pile]').length === 1);
  await desk.page.press('Escape');
}

/** What a vote's options have in the rows that count, one column for each. */
const columnSums = (rows, many) =>
  Array.from({ length: many }, (_, at) => rows.reduce((sum, row) => sum + Number(row[at + 1] || 0), 0));

inEachEngine(
  'a day that ends with a plan',
  (place) => {
    test('tables write on phones, the room chooses and helps, and the plan says it everywhere', async (t) => {
      const { running, desk, stage, hall } = await opensDay(t, place, ideas.length),
        byWire = await facilitator(t, running);
      const { goesOn, closes, reveals, asksWhat, showsPoster } = byKeys(desk, stage);
      const vote = async (item, ballotOf) => {
        hall.forEach((voter, index) => voter.cast(item, ballotOf(index)));
        await Promise.all(hall.map((voter) => voter.settled()));
      };
      for (const item of ['welcome', 'swot', 'questions', 'room-swot']) await goesOn({ item });
      await desk.presses('forward');
      await stage.shows({ item: 'ideas' });
      await goesOn({ status: 'open' });
      await vote('ideas', (index) => ({ words: [ideas[index]] }));
      await closes();
      await reveals();
      await joinsTwins(desk, stage);
      await asksWhat();
      await goesOn({ item: 'priorities' });
      await goesOn({ status: 'open' });
      const order = await optionsOn(desk);
      assert.equal(order.length, ideas.length - 1);
      await vote('priorities', (index) => ({ points: { [order[0]]: 3, [order[index % 4 ? 1 : 2]]: 2 } }));
      const { pages } = await byWire.connection.waitFor('the welcome', ({ type }) => type === 'welcome');
      const tablet = new Phone(await (await place.context(t)).page());
      await tablet.page.open(running.address('phone') + new URL(pages.tablet.url).hash);
      await tablet.seesPaper();
      await tablet.marks({ points: { [order[3]]: 3, [order[4]]: 2 } });
      await tablet.send();
      await tablet.seesView('pass');
      await stage.showsTurnout(hall.length + 1, hall.length + 1);
      await closes();
      await reveals();
      await asksWhat();
      await desk.click('.next-ballot-row[data-ticked] [data-act="carry-twice"]'); // the first priority has two tables
      await goesOn({ item: 'tables' });
      await goesOn({ status: 'open' });

      // One table writes on a real phone, another one goes on where it stopped; the other tables' phones are not looked at.
      const phone = await Phone.open(await place.context(t), running);
      await phone.sees('the phone asks for the table', () => !!document.querySelector('main [data-option="1"]'));
      await phone.click('[data-option="1"]');
      await phone.presses('write');
      await phone.page.type('main textarea', 'شراء جهاز فحص');
      await phone.presses('next');
      await phone.page.type('main textarea', 'اتحاد الصناعات');
      await stage.sees('the tile says what the table writes', () =>
        document.querySelector('[data-table="1"]')?.textContent.includes('شراء جهاز فحص'),
      );
      const other = await Phone.open(await place.context(t), running);
      await other.sees('the phone asks for the table', () => !!document.querySelector('main [data-option="1"]'));
      await other.click('[data-option="1"]');
      await stage.sees('two answers are in', () => document.querySelector('[data-table="1"]')?.dataset.answers === '2');
      // The button may move when the answers arrive, and WebKit's driver does not wait for it to stop.
      await other.sees('it shows the answers so far', () => document.body.innerText.includes('اتحاد الصناعات'));
      await other.presses('write');
      await other.sees('it goes on at the third question', () =>
        document.querySelector('.pips [data-now]')?.matches(':nth-child(3)'),
      );
      // Its owner moves to the second table and writes there, with a day for it.
      for (let left = 5; left > 0; left--) await other.presses('next');
      for (const action of ['stop', 'move']) await other.presses(action);
      await other.sees('the buttons have rested', () => !document.querySelector('.resting'));
      await other.click('[data-option="2"]');
      await other.presses('write');
      await other.page.type('main textarea', 'دورات مسائية');
      for (let left = 4; left > 0; left--) await other.presses('next');
      await other.page.eval(() =>
        Object.assign(document.querySelector('[type="date"]'), { value: '2027-03-01' }).dispatchEvent(
          new Event('input'),
        ),
      );
      await other.presses('next');
      await stage.sees('two answers are in', () => document.querySelector('[data-table="2"]')?.dataset.answers === '2');
      const tables = await stage.page.eval(() =>
        [...document.querySelectorAll('.tile')].map(({ dataset }) => dataset.table),
      );
      assert.equal(tables.length, 6);
      for (const table of tables.slice(2)) {
        const writer = await Phone.open(await place.context(t), running);
        await writer.sees('the phone asks for the table', () => !!document.querySelector('main [data-option="1"]'));
        await writer.click(`[data-option="${table}"]`);
        await writer.presses('write');
        await writer.page.type('main textarea', `مشروع الطاولة ${table}`);
        await writer.presses('next');
      }
      await stage.sees('all six tables have written', () =>
        [...document.querySelectorAll('.tile')].every(({ dataset }) => Number(dataset.answers) > 0),
      );
      await closes();
      await reveals();

      // Each project is a poster of its own; then the room is asked which come first.
      await showsPoster('شراء جهاز فحص');
      await showsPoster('دورات مسائية');
      for (const table of tables.slice(2)) await showsPoster(`مشروع الطاولة ${table}`);
      await desk.seesTextIn('.button-act[data-act="carry-take"]', '6');
      await goesOn({ item: 'first' });
      await goesOn({ status: 'open' });
      const [machine] = await optionsOn(desk);
      await vote('first', () => ({ approve: [machine] }));
      await closes();
      await reveals();
      await asksWhat();
      await goesOn({ item: 'helpers' });
      await goesOn({ status: 'open' });
      await phone.givesName('ليلى (عيّنة)');
      await phone.seesPaper();
      await phone.click(`[data-option="${(await optionsOn(desk))[0]}"]`);
      await phone.send();
      await phone.seesState('counted');
      await closes();
      await reveals();

      // Hands go up once more, and the number is corrected.
      const title = 'هل نلتقي كل شهر؟',
        id = 'monthly',
        options = ['نعم', 'لا'].map((text, at) => ({ id: `o${at}`, text }));
      await byWire.act('add', { what: { id, kind: 'vote', method: 'plurality', title, options }, after: 'helpers' });
      await byWire.act('open', { item: id });
      await vote(id, (index) => ({ choice: options[index % 2].id }));
      for (const count of [9, 8]) await byWire.act('hands', { item: id, option: 'o0', count });
      await byWire.act('close', { item: id });
      await byWire.act('reveal', { item: id });
      await desk.selects(id);

      await goesOn({ view: 'plan' });
      await stage.sees('the plan has the project and who leads it', () => {
        const said = document.querySelector('#scene').textContent;
        return said.includes('شراء جهاز فحص') && said.includes('اتحاد الصناعات');
      });
      await settle(stage.page);
      assert.deepEqual(await violationsWherePossible(stage.page), []);
      assert.ok(await phone.sees('a way to the plan', () => document.querySelector('a[href^="/plan/"]')?.href));
      const page = await running.get(`/plan/${running.code}?lang=ar`);
      for (const said of ['شراء جهاز فحص', 'اتحاد الصناعات', 'دورات مسائية', 'آذار 2027', 'متطوع واحد'])
        assert.ok(page.includes(said), said);
      assert.ok(!page.includes('ليلى'), 'helpers are told as a number where everybody reads');

      const files = new Map();
      for (const name of downloads) files.set(name, (await bytes(running, `${name}?lang=ar`)).body);
      for (const name of ['plan.docx', 'log.xlsx', 'hand-over.zip'])
        assert.equal(files.get(name).subarray(0, 2).toString(), 'PK', name);
      assert.ok(files.get('report.html').includes('شراء جهاز فحص'));
      const results = await running.results(),
        verdicts = compareRounds(replay(files.get('log.jsonl').toString()), results);
      assert.ok(verdicts.length >= 6);
      for (const { item, differences } of verdicts) assert.deepEqual(differences, [], item);
      await (await facilitator(t, running)).act('agenda', { what: { languages: ['ar', 'en'] } });
      const table = await tableOf(running),
        sheet = named((await sheetsOf(running)).get('Ballots'));
      for (const [item, all] of [
        ['priorities', order],
        [id, options.map((option) => option.id)],
      ]) {
        const { scores } = results.items.find((one) => one.id === item).rounds[0].result;
        const wanted = all.map((option) => numberOf(scores[option] ?? 0));
        const counted = table.filter((row) => row.item === item && row.state === 'counted');
        assert.deepEqual(columnSums(counted, all.length), wanted, `${item} in the table`);
        const listed = sheet.filter((row) => row.Status === 'counted' && Object.values(row).includes(item));
        assert.deepEqual(columnSums(listed, all.length), wanted, `${item} in the sheets`);
      }
    });
  },
  few('chromium'),
);
