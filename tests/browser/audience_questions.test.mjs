// Audience questions on the phone and the projector.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { until } from '../support/until.mjs';
import { recordMessages } from './room/messages.mjs';
import { agenda } from './room/agenda.mjs';
import { isShown, questionsOf, seesElement, submits } from './room/audience.mjs';
import { violations } from './room/axe.mjs';
import { Link } from './room/link.mjs';
import { Phone, Stage } from './room/people.mjs';
import { atEnd, facilitator, inEachEngine, server, voters } from './room/suite.mjs';
import { Witness } from './room/witness.mjs';

const QUESTION = 'متى يبدأ <b>التمويل</b>؟';

async function workshop(t, mode) {
  const running = await server(t, agenda()),
    desk = await facilitator(t, running);
  await desk.act('questions', { mode });
  return { running, desk };
}

async function opensPanel(phone) {
  await phone.click('[data-action="questions"]');
  await phone.seesView('questions');
}

async function asks(phone, text) {
  await phone.page.type('#question', text);
  await phone.click('[data-action="ask"]');
}

const draftOf = (phone) => phone.page.eval(() => document.querySelector('#question').value);

const framesOf = async ({ page }) => (await recordMessages(page)).received;

inEachEngine(
  'audience questions',
  (place) => {
    test('a pending question reaches nobody else; approved, it is projected; hidden, it goes at once', async (t) => {
      const { running, desk } = await workshop(t, 'moderated');
      const author = await Phone.open(await place.context(t, { touch: true }), running, { group: 'tanneries' }),
        other = await Phone.open(await place.context(t), running, { group: 'designers' }),
        stage = await Stage.open(await place.context(t), running);
      const heard = await Promise.all([other, stage].map(framesOf));
      await opensPanel(author);
      await opensPanel(other);
      await asks(author, QUESTION);
      assert.ok((await seesElement(author, '.qa-mine[data-is="pending"]')).includes(QUESTION));
      await desk.act('show', { view: 'questions' });
      for (const { page } of [other, stage]) await page.reload();
      await stage.shows({ view: 'questions' });
      await other.seesView('questions');
      for (const frames of heard) await until('a snapshot has come', () => frames.join().includes('"list":[]'));
      const keyless = [await running.get(`/${running.code}`), await running.get(`/plain/${running.code}`)];
      assert.doesNotMatch([...heard.flat(), ...keyless].join(), /التمويل/);
      await assert.rejects(running.get(`/api/workshops/${running.code}/questions`), /40[13]/);

      const [{ question }] = await questionsOf(running);
      await desk.act('moderate', { question, state: 'approved' });
      await seesElement(author, '.qa-mine[data-is="approved"]');
      assert.equal(await seesElement(other, '.qa-row .qa-text'), QUESTION);
      await other.click('[data-action="upvote"]');
      await stage.sees('the upvote is counted', () => document.querySelector('.qa-votes')?.textContent === '1');
      await seesElement(author, '.qa-row');
      for (const { page } of [author, stage]) assert.deepEqual(await violations(page), []);
      await desk.act('show', { view: 'questions', question });
      await stage.shows({ view: 'question' });
      assert.equal(await seesElement(stage, '.qa-text'), QUESTION);
      assert.deepEqual(await violations(stage.page), []);

      await desk.act('moderate', { question, state: 'hidden' });
      for (const person of [stage, other])
        await person.sees('the text has gone', () => !document.querySelector('main').textContent.includes('التمويل'));
      await stage.shows({ view: 'questions' });
      await seesElement(author, '.qa-mine[data-is="hidden"]');
    });

    test('an opening vote takes the screen, and the half-typed question survives it and a reload', async (t) => {
      const { running, desk } = await workshop(t, 'open');
      const phone = await Phone.open(await place.context(t, { touch: true }), running, { group: 'tanneries' });
      await opensPanel(phone);
      await phone.page.type('#question', 'متى يبدأ');
      await desk.act('open', { item: 'one' });
      await phone.seesVote('ما الأولوية الأولى؟');
      await opensPanel(phone);
      assert.equal(await draftOf(phone), 'متى يبدأ');
      await phone.click('[data-action="close-questions"]');
      await phone.votes({ choice: 'lab' });
      await phone.page.reload();
      await opensPanel(phone);
      assert.equal(await draftOf(phone), 'متى يبدأ');

      await phone.page.raw.fill('#question', '👞'.repeat(281));
      await phone.click('[data-action="ask"]');
      assert.match(await seesElement(phone, '.qa-status[data-failed]'), /280/);
      await phone.page.raw.fill('#question', '👞'.repeat(280));
      await phone.click('[data-action="ask"]');
      await seesElement(phone, '.qa-mine[data-is="approved"]');

      const tablet = new Phone(await (await place.context(t)).page());
      await tablet.page.open(running.address('phone') + new URL(desk.welcome.pages.tablet.url).hash);
      await tablet.joins('designers');
      await tablet.marks({ choice: 'lab' });
      await tablet.send();
      await tablet.seesView('pass');
      assert.equal(await isShown(tablet, '[data-action$="questions"]'), false);
      assert.ok(!tablet.page.requests.some((url) => url.includes('/m/questions')));
    });

    test('a question whose receipt was lost is sent again after a reload, and counts once', async (t) => {
      const { running } = await workshop(t, 'moderated');
      const link = await Link.open({ port: running.port });
      atEnd(t, () => link.close());
      const phone = await Phone.open(await place.context(t), running, { port: link.port, group: 'tanneries' });
      await opensPanel(phone);
      link.stalled.add('down');
      await asks(phone, QUESTION);
      await until('the server has the question', async () => (await questionsOf(running)).length === 1);
      await seesElement(phone, '.qa-mine[data-is="sending"]');
      await phone.page.open('about:blank');
      link.flow();
      await phone.page.open(`${running.address('phone', { port: link.port })}#questions`);
      await phone.sees('it is listed once, as pending', () => {
        const own = [...document.querySelectorAll('.qa-mine')];
        return own.map(({ dataset }) => dataset.is).join() === 'pending';
      });
      assert.equal((await questionsOf(running)).length, 1);
    });

    test('without sockets a phone asks and upvotes, and its rows move only on request', async (t) => {
      const { running, desk } = await workshop(t, 'open');
      const witness = await Witness.open(running.port);
      atEnd(t, () => witness.close());
      witness.breakSockets();
      const [first, second] = await voters(t, running, ['designers', 'showrooms']);
      const ids = [];
      for (const text of ['A long question. '.repeat(12), 'Second', 'Third'])
        ids.push(await submits(first, { type: 'ask', text }));
      await submits(first, { type: 'upvote', question: ids[0], on: true });
      const context = await place.context(t, { touch: true }),
        phone = await Phone.open(context, running, { port: witness.port, group: 'tanneries' });
      await phone.hearsBy('requests');
      await opensPanel(phone);
      await asks(phone, QUESTION);
      await phone.sees('four questions are listed', () => document.querySelectorAll('.qa-row').length === 4);
      await phone.sees('the font is there', () => document.fonts.size > 0);
      const places = () =>
        phone.page.eval(() =>
          [...document.querySelectorAll('.qa-row')].map((row) => [row.dataset.question, row.offsetTop]),
        );
      const before = await places();
      await phone.click(`[data-question="${ids[2]}"] [data-action="upvote"]`);
      await submits(second, { type: 'upvote', question: ids[2], on: true });
      await desk.act('moderate', { question: ids[0], state: 'hidden' });
      await desk.act('moderate', { question: ids[1], state: 'answered' });
      await seesElement(phone, `[data-question="${ids[0]}"][data-is="gone"]`);
      await seesElement(phone, `[data-question="${ids[1]}"][data-is="answered"]`);
      assert.equal(await seesElement(phone, '[data-action="upvote"][aria-pressed="true"]'), '2');
      assert.deepEqual(await places(), before);
      await phone.click('[data-action="sort-questions"]');
      const sorted = (await places()).map(([id]) => Number(id));
      assert.deepEqual([sorted.length, sorted[0], sorted[2]], [3, ids[2], ids[1]]);
    });
  },
  ['chromium'],
);
