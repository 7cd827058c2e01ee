// Following a workshop from the phone alone, by eye and with a screen reader.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Connection, newId } from '../support/client.mjs';
import { until } from '../support/until.mjs';
import { agendaWith } from './phone/forms.mjs';
import { VIEWS, applyView, faultsOf } from './phone/layout.mjs';
import { violations } from './room/axe.mjs';
import { Phone } from './room/phone.mjs';
import { atEnd, facilitator, inEachEngine, server, voters } from './room/suite.mjs';

async function workshop(place, t, ...forms) {
  const running = await server(t, agendaWith(...forms)),
    desk = await facilitator(t, running),
    crowd = await voters(t, running, ['tanneries', 'tanneries', 'designers']),
    phone = new Phone(await (await place.context(t)).page());
  await phone.page.open(running.address('phone', { lang: 'en' }));
  return { running, desk, crowd, phone };
}

async function runVote(desk, crowd, item, ballots) {
  await desk.act('open', { item });
  ballots.forEach((ballot, at) => crowd[at].cast(item, ballot));
  await Promise.all(crowd.map((voter) => voter.settled()));
  await desk.act('close', { item });
}

const CHOICES = ['lab', 'lab', 'design'].map((choice) => ({ choice }));

/** @param {RegExp} pattern */
function seesText(phone, selector, pattern) {
  const text = () =>
    phone.page.eval((wanted) => {
      const element = document.querySelector(wanted);
      return element?.checkVisibility() ? element.innerText.replace(/[\u2068\u2069]/g, '').replace(/\s+/g, ' ') : '';
    }, selector);
  return until(`${selector} says ${pattern}`, async () => pattern.test(await text()), { tell: text });
}

const seesNo = (phone, selector) =>
  phone.sees(`${selector} is not shown`, (wanted) => !document.querySelector(wanted)?.checkVisibility(), selector);

async function assertFits(phone) {
  for (const view of [VIEWS[2], VIEWS[3]]) {
    await applyView(phone, view);
    assert.deepEqual(await faultsOf(phone.page, {}), [], view.name);
  }
  assert.deepEqual(await violations(phone.page), []);
}

inEachEngine(
  'a participant without the projector',
  (place) => {
    test('sees results by group that lack the late ballots of a reopened vote, and is told so', async (t) => {
      const agenda = agendaWith('choice'),
        running = await server(t, { ...agenda, settings: { ...agenda.settings, group_limit: 3 } }),
        desk = await facilitator(t, running),
        crowd = await voters(t, running, Array(4).fill(['tanneries', 'designers']).flat()),
        phone = await Phone.open(await place.context(t), running, { group: 'tanneries', lang: 'en' });
      await runVote(desk, crowd, 'choice', [...CHOICES, ...CHOICES]);
      await runVote(desk, crowd.slice(6), 'choice', CHOICES.slice(1));
      await desk.act('reveal', { item: 'choice' });
      await desk.act('show', { item: 'choice', view: 'groups' });
      await seesText(phone, '[data-by-group]', /a few ballots of the groups shown here \(voting was reopened\)/);
      await assertFits(phone);
    });

    test('sees results by group, the explanation and the question being answered, while the room does', async (t) => {
      const { running, desk, crowd, phone } = await workshop(place, t, 'choice', 'dots');
      await phone.joins('tanneries');
      await runVote(desk, crowd, 'choice', CHOICES);
      await desk.act('reveal', { item: 'choice' });
      await seesText(phone, '[data-position]', /^Item 1 of 2$/);
      await desk.act('show', { item: 'choice', view: 'groups' });
      await seesText(
        phone,
        '[data-by-group]',
        /^Votes Testing laboratory Tanneries 100% Designers 0% Shared design centre Tanneries 0% Designers 100%/,
      );
      await assertFits(phone);
      await desk.act('show', { item: 'choice', view: 'item', face: 'explained' });
      await seesNo(phone, '[data-by-group]');
      await seesText(phone, '[data-explanation]', /Testing laboratory/);

      await desk.act('questions', { mode: 'open' });
      const asker = await Connection.open(running, { role: 'voter', group: 'designers' }),
        id = newId();
      atEnd(t, () => asker.close());
      await asker.waitFor('a welcome', ({ type }) => type === 'welcome');
      asker.send({ type: 'ask', id, text: 'Who pays for <b>the</b> lab?' });
      const { entry } = await asker.waitFor('a receipt', (message) => message.id === id);
      await desk.act('show', { view: 'questions', question: entry });
      await seesText(phone, '[data-answering] p', /^Who pays for <b>the<\/b> lab\?$/);
      await assertFits(phone);
      await desk.act('moderate', { question: entry, state: 'hidden' });
      await seesNo(phone, '[data-answering]');
    });

    test('is reminded of an unsent answer, and follows the projector past a vote left open', async (t) => {
      const { desk, phone } = await workshop(place, t, 'choice', 'donut'),
        tab = '.segment[data-item="choice"]';
      await phone.joins('tanneries');
      await desk.act('open', { item: 'choice' });
      await phone.seesPaper();
      await phone.marks({ choice: 'lab' });
      await desk.act('open', { item: 'donut' });
      await phone.click(`${tab}[data-note="Vote not submitted yet."]`);
      await phone.presses('send');
      await seesText(phone, '[data-state="counted"]', /Your vote is recorded/);
      await desk.act('close', { item: 'donut' });
      await desk.act('reveal', { item: 'donut' });
      await seesText(phone, '[data-view="results"]', /./);
      await phone.click(`${tab}:not([data-note])`);
      await seesText(phone, '[data-action="change"]', /Change/);
    });

    test('reopens revealed results only, and is brought back when a vote opens', async (t) => {
      const { desk, crowd, phone } = await workshop(place, t, 'choice', 'donut', 'group-work', 'dots');
      await runVote(desk, crowd, 'choice', CHOICES);
      await desk.act('reveal', { item: 'choice' });
      await runVote(desk, crowd, 'donut', CHOICES);
      const project = {
        what: 'A shared lab',
        lead: 'The chamber',
        with: 'A university',
        step: 'Find a room',
        cost: 'b',
      };
      await runVote(desk, crowd, 'group-work', [{ table: '1', after: 0, sheets: [project] }]);
      await desk.act('reveal', { item: 'group-work' });
      await phone.joins('tanneries');
      await seesText(
        phone,
        '[data-project="1-1"]',
        /A shared lab Lead The chamber Partners A university First step Find a room Estimated cost .*50,000/,
      );

      const listed = (wanted) =>
        phone.sees(
          `the list is ${wanted}`,
          (ids) =>
            String(
              [...document.querySelectorAll('[data-view="history"] [data-item]')].map((each) => each.dataset.item),
            ) === ids,
          wanted,
        );
      await phone.click('[data-action="results"]');
      await listed('choice,group-work');
      await assertFits(phone);
      await phone.click('[data-item="choice"]');
      await seesText(phone, '.decision', /^Adopted: Testing laboratory/);
      await phone.page.reload();
      await seesText(phone, '.decision', /^Adopted: Testing laboratory/);
      await desk.act('hide', { item: 'choice' });
      await seesNo(phone, '.decision');
      await phone.click('[data-action="history"]');
      await listed('group-work');
      await desk.act('open', { item: 'dots' });
      await phone.seesPaper();
      await seesNo(phone, '.tabs');
    });

    test("reads the workshop's language after typing its code, if the browser's is unknown", async (t) => {
      const running = await server(t, { ...agendaWith('choice'), languages: ['en', 'ar'] }),
        context = await place.browser.raw.newContext({ locale: 'tr' }),
        page = await context.newPage();
      atEnd(t, () => context.close());
      await page.goto(running.address('join'));
      await page.fill('#code', running.code);
      await page.getByRole('heading', { name: 'Which group are you in?' }).waitFor();
      assert.equal(await page.getAttribute('html', 'dir'), 'ltr');
    });

    test('is told each event once by a screen reader', async (t) => {
      const { desk, crowd, phone } = await workshop(place, t, 'choice', 'dots');
      await phone.isKnown();
      await phone.page.eval(() => {
        window.spoken = [];
        const hear = (text) => text && window.spoken.push(text.replace(/[\u2068\u2069]/g, ''));
        new MutationObserver((changes) =>
          changes.forEach(({ addedNodes }) => hear(addedNodes[0]?.textContent)),
        ).observe(document.getElementById('status'), { childList: true });
        addEventListener(
          'focusin',
          ({ target }) =>
            target.matches('h1') && !target.closest('[data-sent]') && hear(`[${target.textContent.slice(0, 15)}]`),
        );
      });
      const heard = [],
        hears = async (text) => {
          heard.push(text);
          await phone.sees(
            `"${text}" is spoken`,
            (wanted) => new RegExp(wanted).test(window.spoken.join(' ')),
            heard.join(' '),
          );
        };
      const question = '\\[What should we \\]';
      await phone.joins('tanneries');
      await hears('^You have joined.');
      await desk.act('open', { item: 'choice' });
      await hears(`${question} Voting is open. What should we work on in the next three years\\?`);
      await phone.votes({ choice: 'lab' });
      await hears('Your vote is recorded');
      await desk.act('close', { item: 'choice' });
      await hears(`${question} Voting is closed.`);
      await desk.act('reveal', { item: 'choice' });
      await hears(`${question} Result. Adopted: Testing laboratory[^.]*.`);
      await desk.act('open', { item: 'dots' });
      await hears(`${question} Voting is open. What should we work on in the next three years\\?`);
      crowd[0].cast('dots', { points: { lab: 1 } });
      await phone.marks({ points: { lab: 1 } });
      await hears('1 point. 4 points left');
      await desk.act('countdown', { item: 'dots', seconds: 12 });
      await hears('\\d+ seconds? left. Vote not submitted yet.');
      await desk.act('close', { item: 'dots' });
      await hears(`${question} Voting is closed. You did not submit your answer, so it was not counted.$`);
    });
  },
  ['chromium'],
);
