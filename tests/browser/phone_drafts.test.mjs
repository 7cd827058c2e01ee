// What a participant has entered is never lost without a question, and what could not be sent is named.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { until } from '../support/until.mjs';
import { agendaWith } from './phone/forms.mjs';
import { storedBallots } from './room/ballots.mjs';
import { Phone } from './room/phone.mjs';
import { recount } from './room/recount.mjs';
import { sampled } from './room/sampling.mjs';
import { errorsOf } from './room/skipped_checks.mjs';
import { facilitator, inEachEngine, server } from './room/suite.mjs';
import { randomOf } from './whole_workshop/scenario.mjs';

const SLIDE = { id: 'slide', kind: 'slide', title: 'A slide' };

async function phoneAt(place, t, name, change = {}) {
  const agenda = agendaWith(name);
  Object.assign(agenda.items[0], change);
  agenda.items.push(SLIDE, { ...SLIDE, id: 'later' });
  const running = await server(t, agenda),
    desk = await facilitator(t, running),
    phone = await Phone.open(await place.context(t), running, { group: 'tanneries', lang: 'en' });
  await phone.page.viewport(360, 640);
  await desk.act('open', { item: name });
  await phone.seesPaper();
  const ballots = () => storedBallots(running);
  return { running, desk, phone, ballots };
}

const isShown = (phone, selector) =>
  phone.page.eval((wanted) => [...document.querySelectorAll(wanted)].some((each) => each.checkVisibility()), selector);

async function fill(phone, selector, text) {
  await until(`${selector} is shown`, () => isShown(phone, selector));
  await phone.page.eval((wanted) => {
    const field = document.querySelector(wanted);
    field.focus();
    field.select();
  }, selector);
  await phone.page.typeAtCursor(text);
}

const fields = (phone) =>
  phone.page.eval(() => [...document.querySelectorAll('[data-word]')].map(({ value }) => value).filter(Boolean));
const hint = (phone) =>
  phone.sees('a hint is shown', () => document.querySelector('.hint-strong:not([hidden])')?.textContent);

inEachEngine('entered text', (place) => {
  for (const seed of sampled([...Array(20).keys()], [1, 2]))
    test(`survives any taps, reloads and language switches, unless a question was confirmed (seed ${seed})`, async (t) => {
      const name = seed % 2 ? 'ideas' : 'categories',
        { desk, phone, ballots } = await phoneAt(place, t, name),
        random = randomOf(seed),
        steps = [];
      await desk.act('questions', { mode: 'open' });
      await desk.act('show', { item: 'slide' });
      /** What the form must have when it is next shown, and what that is after "Keep my current ideas". */
      let entered = [],
        submitted = [];
      const seesForm = () =>
        phone.sees('the form or its receipt is shown', () =>
          /draft|counted/.test(document.querySelector('[data-paper="there"]')?.dataset.state),
        );
      const actions = {
        async type() {
          const count = await phone.page.eval(() => document.querySelectorAll('[data-word]:enabled').length),
            at = Math.floor(random.number(`field ${steps.length}`) * count),
            word = `فكرة${steps.length}x`;
          await phone.page.eval((index) => document.querySelectorAll('[data-word]:enabled')[index].focus(), at);
          await phone.page.press('End');
          await phone.page.typeAtCursor(word);
          entered.push(word);
        },
        async send() {
          await phone.send();
          if (entered.length === 0) return;
          await phone.seesState('counted');
          submitted = [...entered];
          const logged = (await ballots()).at(-1).ballot.words.join();
          for (const word of entered) assert.ok(logged.includes(word), `${word} is not in the log after ${steps}`);
        },
        async abstain() {
          const before = (await ballots()).length;
          await phone.presses('abstain');
          if (entered.length === 0) return phone.seesState('counted');
          await hint(phone);
          assert.equal((await ballots()).length, before, `abstained without a question after ${steps}`);
          if (random.number(`confirm ${steps.length}`) < 0.5) return undefined;
          await phone.presses('confirm');
          submitted = [...entered]; // even a confirmed abstention keeps the text for a change of mind
          return phone.seesState('counted');
        },
        async keep() {
          await phone.presses('keep');
          if (String(entered) === String(submitted) && (await phone.state()) === 'counted') return;
          assert.ok(await isShown(phone, '[data-action="confirm"]'), `no question after ${steps}`);
          await phone.presses('confirm');
          entered = [...submitted];
        },
        change: () => phone.takesUp(),
        async reload() {
          await phone.page.reload();
          await phone.isKnown();
          await phone.click(`.segment[data-item="${name}"]`); // an answered vote gives way to the slide
        },
        language: () => phone.setsLanguage(random.pick(`language ${steps.length}`, ['ar', 'en', 'fr'])),
        async group() {
          await phone.click('[data-action="change-group"]');
          await phone.joins(random.pick(`group ${steps.length}`, ['tanneries', 'designers']));
        },
        async questions() {
          await phone.click('[data-action="questions"]');
          await phone.click('[data-action="close-questions"]');
        },
        async slide() {
          await phone.click('.segment[data-item="slide"]');
          await phone.click(`.segment[data-item="${name}"]`);
        },
      };
      for (let step = 0; step < 30; step++) {
        const possible = ['reload', 'language', 'group', 'questions', 'slide'];
        for (const action of ['send', 'abstain', 'keep', 'change'])
          if (await isShown(phone, `[data-action="${action}"]`))
            possible.push(...Array(action === 'change' ? 6 : 2).fill(action));
        if (await isShown(phone, '[data-word]')) possible.push('type', 'type', 'type', 'type');
        steps.push(step === 0 ? 'type' : random.pick(`step ${step}`, possible));
        await actions[steps.at(-1)]();
        await seesForm();
        await phone.isKnown();
        await phone.sees(
          'nothing is on its way',
          () => !Object.keys(localStorage).some((key) => key.endsWith('.outbox')),
        );
        if (!(await isShown(phone, '[data-word]'))) continue;
        const shown = (await fields(phone)).join();
        for (const word of entered) assert.ok(shown.includes(word), `${word} is lost after ${steps}`);
      }
      assert.deepEqual(errorsOf(phone.page), []);
    });

  test('that is too long stays whole until it is shortened', async (t) => {
    const { phone, ballots } = await phoneAt(place, t, 'ideas'),
      text = `${'word '.repeat(24)}1500`;
    await fill(phone, '[data-word="0"]', text);
    await phone.send();
    assert.equal(await hint(phone), 'Shorten the text marked in red.');
    assert.deepEqual([await fields(phone), await ballots()], [[text], []]);
    await fill(phone, '[data-word="0"]', text.slice(5));
    await phone.send();
    await phone.seesState('counted');
    assert.deepEqual((await ballots())[0].ballot, { words: [text.slice(5)] });
  });

  test('that the close had to shorten is shown in full, without the ideas that arrived whole', async (t) => {
    const { desk, phone } = await phoneAt(place, t, 'ideas'),
      text = `${'word '.repeat(30)}end`;
    await fill(phone, '[data-word="0"]', 'A short idea');
    await fill(phone, '[data-word="1"]', text);
    await phone.isHeard();
    await desk.act('close', { item: 'ideas' });
    await phone.sees('the notice', () => document.body.innerText.includes('only its beginning was submitted'));
    const unsent = await phone.page.eval(() =>
      [...document.querySelectorAll('.slip[data-stamp="draft"] .slip-name')].map(({ textContent }) => textContent),
    );
    assert.deepEqual(unsent, [text]);
    await desk.act('open', { item: 'ideas' });
    await phone.page.reload();
    await phone.seesState('counted');
    await phone.presses('change');
    assert.deepEqual(await fields(phone), ['A short idea', text]);
  });

  test('that a new round interrupted can still be copied', async (t) => {
    const { desk, phone } = await phoneAt(place, t, 'ideas');
    await fill(phone, '[data-word="0"]', 'An unfinished idea');
    await desk.act('close', { item: 'ideas', collect: false });
    for (const command of ['round', 'open']) await desk.act(command, { item: 'ideas' });
    await phone.sees(
      'the text is above the new form',
      () =>
        document.querySelector('[data-view="vote"]') &&
        document.querySelector('.missed-text')?.textContent === 'An unfinished idea',
    );
  });

  test('that missed the close is named after the next ballot, and among the receipts', async (t) => {
    const { desk, phone } = await phoneAt(place, t, 'choice');
    await phone.marks({ choice: 'lab' });
    await desk.act('add', { what: { ...agendaWith('choice').items[0], id: 'next', title: 'Next' } });
    await desk.act('open', { item: 'next' });
    await desk.act('close', { item: 'choice', collect: false });
    await phone.seesVote('Next');
    assert.ok(!(await isShown(phone, '[data-missed]')), 'nothing moves the buttons of an empty ballot');
    await phone.votes({ choice: 'lab' });
    await until('the notice is shown', () => isShown(phone, '[data-missed="choice"]'));
    await phone.opensReceipts();
    await until('the receipts name it', () => isShown(phone, '[data-no-receipt="choice"]'));
  });

  test('for a name survives a reload, and Submit takes it', async (t) => {
    const { running, phone } = await phoneAt(place, t, 'named');
    await phone.marks({ choice: 'lab' });
    await phone.send();
    assert.equal(await hint(phone), 'Enter your name first.');
    await phone.page.typeAtCursor('Sample voter'); // the field has the focus
    await phone.page.reload();
    await phone.isKnown();
    await phone.send();
    await phone.seesState('counted');
    assert.equal(
      recount(await running.log('jsonl')).entries.findLast(({ type }) => type === 'join').name,
      'Sample voter',
    );
  });
});

inEachEngine('a choice', (place) => {
  test('of points is back after an abstention', async (t) => {
    const { phone, ballots } = await phoneAt(place, t, 'dots');
    await phone.votes({ points: { lab: 2 } });
    assert.match(await phone.page.eval(() => document.querySelector('.slip').innerText), /Points not used: 3/);
    await phone.takesUp();
    await phone.abstains();
    assert.deepEqual((await ballots())[1].ballot, {});
    await phone.takesUp();
    assert.deepEqual(await phone.marked(), { lab: 2 });
  });

  test('on a second scale is not skipped without a word', async (t) => {
    const { phone } = await phoneAt(place, t, 'matrix');
    await phone.click('[data-axis="impact"] [data-value="4"]');
    await phone.presses('next');
    assert.match(await hint(phone), /An answer is missing/);
    assert.ok(await isShown(phone, '[data-option="lab"]'));
    await phone.presses('next');
    assert.ok(await isShown(phone, '[data-option="design"]'));
  });

  test('in an election that was not submitted is reminded of, never sent, and mentioned on one screen', async (t) => {
    const { desk, phone, ballots } = await phoneAt(place, t, 'choice', { role: 'election' });
    await phone.marks({ choice: 'lab' });
    await desk.act('countdown', { item: 'choice', seconds: 12 });
    assert.match(await hint(phone), /not submitted yet. Time is almost up/);
    await desk.act('show', { item: 'slide' });
    await desk.act('close', { item: 'choice' });
    await until('the notice is shown', () => isShown(phone, '[data-missed="choice"]'));
    await desk.act('show', { item: 'later' });
    await until('the notice has gone', async () => !(await isShown(phone, '[data-missed]')));
    assert.deepEqual(await ballots(), []);
  });

  test('that was changed too late says so beside the result', async (t) => {
    const { desk, phone } = await phoneAt(place, t, 'choice');
    await phone.votes({ choice: 'lab' });
    await phone.presses('change');
    await phone.marks({ choice: 'design' });
    for (const command of ['close', 'reveal']) await desk.act(command, { item: 'choice' });
    await phone.seesView('results');
    await phone.sees('the note', () =>
      document.querySelector('[data-late-change]:not([hidden])')?.textContent.includes('Your previous vote counts'),
    );
    await phone.opensReceipts();
    await until('the receipt says so too', () => isShown(phone, '[data-part="lost-change"]'));
  });

  test('is still shown after an empty later round and a reload', async (t) => {
    const { desk, phone } = await phoneAt(place, t, 'choice');
    await phone.votes({ choice: 'lab' });
    for (const command of ['close', 'round', 'open', 'close', 'hide']) await desk.act(command, { item: 'choice' });
    await phone.page.reload();
    await phone.seesView('closed');
    await phone.seesState('counted');
  });

  test('of several pages can be submitted by the main button when time is nearly up', async (t) => {
    const { desk, phone, ballots } = await phoneAt(place, t, 'agreement');
    await phone.marks({ scores: { fee: 4 } });
    await desk.act('countdown', { item: 'agreement', seconds: 12 });
    await hint(phone);
    await phone.click('.dock .button-act');
    await phone.seesState('counted');
    assert.deepEqual((await ballots())[0].ballot, { scores: { fee: 4 } });
  });

  test('follows a correction of the name while its vote is open', async (t) => {
    const { running, desk, phone, ballots } = await phoneAt(place, t, 'named');
    await phone.givesName('Smaple');
    await phone.votes({ choice: 'lab' });
    await phone.presses('change-name');
    await fill(phone, '[data-name]', 'Sample');
    await phone.page.press('Enter');
    await until('the ballot is cast again', async () => (await ballots()).length === 2);
    await desk.act('close', { item: 'named' });
    const report = await running.get(`/api/workshops/${running.code}/report.html?lang=en`, running.keys.organiser);
    assert.deepEqual([/>Sample</.test(report), report.includes('Smaple')], [true, false]);
  });

  test('follows a correction of the group while its vote is open', async (t) => {
    const { phone, ballots } = await phoneAt(place, t, 'choice');
    await phone.votes({ choice: 'lab' });
    await phone.click('.head [data-action="change-group"]');
    await phone.joins('designers');
    await until('the ballot is cast again', async () => (await ballots()).length === 2);
    const { group, ballot } = (await ballots())[1];
    assert.deepEqual([group, ballot], ['designers', { choice: 'lab' }]);
  });

  test('in a secret vote is on screen only on request', async (t) => {
    const { desk, phone } = await phoneAt(place, t, 'secret'),
      text = () => phone.page.eval(() => document.body.innerText);
    await phone.votes({ choice: 'lab' });
    assert.doesNotMatch(await text(), /Testing laboratory/);
    await phone.presses('show-choice');
    assert.match(await text(), /Testing laboratory/);
    await desk.act('close', { item: 'secret' });
    await phone.seesView('closed');
    assert.doesNotMatch(await text(), /Testing laboratory/);
    await desk.act('reveal', { item: 'secret' });
    await phone.sees('the bars are drawn', () => !!document.querySelector('.bar[data-lead]'));
    assert.equal(await isShown(phone, '[data-mine], [data-chosen]'), false);
  });
});
