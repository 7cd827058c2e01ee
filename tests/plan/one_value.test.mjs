// Every output gives the same number of people and the same total. The expected values come from the test's own cast.

import assert from 'node:assert/strict';

import { htmlText } from '../documents/html_text.mjs';
import { slidesText, wordText, workbookText } from '../documents/office_text.mjs';
import { Facilitator } from '../support/client.mjs';
import { test } from '../support/long_cases.mjs';
import { runCommand } from '../support/program.mjs';
import { recordProgress } from './plan_fields.mjs';
import { castOf, holdDay, SEEDS } from './seeded_day.mjs';

/** The text of each document, without direction marks and separators of thousands. */
async function documentsOf(day) {
  const { code, log_key } = day.running,
    file = (name) => day.file(`${name}?lang=en`),
    texts = {
      report: htmlText(await file('report.html')),
      slides: slidesText(await file('slides.pptx')),
      'strategy slides': slidesText(await file('strategy.pptx')),
      workbook: await workbookText(await file('log.xlsx')),
      'plan page': htmlText(await day.running.get(`/plan/${code}?lang=en`)),
      verify: runCommand(['verify', '-', ...(log_key ? ['--key', log_key] : [])], {
        input: await day.file('log.jsonl'),
      }).stdout.toString(),
    };
  for (const name of ['strategy', 'minutes', 'progress']) texts[name] = wordText(await file(`${name}.docx`));
  return Object.entries(texts).map(([name, text]) => [name, text.replace(/\p{Cf}|(?<=\d),(?=\d{3})/gu, '')]);
}

/** Asserts that each of `sources` states the fact, and that no document states it with another value. */
function assertOneValue(documents, fact, patterns, expected, sources) {
  const found = documents.flatMap(([name, text]) =>
    patterns.flatMap((pattern) => [...text.matchAll(pattern)].map((match) => [name, match.slice(1).join(' of ')])),
  );
  assert.deepEqual(
    found.filter(([, value]) => value !== String(expected)),
    [],
    `${fact} is ${expected}`,
  );
  assert.deepEqual(
    sources.filter((name) => !found.some(([source]) => source === name)),
    [],
    `${fact} is stated`,
  );
}

const WORD_FILES = ['strategy', 'minutes'];
const TOTAL = [/total for [^:]*: (\d+)/g, /^\| {2}\| Total \| (\d+)/gm];
const ATTENDANCE = [/Participants:? (\d+)/g, /(\d+) people took part/g];

/** A vote's ballots, and out of how many, in tables and under charts. They are found by its check code. */
const turnoutBy = (check) => [
  new RegExp(`(\\d+) of (\\d+)(?:(?! of \\d)[^\\n])*${check}`, 'g'),
  new RegExp(`\\| (\\d+) \\| (\\d+) \\| [\\d.]+ \\| ${check}`, 'g'),
];

/** The same places, for a vote without a total. */
const ballotsBy = (check) => [
  new RegExp(`(?<!\\| \\d+ )\\| (\\d+) \\| ${check}`, 'g'),
  new RegExp(`Ballots:? (\\d+) · [^\\n]*${check}`, 'g'),
  new RegExp(`\\| (\\d+) \\| {2}\\| {2}\\| ${check}`, 'g'),
];

for (const seed of SEEDS)
  test(`all outputs agree on the people and the money (seed ${seed})`, { long: seed !== SEEDS[0] }, async (t) => {
    const cast = castOf(seed),
      day = await holdDay(t, cast);
    const documents = await documentsOf(day),
      comparison = JSON.parse(await day.file('comparison.json')),
      results = JSON.parse(await day.file('results')),
      { welcome } = await Facilitator.open(day.running, 'stage');

    assertOneValue(documents, 'the attendance', ATTENDANCE, cast.people, [
      'report',
      'slides',
      'plan page',
      ...WORD_FILES,
    ]);
    assert.deepEqual([comparison.voters, welcome.room.people], [cast.people, cast.people]);
    const makers = [...cast.phones, ...cast.tablet].filter((group) => group === 'makers').length;
    assertOneValue(documents, 'the makers', [/: makers (\d+)/g, /^\| makers \| (\d+) \|$/gm], makers, [
      'report',
      ...WORD_FILES,
    ]);

    const phones = cast.phones.length,
      turnouts = {
        chair: [phones, phones],
        themes: [cast.people, cast.people],
        extra: [cast.people - 1, cast.people - 1],
        first: [phones - cast.absent, phones],
        helpers: [3, phones],
      };
    for (const [item, [ballots, voters]] of Object.entries(turnouts)) {
      const [round] = results.items.find(({ id }) => id === item).rounds,
        tally = comparison.tallies.find((one) => one.item === item);
      assert.deepEqual([round.ballots, round.voters, tally.ballots], [ballots, voters, ballots], item);
      // Once the tablet is in use, nobody knows how many could vote until someone counts heads.
      const has_total = item === 'chair',
        patterns = [...turnoutBy(round.check), ...(has_total ? [] : ballotsBy(round.check))];
      assertOneValue(documents, `the turnout of ${item}`, patterns, has_total ? `${ballots} of ${voters}` : ballots, [
        'report',
        ...(item === 'helpers' ? [] : ['slides']), // a poll's slide has no check code to find it by
        'workbook',
        ...(item === 'chair' ? [] : ['strategy']), // elections are only in the minutes
        'minutes',
      ]);
      assertOneValue(
        documents,
        `the ballots of ${item}`,
        [new RegExp(`${round.check}\\n +(\\d+) ballots`, 'g')],
        ballots,
        ['verify'],
      );
    }

    const total = cast.costs['1-1'] + cast.costs['2-1'],
      [{ projects }] = JSON.parse(await day.file('projects')).workshops,
      selected = projects.filter((one) => one.selected);
    assertOneValue(documents, 'the total', TOTAL, total, ['report', 'slides', 'plan page', 'strategy', 'progress']);
    assert.deepEqual(comparison.plan.cost, { above: total, upto: total });
    assert.deepEqual(
      selected.map(({ id, cost }) => [id, cost.upto]),
      ['1-1', '2-1'].map((id) => [id, cast.costs[id]]),
    );

    // A head count replaces the number everywhere, and a dropped project leaves the total.
    const [{ subject }] = selected;
    await day.desk.act('agenda', { what: { head_count: cast.people + 7 } });
    await recordProgress(day, subject, { status: 'dropped' });
    const later = await documentsOf(day),
      { voters, plan } = JSON.parse(await day.file('comparison.json'));
    assertOneValue(later, 'the head count', ATTENDANCE, cast.people + 7, [
      'report',
      'slides',
      'plan page',
      ...WORD_FILES,
    ]);
    assertOneValue(later, 'those without a device', [/Present without a device \| (\d+)/g], 7, WORD_FILES);
    assertOneValue(later, 'the remaining total', TOTAL, cast.costs['2-1'], [
      'report',
      'slides',
      'plan page',
      'strategy',
      'progress',
    ]);
    assert.deepEqual([voters, plan.remaining_cost.upto], [cast.people + 7, cast.costs['2-1']]);
  });
