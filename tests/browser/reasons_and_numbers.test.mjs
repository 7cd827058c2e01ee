// Hearing reasons after a close result, and asking for a number.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agendaOf, poll } from '../support/agenda.mjs';
import { connect } from '../support/client.mjs';
import { violationsWherePossible } from './room/axe.mjs';
import { addsItem, saves } from './room/editor.mjs';
import { Desk, Phone, Stage } from './room/people.mjs';
import { atEnd, facilitator, inEachEngine, server } from './room/suite.mjs';

async function room(place, t, items) {
  const running = await server(t, agendaOf(items)),
    others = await Promise.all(Array.from({ length: 7 }, () => connect(running))),
    [desk, stage, phone] = await Promise.all(
      [Desk, Stage, Phone].map(async (page) =>
        page.open(await place.context(t, { still: true }), running, { lang: 'en' }),
      ),
    );
  await desk.setsLanguage('en');
  atEnd(t, () => others.forEach((voter) => voter.close()));
  async function cast(item, round, ballots) {
    for (const [at, ballot] of ballots.entries())
      assert.equal((await others[at].request({ type: 'cast', item, round, ballot })).type, 'receipt');
  }
  return { running, remote: await facilitator(t, running), desk, stage, phone, cast };
}

const OPEN_AGAIN = '.agenda-item[data-item="first"][data-status="open"]';
const choices = (letters) => [...letters].map((choice) => ({ choice }));

inEachEngine('reasons and numbers', (place) => {
  test('a close result leads to reasons and a second round, and only the console says that it was close', async (t) => {
    const { remote, desk, stage, phone, cast } = await room(place, t, [
      poll('first', { decides: true, results: 'live' }),
    ]);
    await desk.opens('first');
    await cast('first', 1, choices('aaaabbb'));
    await desk.closes();
    await desk.seesTextIn('[data-part="close-result"]', 'One voter could change that');
    await stage.shows({ item: 'first', view: 'closed' });
    for (const { page } of [stage, phone])
      assert.doesNotMatch(await page.eval(() => document.body.innerText), /One voter/);

    await desk.click('[data-act="reasons-and-vote"]');
    await phone.sees('the form for reasons', () => !!document.querySelector('.reason-entry'));
    await phone.page.type('[data-word="0"]', '<b>It is cheaper</b>');
    await phone.send();
    await phone.seesTextIn('.hint', 'Choose the option and the side');
    assert.deepEqual(await violationsWherePossible(phone.page), []);
    await phone.votes({ words: ['', 'Nobody can run it'], categories: ['for:b', 'against:a'] });
    await desk.closes();
    await desk.reveals();
    await stage.seesTextIn('#scene', 'Nobody can run it');
    assert.deepEqual(await violationsWherePossible(stage.page), []);

    // One press shows the other option's reasons, and the next opens the second round.
    const pressesUntil = (selector) =>
      desk.keyUntil({ key: ' ', code: 'Space' }, () =>
        desk.page.eval((where) => !!document.querySelector(where), selector),
      );
    await desk.sees('the options come next', () => !!document.querySelector('.acts-main [data-act="turn"]'));
    await pressesUntil('.acts-main [data-act="vote-again"]');
    await pressesUntil(OPEN_AGAIN);
    await phone.seesTextIn('[data-option="b"] .option-reasons', '<b>It is cheaper</b>');
    await cast('first', 2, choices('abbbbbb'));
    await remote.act('close', { item: 'first' });
    await stage.shows({ item: 'first', view: 'closed' });
    assert.deepEqual(await stage.counts(), { a: '1', b: '6' });
    await stage.sees('the first round is drawn too', () => !!document.querySelector('#scene .chart .before'));
  });

  test('a number question is made in the editor, and a wrong answer stays in its field', async (t) => {
    const { running, remote, desk, stage, phone, cast } = await room(place, t, []),
      id = await addsItem(desk, 'number');
    for (const [name, text] of Object.entries({ question: 'How many?', unit: 'employees', max: '500' }))
      await desk.fills(`[data-field="${name}"]`, text);
    await saves(desk);
    await remote.act('open', { item: id });
    await remote.act('reveal', { item: id });
    await phone.seesPaper();
    for (const [typed, message] of Object.entries({
      900: 'highest possible answer is 500',
      some: 'Enter one number',
    })) {
      await phone.fills('[data-field="number"]', typed);
      await phone.send();
      await phone.seesTextIn('#number-problem', message);
      assert.equal(await phone.valueIn('[data-field="number"]'), typed);
    }
    assert.deepEqual(await violationsWherePossible(phone.page), []);
    await phone.fills('[data-field="number"]', '١٢');
    await phone.seesTextIn('[data-action="send"]', 'Submit: 12 employees');
    await phone.votes({});
    await stage.seesTextIn('#scene', 'Results appear when voting closes');
    await phone.seesTextIn('body', 'Results appear when voting closes');
    await cast(
      id,
      1,
      [3, 5, 20, 400].map((number) => ({ number })),
    );
    await remote.act('close', { item: id });
    await stage.seesTextIn('[data-fact="median"]', '12');
    assert.deepEqual(await violationsWherePossible(stage.page), []);
    assert.equal((await running.results()).items[0].rounds[0].ballots, 5);
  });

  test('a number question that was closed unanswered shows no empty result after reopening', async (t) => {
    const year = poll('year', { method: 'number', options: [{ id: 'n', text: '#' }], results: 'live' }),
      { remote, desk, stage, phone } = await room(place, t, [{ ...year, params: { min: 0, max: 3000 } }]);
    for (const command of ['open', 'close', 'open']) await remote.act(command, { item: 'year' });
    await phone.seesPaper();
    await phone.fills('[data-field="number"]', '1998');
    await phone.votes({});
    await stage.seesTextIn('#scene', 'Results appear when voting closes');
    await desk.seesTextIn('.now-head', 'needs at least 5 answers');
    await phone.seesTextIn('body', 'Results appear when voting closes');
    assert.doesNotMatch(await phone.page.eval(() => document.body.innerText), /No votes counted|at least 5/);
  });
});
