// Each template is run to its documents, once with a clear favourite and once with No or a tie.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

import { readSheets } from '../browser/room/taken_home.mjs';
import { test } from '../support/long_cases.mjs';
import { StrategyDay } from './strategy_day.mjs';
import { paragraphsOf, unzipped } from './word_file.mjs';

const templateOf = (name) => JSON.parse(readFileSync(new URL(`../../server/agendas/${name}.json`, import.meta.url)));
const times = (count, ballot) => Array(count).fill(ballot);
const plain = (text) => text.replace(/<[^>]*>|[\u2066-\u2069\u200e\u200f]/g, '').replaceAll('\u00a0', ' ');

async function open(t, template) {
  const agenda = templateOf(template);
  return StrategyDay.open(t, agenda, times(20, agenda.groups?.[0]?.id ?? null));
}

/** The English text of each document, and the objectives of the plan. */
async function documentsOf(day) {
  const partsOf = async (name, pattern) =>
    [...unzipped(await day.file(`${name}?lang=en`))].flatMap(([part, xml]) => (pattern.test(part) ? String(xml) : []));
  const { plan } = JSON.parse(await day.file('comparison.json')),
    [word] = await partsOf(plan?.objectives?.length ? 'strategy.docx' : 'minutes.docx', /^word\/document\.xml$/);
  const texts = {
    report: String(await day.file('report.html?lang=en')).replace(/<style>.*?<\/style>/s, ''),
    word: paragraphsOf(word)
      .map(({ text }) => text)
      .join('\n'),
    slides: (await partsOf('slides.pptx', /^ppt\/slides\/slide\d+\.xml$/)).join('\n'),
    workbook: JSON.stringify((await readSheets(await day.file('log.xlsx?lang=en'))).map(({ data }) => data)),
  };
  return {
    texts: Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, plain(text)])),
    objectives: (plan?.objectives ?? []).map(({ text }) => text.en ?? text),
  };
}

async function assertDocuments(day, { say, never, objectives = [] }) {
  const found = await documentsOf(day);
  for (const [name, text] of Object.entries(found.texts)) {
    assert.match(text, say, name);
    assert.doesNotMatch(text, never, name);
  }
  assert.deepEqual(found.objectives, objectives);
  assert.match(found.texts.word.split('\n').slice(0, 8).join('\n'), objectives.length > 0 ? /Strategy/ : /Minutes/);
}

const englishOf = (template, item, ids) =>
  ids.map(
    (id) =>
      templateOf(template)
        .items.find((one) => one.id === item)
        .options.find((one) => one.id === id).text.en,
  );
const DECIDED = /Adopted: |Undecided: |Approved\. |Rejected\. /;

for (const [yes, no, verdict] of [
  [14, 5, 'Approved'],
  [5, 14, 'Rejected'],
  [10, 10, 'Rejected'],
])
  test(`formal decision, ${yes} to ${no}: ${verdict}`, async (t) => {
    const day = await open(t, 'formal-decision');
    await day.holds('decision', [...times(yes, { choice: 'yes' }), ...times(no, { choice: 'no' })]);
    await assertDocuments(day, {
      say: new RegExp(`${verdict}\\. ${yes} in favour, ${no} against`),
      never: /Adopted: |Undecided: /,
    });
  });

for (const [room, first] of [
  ['a favourite', 14],
  ['a tie', 10],
]) {
  test(`quick poll with ${room}: nothing is decided`, { long: room === 'a tie' }, async (t) => {
    const day = await open(t, 'quick-poll');
    await day.holds('poll', [...times(first, { choice: 'contacts' }), ...times(20 - first, { choice: 'ideas' })]);
    await assertDocuments(day, { say: /20 of 20|,20,20,/, never: DECIDED });
  });

  test(`survey with ${room}: nothing is decided`, { long: room === 'a tie' }, async (t) => {
    const day = await open(t, 'survey');
    await day.desk.act('open', { item: 'outlook' });
    day.hall.forEach((voter, at) => voter.cast('outlook', { choice: at < first ? 'worse' : 'better' }));
    await Promise.all(day.hall.map((voter) => voter.settled()));
    await day.desk.act('close', { item: 'outlook' });
    await assertDocuments(day, { say: /20 of 20|,20,20,/, never: DECIDED });
  });
}

test('participatory budget with a favourite: the amounts have their currency', async (t) => {
  const day = await open(t, 'participatory-budget');
  await day.holds('budget', [...times(16, { approve: ['playground'] }), ...times(4, { approve: ['library'] })]);
  await assertDocuments(day, { say: /55,000 EUR of 100,000 EUR allocated/, never: /Undecided: / });
});

test('participatory budget with a tie: each half of the room funds its project', { long: true }, async (t) => {
  const day = await open(t, 'participatory-budget');
  await day.holds('budget', [...times(10, { approve: ['playground'] }), ...times(10, { approve: ['lighting'] })]);
  await assertDocuments(day, { say: /80,000 EUR of 100,000 EUR allocated/, never: /Undecided: / });
});

test('priorities with a favourite: the three adopted options are the objectives', async (t) => {
  const day = await open(t, 'prioritise');
  await day.holds('priorities', [
    ...times(14, { points: { costs: 3, training: 2 } }),
    ...times(6, { points: { equipment: 3, quality: 1 } }),
  ]);
  const objectives = englishOf('prioritise', 'priorities', ['costs', 'training', 'equipment']);
  await assertDocuments(day, { say: /Adopted: |★ 3 options adopted/, never: /Undecided: /, objectives });
});

test('priorities with a tie for the last place: the tied options are not objectives', { long: true }, async (t) => {
  const day = await open(t, 'prioritise');
  await day.holds('priorities', [
    ...times(14, { points: { costs: 3, training: 2 } }),
    ...times(6, { points: { equipment: 2, quality: 2 } }),
  ]);
  const objectives = englishOf('prioritise', 'priorities', ['costs', 'training']);
  await assertDocuments(day, { say: /Undecided: .* tied for one place/, never: /Approved\. /, objectives });
});

const IDEAS = ['Kiln', 'Fair', 'Lab', 'Shop', 'Brand', 'Loans'];
/** Twenty ballots that give the ideas these numbers of dots, one dot each. */
const dotsFor = (counts) => counts.flatMap((count, at) => times(count, { points: { [`idea-${at}`]: 1 } }));

for (const [template, room, counts, adopted] of [
  ['brainstorm', 'a favourite', [9, 6, 4, 1], 3],
  ['brainstorm', 'a tie', [9, 5, 3, 3], 2],
  ['cluster-day', 'a favourite', [6, 5, 4, 3, 2, 0], 5],
  ['cluster-day', 'a tie', [6, 5, 4, 3, 1, 1], 4],
])
  test(`${template} with ${room}: the adopted ideas are the objectives`, { long: room === 'a tie' }, async (t) => {
    const day = await open(t, template),
      priorities = templateOf(template).items.find(({ id }) => id === 'priorities');
    await day.holds(
      'ideas',
      IDEAS.map((idea) => ({ words: [idea] })),
    );
    const options = IDEAS.map((text, at) => ({
      ...{ id: `idea-${at}`, text },
      from: [{ item: 'ideas', round: 1, options: [text.toLowerCase()] }],
    }));
    await day.desk.act('replace', { item: 'priorities', what: { ...priorities, options } });
    await day.holds('priorities', dotsFor(counts));
    const [say, never] =
      room === 'a tie' ? [/Undecided: /, /Approved\. /] : [/Adopted: Kiln, Fair|★ \d options adopted/, /Undecided: /];
    await assertDocuments(day, { say, never, objectives: IDEAS.slice(0, adopted) });
  });
