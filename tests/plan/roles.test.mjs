// The plan follows from the recorded roles and project ids, and from nothing else.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { wordText } from '../documents/office_text.mjs';
import { poll } from '../support/agenda.mjs';
import { Facilitator } from '../support/client.mjs';
import { castOf, holdDay, randomFrom, SEEDS } from './seeded_day.mjs';
import { StrategyDay } from './strategy_day.mjs';

const SCRIPTS = ['ابتثجحخدذرزسشصضطعغفقكلمنهوي', 'абвгдежзиклмнопрстуф', '山川田人口日月火水木金土'];

const planOf = async (day) => JSON.parse(await day.file('comparison.json')).plan;
const wordFile = async (day, name) => wordText(await day.file(`${name}.docx?lang=en`)).replace(/\p{Cf}/gu, '');

/** The plan without its wording. */
async function structureOf(day) {
  const { objectives, open, cost, covers } = await planOf(day);
  return {
    objectives: objectives.map(({ option, answers = [], projects }) => ({
      option,
      answers: answers.length,
      projects: projects.map(({ id, number, chosen, votes, helpers }) => ({ id, number, chosen, votes, helpers })),
    })),
    open: open.map(({ is }) => is),
    cost,
    covers,
    chapters: (await wordFile(day, 'strategy')).match(/^# (?:\d+\.|.*)/gm),
  };
}

/** Each text gets random words, which may end in a question mark. The same text always gets the same ones. */
function randomWording(below) {
  const letters = [...SCRIPTS[below(SCRIPTS.length)]],
    known = new Map();
  const word = () => Array.from({ length: 3 + below(5) }, () => letters[below(letters.length)]).join('');
  return (text) => {
    if (!known.has(text)) known.set(text, `${word()} ${word()}${['', '?', '؟'][below(3)]}`);
    return known.get(text);
  };
}

for (const seed of SEEDS)
  test(`other texts, names on the ballots and unrelated polls do not change the plan (seed ${seed})`, async (t) => {
    const cast = castOf(seed),
      below = randomFrom(seed + 1),
      expected = await structureOf(await holdDay(t, cast));
    assert.deepEqual(
      expected.objectives.map(({ option, projects }) => [option, projects.map(({ id, chosen }) => [id, !!chosen])]),
      [
        [
          'a',
          [
            ['1-1', true],
            ['1-2', false],
          ],
        ],
        ['b', [['2-1', true]]],
        ['Yes', []],
      ],
    );
    assert.equal(expected.objectives[1].projects[0].helpers, 3);
    assert.equal(expected.open.filter((is) => is === 'unanswered').length, 1);

    let polls = 0;
    const varied = await holdDay(t, cast, {
      word: randomWording(below),
      // The tablet's users have given no name.
      secrecy: (item) =>
        ['themes', 'extra'].includes(item) || (item !== 'first' && below(2)) ? 'pseudonymous' : 'named',
      async between(day) {
        if (polls > 0 && below(2)) return;
        const id = `poll-${(polls += 1)}`;
        await day.add(poll(id, { decides: false, role: below(2) ? 'aside' : 'poll' }));
        await day.holds(id, [{ choice: 'a' }]);
      },
    });
    assert.deepEqual(await structureOf(varied), expected);
  });

test('a working group that says it wrote a different project leaves the votes with the old one', async (t) => {
  const day = await holdDay(t, castOf(SEEDS[0])),
    after = [...day.hall[0].receipts.values()].at(-1).entry;
  await day.holds('tables', [{ table: '1', after, ids: [2, 1, 1], sheets: [{ what: 'Project 1-1 b', cost: '5' }] }]);
  const [{ projects }] = (await planOf(day)).objectives;
  assert.deepEqual(
    projects.map(({ what, chosen }) => [what, !!chosen]),
    [
      ['Project 1-1', true],
      ['Project 1-2', false],
      ['Project 1-1 b', false],
    ],
  );
});

test('a meeting has both minutes, with its elections, and a strategy, with its objectives', async (t) => {
  const day = await holdDay(t, castOf(SEEDS[0])),
    [minutes, strategy] = [await wordFile(day, 'minutes'), await wordFile(day, 'strategy')];
  assert.match(minutes, /# Elections[^]*Elected: Option x, Option y/);
  assert.doesNotMatch(strategy, /Option x/);
  assert.match(strategy, /^# 1\. Option a$/m);
  assert.doesNotMatch(minutes, /^#+ (?:Objectives|1\. Option a)$/m);
});

test('the console learns what was assumed, and a correction changes the documents but not the check code', async (t) => {
  const options = ['a', 'b', 'c'].map((id) => ({ id, text: `Candidate ${id}` })),
    board = { id: 'board', kind: 'vote', title: 'Board', method: 'dots', options, params: { dots: 2, seats: 2 } },
    day = await StrategyDay.open(t, { languages: ['en'], items: [board] });
  await day.holds('board', Array(5).fill({ points: { a: 1, b: 1 } }));
  const seen = async () => (await Facilitator.open(day.running)).welcome.workshop.items[0],
    before = await seen();
  assert.deepEqual([before.role, before.assumed_role], [undefined, 'priorities']);
  assert.match(await wordFile(day, 'strategy'), /^Strategy$[^]*^\| 2 \| Candidate b /m);

  for (const role of ['aside', 'funding', 'motion', 'chairman'])
    await assert.rejects(day.desk.act('role', { item: 'board', role }), /does not fit|role must/);
  await day.desk.act('role', { item: 'board', role: 'election' });
  const after = await seen();
  assert.deepEqual([after.role, after.assumed_role, after.check], ['election', undefined, before.check]);
  assert.match(await wordFile(day, 'minutes'), /^Minutes$[^]*Elected: Candidate a/m);
  assert.doesNotMatch(await wordFile(day, 'strategy'), /^\| 2 \| Candidate b /m);
  assert.match(String(await day.file('log.jsonl')), /"role":"election"/);
});

test('a choice between two options can be corrected into a motion', async (t) => {
  const options = ['Agreed', 'Declined'].map((text, at) => ({ id: 'ab'[at], text })),
    day = await StrategyDay.open(t, { languages: ['en'], items: [poll('vote', { options, decides: true })] });
  await day.holds(
    'vote',
    [...'abbba'].map((choice) => ({ choice })),
  );
  await day.desk.act('role', { item: 'vote', role: 'motion', option: 'a' });
  assert.match(await wordFile(day, 'minutes'), /Rejected\. 2 in favour, 3 against/);
});
