// The controls of Vote again, Duplicate and Adopt both. tests/plan/rounds_search.test.mjs checks the states that they lead to.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agendaOf, poll } from '../support/agenda.mjs';
import { Desk, Phone, Stage } from './room/people.mjs';
import { errorsOf } from './room/skipped_checks.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

const NAMES = ['Laboratory', 'School', 'Water'];
const priorities = poll('vote', {
  ...{ title: 'What comes first?', role: 'priorities', results: 'live', method: 'dots' },
  params: { dots: 3, seats: 2 },
  options: NAMES.map((text) => ({ id: text.toLowerCase(), text })),
});

async function openRoom(place, t) {
  const running = await server(t, agendaOf([priorities])),
    desk = await Desk.open(await place.context(t), running);
  await desk.setsLanguage('en');
  await desk.opens('vote');
  return { running, desk, stage: await Stage.open(await place.context(t), running) };
}

const itemsOf = async (t, running) => (await facilitator(t, running)).welcome.workshop.items;

inEachEngine('Vote again', (place) => {
  test('a test ballot is annulled, and an unsent ballot moves to the vote with a new option', async (t) => {
    const { running, desk, stage } = await openRoom(place, t),
      phone = await Phone.open(await place.context(t), running);
    await phone.setsLanguage('en');
    await phone.votes({ points: { water: 3 } });
    await stage.seesTextIn('#wall', '1 of 1');

    await desk.presses('round');
    await desk.click('[data-dialog="round"] [data-act="round-sure"]');
    await desk.seesTextIn('[data-dialog="round"]', 'Choose');
    await desk.click('[data-act="again-test"]');
    await desk.seesTextIn('[data-part="test-phone"]', 'a clean start removes the phone');
    await desk.click('[data-dialog="round"] [data-act="clean-start"]');
    await desk.seesTextIn('[data-dialog="clean-start"]', 'votes (1)');
    await desk.click('[data-dialog="clean-start"] [data-act="cancel"]');
    await desk.presses('round');
    await desk.click('[data-act="again-test"]');
    await desk.click('[data-dialog="round"] [data-act="round-sure"]');
    await stage.shows({ status: 'open', round: '2' });
    await phone.seesTextIn('[data-notice="repeated"]', 'The earlier vote was annulled');
    await phone.marks({ points: { school: 1 } });
    for (const voter of await voters(t, running, [null, null]))
      voter.cast('vote', { points: { water: 1 } }, { round: 2 });
    await desk.seesTextIn('[data-part="turnout"]', '2 of 3');

    await desk.presses('round');
    await desk.seesTextIn('[data-dialog="round"]', 'Ballots cast: 2');
    await desk.click('[data-act="again-options"]');
    await desk.fills('[data-field="new-options"]', 'مدرسة\nمدرسة');
    await desk.click('[data-dialog="round"] [data-act="round-sure"]');
    await desk.sees('an English error that begins with Arabic text runs from left to right', () => {
      const text = document.querySelector('[data-dialog="round"] [role="alert"]:not(:empty)')?.firstChild;
      function leftOf(at) {
        const range = new Range();
        range.setStart(text, at);
        range.setEnd(text, at + 1);
        return range.getBoundingClientRect().left;
      }
      return !!text && leftOf(text.data.indexOf('مدرسة')) < leftOf(text.data.indexOf('is on the list twice'));
    });
    await desk.fills('[data-field="new-options"]', [...NAMES, '٤- Insurance'].join('\n'));
    await desk.page.press('Escape');
    await desk.presses('round');
    await desk.click('[data-act="again-options"]');
    assert.match(await desk.valueIn('[data-field="new-options"]'), /Insurance/, 'Escape keeps the edited list');
    await desk.click('[data-dialog="round"] [data-act="round-sure"]');
    await phone.seesTextIn('main', 'Insurance');
    await phone.seesTextIn('[data-notice="repeated"]', 'The options changed');
    await phone.seesTextIn('[data-option="school"] [data-points]', '1');
    await desk.seesTextIn('[data-act="select"][data-item="vote"]', 'Annulled');
    const [replacement, replaced] = (await itemsOf(t, running)).sort((a, b) => !!a.replaced_by - !!b.replaced_by);
    assert.deepEqual(
      [replacement.status, replacement.options.map(({ text }) => text), replacement.rounds[0].ballots],
      ['open', [...NAMES, 'Insurance'], 0],
    );
    assert.deepEqual([replaced.replaced_by, replaced.stands], [replacement.id, undefined]);
    assert.deepEqual(
      [desk, stage, phone].flatMap(({ page }) => errorsOf(page)),
      [],
    );
  });

  test('both tied priorities are adopted, and Duplicate asks whether the vote is held again', async (t) => {
    const { running, desk, stage } = await openRoom(place, t),
      room = await voters(t, running, [null, null]),
      phone = await Phone.open(await place.context(t), running);
    await phone.setsLanguage('en');
    room[0].cast('vote', { points: { laboratory: 2, school: 1 } });
    room[1].cast('vote', { points: { laboratory: 2, water: 1 } });
    await Promise.all(room.map((voter) => voter.settled()));
    await desk.closes();
    await stage.showsCounts({ laboratory: 4, school: 1, water: 1 });
    await desk.seesTextIn('.acts-main > .button', 'Settle the tie');
    await desk.click('.acts-main > .button');
    await desk.click('[data-act="adopt-all"]');
    await stage.seesTextIn('#wall', 'All tied options were adopted');
    await phone.seesTextIn('#status', 'All tied options were adopted');
    await desk.presses('open-again');
    await desk.seesTextIn('[data-dialog="reopen"]', 'withdraws your decision on the tie');
    await desk.click('[data-dialog="reopen"] [data-act="cancel"]');

    await desk.switchesTo('prepare');
    await desk.click('[data-act="duplicate-item"]');
    await desk.click('[data-act="duplicate-instead"]');
    await desk.seesTextIn('[data-dialog="round"]', 'Vote again');
    assert.equal((await itemsOf(t, running)).length, 1);
  });
});
