// One press for each step: moving on closes a poll, and a decision that everyone has voted in closes at once.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agendaOf, poll } from '../support/agenda.mjs';
import { Desk } from './room/people.mjs';
import { errorsOf } from './room/skipped_checks.mjs';
import { inEachEngine, server, voters } from './room/suite.mjs';

const LIVE = { results: 'live', batch: 1 };

const pressesMain = (desk, act) => desk.click(`.acts-main [data-act="${act}"]`);

const seesStatuses = (desk, wanted) =>
  desk.sees(
    `the votes are ${wanted}`,
    (all) => [...document.querySelectorAll('.agenda-item')].map(({ dataset }) => dataset.status).join(' ') === all,
    wanted,
  );

inEachEngine('moving on', (place) => {
  test('closes a poll, unless the facilitator leaves it open or only looks back', async (t) => {
    const running = await server(
        t,
        agendaOf([...'abcd'].map((id) => poll(id, { ...LIVE, title: `Poll ${id}`, decides: false }))),
      ),
      desk = await Desk.open(await place.context(t), running);
    await pressesMain(desk, 'open');
    await desk.seesStatus('open');
    // The second click of a double click.
    await desk.page.eval(() =>
      document
        .querySelector('.acts-main > .button')
        .dispatchEvent(new MouseEvent('click', { detail: 2, bubbles: true })),
    );
    for (const act of ['next', 'open', 'leave-open', 'open']) await desk.presses(act);
    await seesStatuses(desk, 'closed open open waiting');
    await desk.presses('previous');
    await desk.seesTextIn('[data-still-open="c"]', 'Poll c');
    await desk.presses('forward');
    await seesStatuses(desk, 'closed closed open waiting');
    await desk.opens('d');
    await seesStatuses(desk, 'closed closed closed open');
  });

  test('asks only while a vote is missing, and offers to settle tied priorities before Results', async (t) => {
    const running = await server(
        t,
        agendaOf([poll('first', { ...LIVE, method: 'dots', role: 'priorities', params: { dots: 3, seats: 1 } })]),
      ),
      [one, other] = await voters(t, running, [null, null]),
      desk = await Desk.open(await place.context(t), running);
    await desk.setsLanguage('en');
    await pressesMain(desk, 'open');
    await desk.seesStatus('open');
    one.cast('first', { points: { a: 3 } });
    await desk.seesTextIn('.acts-main', '1 has not voted');
    await pressesMain(desk, 'close');
    await desk.presses('cancel-close');
    other.cast('first', { points: { b: 3 } });
    await desk.seesTextIn('.acts-main', 'Everyone has voted');
    await pressesMain(desk, 'close');
    await desk.seesTextIn('.acts-main', 'Settle the tie');
    await pressesMain(desk, 'carry');
    await desk.seesTextIn('.acts-main', 'Settle the tie first');
    await desk.presses('carry-pass');
    await pressesMain(desk, 'to-records');
    await desk.sees('Results is shown', () => document.body.dataset.mode === 'results');
    assert.deepEqual(errorsOf(desk.page), []);
  });
});
