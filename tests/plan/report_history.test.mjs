// The report says what changed each result, and calls translations translations.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';

import { assertRecountAgrees } from '../support/piles.mjs';
import { runAsync } from '../support/program.mjs';
import { frontOf, textOf, wordOf } from './documents.mjs';
import { eventfulDay } from './eventful_day.mjs';
import { StrategyDay } from './strategy_day.mjs';

const options = ['a', 'b', 'c'].map((id) => ({ id, text: { en: id.toUpperCase(), fr: `Le ${id}` } }));
const vote = { id: 'v', kind: 'vote', title: 'Sample vote', method: 'plurality', options };
const choices = (/** @type {string} */ ids) => [...ids].map((choice) => ({ choice }));
const open = (t) => StrategyDay.open(t, { languages: ['en', 'fr'], items: [vote] });
const lastEvent = async (day) => (await frontOf(day)).events.at(-1).text;

async function dayWithRunoff(t, ballots) {
  const day = await open(t);
  await day.holds('v', choices('aabb'));
  await day.add({ ...vote, id: 'r', options: options.slice(0, 2), runoff_of: { item: 'v', round: 1 } }, 'v');
  await day.holds('r', choices(ballots));
  return day;
}

test('a reopening, a runoff and new working groups are told in order, and translations in one line', async (t) => {
  const { day, early_check } = await eventfulDay(t),
    { html, events } = await frontOf(day);
  assert.deepEqual(
    events.map(({ kind }) => kind),
    ['reopened', 'runoff', 'groups-changed'],
  );
  assert.equal(
    events[0].text,
    'Voting was closed after 10 people had voted, and then reopened. Until then, the vote had adopted “Testing laboratory”, ' +
      `“Vocational training”, “Online store”. The check code at that time was ${early_check}.`,
  );
  assert.match(
    events[1].text,
    /“Wastewater treatment” \(19 votes\), “Collective brand” \(11 votes\)\. They chose “Wastewater/u,
  );
  assert.match(events[1].text, /now adopts “Testing laboratory”, “Vocational training”, “Wastewater treatment”\.$/u);
  assert.match(events[2].text, /added working groups for “Wastewater treatment”.*removed .* “Online store”/u);
  assert.doesNotMatch(html, /Open issues|data-vote="(runoff|lunch)"/u);

  const report = String(await day.file('report.html?lang=en')),
    [sheet] = report.split('data-item="priorities"')[1].split('</section>');
  assert.match(sheet, /data-event="reopened".*data-event="runoff"/su);
  assert.match(textOf(sheet), /were translated after voting began: 6\./u);
  assert.doesNotMatch(report, /Edited after/u);

  const short = String(await day.file('report.html?lang=en&annex=0'));
  assert.equal(short, report.replace(/<section class="appendix">.*<\/section>/su, ''));
  assert.doesNotMatch(short, /<pre|sawt verify/u);
  const { code, folder } = day.running,
    exported = await runAsync([
      'export',
      code,
      '--data',
      join(folder, 'data'),
      '--format',
      'report',
      '--lang',
      'en',
      '--no-annex',
    ]);
  assert.equal(exported.stdout, short);
});

test('an edit shows the language that changed, and a corrected translation is called one', async (t) => {
  const day = await open(t);
  await day.holds('v', choices('aab'));
  await day.desk.act('amend', { item: 'v', option: 'a', text: { en: 'Z', fr: 'Le a' } });
  await day.desk.act('amend', { item: 'v', option: 'b', text: { en: 'B', fr: 'La b' } });
  const english = textOf(await day.file('report.html?lang=en'));
  assert.deepEqual(english.match(/Edited after.*/gu), ['Edited after 3 people had voted: “A” became “Z”.']);
  const signed = (await wordOf(day)).map(({ text }) => text).join('\n');
  assert.deepEqual(signed.match(/Edited after[^.]*\./gu), english.match(/Edited after.*/gu));
  assert.match(english, /Translation corrected after voting began: “Le b” is now “La b”\./u);
  assert.match(textOf(await day.file('report.html?lang=fr')), /«\sA\s» remplacé par «\sZ\s»/u);
});

test('rewording a translation that no voter saw leaves no notice', async (t) => {
  const day = await open(t),
    retitle = (fr) => day.desk.act('amend', { item: 'v', text: { en: 'Sample vote', fr } }),
    notices = async () => textOf(await day.file('report.html?lang=en')).match(/Translation corrected.*/gu) ?? [];
  await day.holds('v', choices('aab'));
  for (const title of ['Premier essai', 'Vote fictif']) await retitle(title);
  assert.deepEqual(await notices(), []);
  await day.holds('v', choices('aabb'));
  await retitle('Autre question');
  assert.match((await notices()).join(), /^[^,]*“Vote fictif” is now “Autre question”[^,]*$/u);
  await assertRecountAgrees(day.running);
});

test('rounds, annulments and tie-breaks are each told with the result before them', async (t) => {
  const day = await open(t),
    act = (name, more) => day.desk.act(name, { item: 'v', ...more });
  await day.holds('v', choices('aab'));
  await act('round');
  await day.holds('v', choices('bbcc'), 2);
  await act('tiebreak', { options: ['c'] });
  assert.doesNotMatch((await frontOf(day)).html, /Open issues/u);
  await act('void', { text: 'Wrong list' });
  await act('restore');
  await act('void', { round: 2, text: 'Wrong again' });
  const expected = [
    /^Round 2 was opened, after 3 people had voted in round 1\. Until then, the vote had adopted “A”\. The check code/u,
    /^The facilitator recorded that a tie was settled in favour of “C”\. That choice no longer applies\..*tie between “B”, “C”/u,
    /^The facilitator annulled round 2\. The reason given was “Wrong list”\. Until then, the vote had adopted “C”/u,
    /^The facilitator reversed the annulment of round 2\./u,
    /^The facilitator annulled round 2\. The reason given was “Wrong again”\..*now adopts “A”\.$/u,
  ];
  const { events } = await frontOf(day);
  assert.equal(events.length, expected.length);
  events.forEach(({ text }, at) => assert.match(text, expected[at]));
});

test('excluding late joiners is told, and so is counting them again', async (t) => {
  const day = await StrategyDay.open(
    t,
    { languages: ['en'], items: [{ ...vote, secrecy: 'named' }] },
    Array(12).fill(null),
  );
  day.hall.forEach((voter, at) => voter.setName(`Person ${at}`));
  await day.holds('v', choices('b'.repeat(12)));
  const log = String(await day.file('log.jsonl'))
      .trim()
      .split('\n'),
    joins = log.map((line) => JSON.parse(line)).filter(({ type }) => type === 'join'),
    since = [...Map.groupBy(joins, ({ participant }) => participant).values()].at(-6)[0].entry;
  await day.desk.act('exclude', { item: 'v', since });
  assert.match(await lastEvent(day), /excluded the ballots of 6 people who joined late\. .* adopted “B”/u);
  await day.desk.act('exclude', { item: 'v' });
  assert.match(await lastEvent(day), /counted the late joiners’ ballots again\..*now adopts “B”/u);
});

test('a runoff that tied again or was annulled settles nothing', async (t) => {
  const day = await dayWithRunoff(t, 'ab');
  assert.match(await lastEvent(day), /ended in another tie\..*still a tie between “A”, “B”/u);
  await day.desk.act('void', { item: 'r', text: 'Too few' });
  assert.match((await frontOf(day)).events[0].text, /was annulled, so it settled nothing/u);
});

test('a tie that is settled after a tied runoff is undecided in no document, and its method is quoted', async (t) => {
  const day = await dayWithRunoff(t, 'ab');
  await day.desk.act('tiebreak', { item: 'v', options: ['b'], text: 'By lot' });
  assert.match(await lastEvent(day), /a tie was settled in favour of “B”\. Reason: “By lot”\./u);
  const minutes = (await wordOf(day, 'en', 'minutes')).map(({ text }) => text).join('\n');
  for (const text of [textOf(String(await day.file('report.html?lang=en'))), minutes]) {
    assert.match(text, /The runoff tied too, and the tie was settled afterwards/u);
    assert.match(text, /in favour of B\. Method: By lot/u);
    assert.doesNotMatch(text, /Undecided|still need to decide/u);
  }
  await assertRecountAgrees(day.running);
});

test('the explanation of a settled tie names no more winners than places', async (t) => {
  const items = [{ ...vote, params: { seats: 2 } }],
    day = await StrategyDay.open(t, { languages: ['en'], items }),
    report = async () => textOf(String(await day.file('report.html')));
  await day.holds('v', choices('aabc'));
  assert.match(await report(), /since some tie/u);
  await day.desk.act('tiebreak', { item: 'v', options: ['b'] });
  assert.doesNotMatch(await report(), /since some tie/u);
});

test('the report has a replaced vote after the votes that count', async (t) => {
  const day = await open(t);
  await day.holds('v', choices('aab'));
  await day.desk.act('void', { item: 'v', text: 'An option was missing', then: 'replace', what: { ...vote, id: 'w' } });
  await day.holds('w', choices('bbc'));
  const sheets = String(await day.file('report.html')).matchAll(/<section class="sheet[^>]*data-item="(\w+)"/gu);
  assert.deepEqual(
    [...sheets].map(([, id]) => id),
    ['w', 'v'],
  );
});

test('a runoff whose tie is gone no longer applies', async (t) => {
  const day = await dayWithRunoff(t, 'aab');
  await day.holds('v', choices('aabbb'));
  const { events } = await frontOf(day);
  assert.match(events[0].text, /no longer applies, because that tie is gone/u);
  assert.match(events[1].text, /reopened\. Until then, the vote had adopted “A”\..*now adopts “B”/u);
});
