// Answering a self-paced survey, on a phone and on the shared tablet.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { scratchFolder } from '../support/program.mjs';
import { launchWithProfile } from './engines/chromium.mjs';
import { isShown, seesElement } from './room/audience.mjs';
import { violationsWherePossible } from './room/axe.mjs';
import { watchPages } from './room/failures.mjs';
import { Phone, Stage } from './room/people.mjs';
import { onlyInChromium } from './room/skipped_checks.mjs';
import { atEnd, inEachEngine } from './room/suite.mjs';
import { survey, surveyAgenda } from './room/survey.mjs';

const seesPhase = (phone, phase) => seesElement(phone, `[data-view="survey"][data-phase="${phase}"]`);

async function answers(phone, number, choice) {
  await phone.seesVote(`السؤال ${number}`);
  if (choice) await phone.marks({ choice });
  await phone.presses(choice ? 'send' : 'abstain');
}

async function passesSlide(phone) {
  await phone.seesView('slide');
  await phone.presses('survey-next');
}

const states = ({ page }) =>
  page.eval(() => [...document.querySelectorAll('[data-answer]')].map((row) => row.dataset.answer));

/** In Chromium the whole browser restarts. The other engines' drivers keep no storage on disk, so there only the page does. */
async function restartable(t, place) {
  if (!onlyInChromium(place, 'restarting the browser')) {
    const context = await place.context(t);
    return { start: () => context, stop: (phone) => phone.page.open('about:blank') };
  }
  const { path } = scratchFolder();
  let context;
  atEnd(t, () => context?.close());
  return { start: async () => (context = watchPages(t, await launchWithProfile(path))), stop: () => context.close() };
}

inEachEngine('a survey', (place) => {
  test('resumes at question 6 after the browser and the server restart, and earlier answers can be changed', async (t) => {
    const { running, desk, forEachVote, ballots } = await survey(t, surveyAgenda(12)),
      browser = await restartable(t, place);
    let phone = await Phone.open(await browser.start(), running, { group: 'tanneries' });
    await seesPhase(phone, 'not_started');
    await forEachVote('open');
    await forEachVote('countdown', { seconds: 50 * 86400, then: 'close' });
    await passesSlide(phone);
    await desk.act('show', { item: 'q9' });
    const stage = await Stage.open(await place.context(t), running);
    await stage.shows({ view: 'join' });
    for (const number of [1, 2, 3, 4, 5]) await answers(phone, number, number === 4 ? null : 'lab');
    await phone.sees('five receipts', () => Object.keys(localStorage).every((key) => !key.endsWith('.outbox')));
    await browser.stop(phone);
    await running.kill();
    await running.restart();

    phone = await Phone.open(await browser.start(), running);
    await phone.seesVote('السؤال 6');
    assert.equal(await seesElement(phone, '[data-progress]'), '6 من 12');
    assert.match(await seesElement(phone, '.survey-deadline'), /آخر موعد للإجابة: .\p{L}+، \d+ \p{L}+/u);
    assert.equal(await isShown(phone, '[data-time], main > .segments'), false);
    assert.deepEqual(await violationsWherePossible(phone.page), []);
    await phone.presses('survey-back');
    await seesElement(phone, '[data-chosen="lab"]');
    await phone.takesUp();
    await answers(phone, 5, 'export');
    await phone.seesVote('السؤال 6');
    await answers(phone, 6, 'lab');
    await phone.seesVote('السؤال 7');
    const isAt = (at) =>
      phone.sees(`question ${at}`, (n) => document.querySelector('[data-progress]')?.textContent === `${n} من 12`, at);
    await phone.presses('survey-back');
    await isAt(6);
    await phone.sees('the history has followed', () => history.state.survey_at === 'q6');
    await phone.page.eval(() => history.back());
    await isAt(5);
    await phone.page.eval(() => history.forward());
    await isAt(6);
    await phone.presses('survey-summary');
    await seesElement(phone, '[data-item="q5"][data-answer="answered"]');
    await seesElement(phone, '[data-item="q6"][data-answer="answered"]');
    await seesPhase(phone, 'incomplete');
    assert.deepEqual((await states(phone)).slice(3, 7), ['skipped', 'answered', 'answered', 'unanswered']);
    assert.deepEqual(await violationsWherePossible(phone.page), []);
    assert.deepEqual((await ballots()).slice(3), [
      ['q4', {}],
      ['q5', { choice: 'lab' }],
      ['q5', { choice: 'export' }],
      ['q6', { choice: 'lab' }],
    ]);
  });

  test('offline answers arrive once, and it is complete only after all receipts', async (t) => {
    const { running, forEachVote, ballots } = await survey(t, surveyAgenda(3));
    await forEachVote('open');
    const phone = await Phone.open(await place.context(t), running, { group: 'tanneries' });
    await passesSlide(phone);
    await running.kill();
    for (const number of [1, 2, 3]) await answers(phone, number, 'design');
    await seesPhase(phone, 'sending');
    assert.deepEqual(await states(phone), ['sending', 'sending', 'sending']);
    await running.restart();
    await seesPhase(phone, 'complete');
    assert.deepEqual((await ballots()).map(([item]) => item).sort(), ['q1', 'q2', 'q3']);
    await phone.page.reload();
    await seesPhase(phone, 'complete');
  });

  test('ends in the middle of a question, and then offers the results that are revealed', async (t) => {
    const { running, desk, forEachVote } = await survey(t, surveyAgenda(2));
    await forEachVote('open');
    const phone = await Phone.open(await place.context(t), running, { group: 'tanneries' });
    await passesSlide(phone);
    await answers(phone, 1, 'lab');
    await phone.seesVote('السؤال 2');
    await phone.marks({ choice: 'lab' });
    await forEachVote('close');
    await seesPhase(phone, 'ended');
    assert.deepEqual(await states(phone), ['answered', 'unsent']);
    await desk.act('reveal', { item: 'q1' });
    await phone.click('[data-item="q1"] button');
    await seesElement(phone, '[data-view="results"] [data-option="lab"][data-count="1"]');
  });

  test('the tablet takes one person after another through all questions', async (t) => {
    const { running, desk, forEachVote, ballots } = await survey(t, surveyAgenda(2));
    await forEachVote('open');
    const tablet = new Phone(await (await place.context(t)).page());
    await tablet.page.open(running.address('phone') + new URL(desk.welcome.pages.tablet.url).hash);
    await tablet.joins('designers');
    await passesSlide(tablet);
    await answers(tablet, 1, 'lab');
    await answers(tablet, 2, null);
    await seesPhase(tablet, 'complete');
    assert.deepEqual(await violationsWherePossible(tablet.page), []);
    await tablet.presses('next-person');
    await tablet.seesView('group');
    await tablet.joins('tanneries');
    await passesSlide(tablet);
    await answers(tablet, 1, 'design');
    await answers(tablet, 2, 'export');
    await seesPhase(tablet, 'complete');
    assert.deepEqual(await ballots(), [
      ['q1', { choice: 'lab' }],
      ['q2', {}],
      ['q1', { choice: 'design' }],
      ['q2', { choice: 'export' }],
    ]);
    await forEachVote('close');
    assert.equal((await running.results()).items.find(({ id }) => id === 'q1').rounds[0].ballots, 2);
  });
});
