// The strategy with ready-made items, with many groups, and as slides.

import assert from 'node:assert/strict';

import { READY_MADE, readyMadeItems } from '../../web/desk/prepare/ready_made.js';
import { slidesText, wordText } from '../documents/office_text.mjs';
import { Calendar } from '../support/calendar.mjs';
import { test } from '../support/long_cases.mjs';
import { wordOf } from './documents.mjs';
import { objectivesOf, setPlan } from './plan_fields.mjs';
import { fillPlan, sizedDay } from './sized_day.mjs';
import { StrategyDay } from './strategy_day.mjs';
import { unzipped } from './word_file.mjs';

const plain = (text) => text.replace(/\p{Cf}/gu, '');
const linesOf = async (day) => (await wordOf(day)).map(({ text }) => text);
/** The lines after the last one with that text, which the contents may have too. */
const after = (lines, text, count) => lines.slice(lines.lastIndexOf(text) + 1).slice(0, count);

test('the room chooses a vision, and the profile and the evaluation are printed as totals', async (t) => {
  const day = await sizedDay(t, 2, { group_count: 4 });
  let last = 0;
  const [ideas, vision, sex, age, evaluation] = READY_MADE.flatMap((name) =>
      readyMadeItems(name, ['en'], () => `ready-${++last}`),
    ),
    options = ['Known for quality', 'Twice the exports'].map((text, at) => ({ id: `s${at}`, text }));
  for (const item of [ideas, { ...vision, carries: undefined, options }, sex, age, evaluation]) await day.add(item);
  await day.holds(
    vision.id,
    [...'1101'].map((at) => ({ approve: [`s${at}`] })),
  );
  await day.holds(
    sex.id,
    [...'11132222'].map((choice) => ({ choice })),
  );
  await day.holds(
    age.id,
    [...'1111124'].map((choice) => ({ choice })),
  );
  await day.holds(
    evaluation.id,
    [5, 4, 4].map((score) => ({ scores: { 1: score, 2: score, 3: score } })),
  );
  await setPlan(day.desk, { 'strategy:vision': 'Typed by the organisers' });

  const lines = await linesOf(day);
  assert.ok(lines.indexOf('Twice the exports') < lines.lastIndexOf('How it was decided'), 'in the summary');
  assert.ok(!lines.includes('Typed by the organisers'));
  assert.equal(after(lines, 'What is your sex?', 10).slice(2).join(' '), 'Female 3 Male 4 Prefer not to say 1 Total 8');
  assert.match(
    after(lines, 'How old are you?', 14).join(' '),
    /Under 30 5 30 to 44 1 45 to 59 0 60 or over 1 .*Answered 7 of 8/u,
  );
  assert.ok(lines.includes('How was the day?'));
  assert.doesNotMatch(lines.join(), /[-−]1\b[^,]* to 1/u);
});

for (const group_count of [5, 7, 12])
  test(`the figures of ${group_count} groups are in one table`, { long: group_count > 5 }, async (t) => {
    const day = await sizedDay(t, 3, { group_count }),
      xml = plain(String(unzipped(await day.file('strategy.docx?lang=en')).get('word/document.xml'))),
      tables = xml.match(/<w:tbl>.*?<\/w:tbl>/gsu).filter((table) => table.includes('★'));
    assert.equal(tables.length, 1);
    const text = tables[0].replace(/<[^>]*>/gu, '');
    for (let number = 1; number <= group_count; number++)
      assert.ok(text.includes(`Sample group ${number}`), `${number}`);
  });

test('a request names its projects, a percentage has its sign, and the slides have the plan before the votes', async (t) => {
  // The funding must be recorded before the date of the progress report.
  const day = await new Calendar(t, '2027-01-02').applyTo(() => sizedDay(t, 2));
  await fillPlan(day, ([key]) => !key.endsWith('/unit'));
  const [{ id }] = await objectivesOf(day.running);
  await setPlan(day.desk, { [`${id}:indicator/1/unit`]: '%', [`${id}:indicator/1/reading/2027-01`]: '1' });
  const text = (await linesOf(day)).join('\n');
  assert.match(text, /Sample fund: .*10,000 requested for projects 1\.1 “Sample project”, 2\.1 “Sample project”/u);
  assert.match(text, /from 2% to 30% by June 2029/u);
  assert.match(
    plain(wordText(await day.file('progress.docx?lang=en&date=2027-12-31'))),
    /Worse than the baseline[^]*Sources of funding[^]*Sample fund/u,
  );
  assert.match(plain(slidesText(await day.file('slides.pptx?lang=en'))), /Action plan[^]*Sample priority 3/u);
});

test('a strategy without group work does not speak of projects', async (t) => {
  const options = ['a', 'b'].map((id) => ({ id, text: `Sample ${id}` })),
    items = [{ id: 'v', kind: 'vote', title: 'Sample', method: 'plurality', role: 'priorities', options }],
    day = await StrategyDay.open(t, { items });
  await day.holds('v', [{ choice: 'a' }]);
  await setPlan(day.desk, { 'strategy:indicator/1/name': 'Sample indicator' });
  const lines = await linesOf(day);
  assert.ok(lines.some((line) => line.startsWith('The objectives come from the workshop.')));
  assert.deepEqual(
    lines.filter((line) => /project|working group/iu.test(line)),
    [],
  );
});

test('a tied vision is an open issue, and after a tie-break it is not credited with the tied count', async (t) => {
  const day = await sizedDay(t, 2),
    options = ['Known for quality', 'Twice the exports'].map((text, at) => ({ id: `s${at}`, text }));
  await day.add({ id: 'vision', kind: 'vote', title: 'Sample', method: 'approval', role: 'vision', options });
  await day.holds('vision', [{ approve: ['s0'] }, { approve: ['s1'] }]);
  const isTie = (line) => line.startsWith('The vote on the vision, “Sample”, ended in a tie');
  assert.ok((await linesOf(day)).some(isTie));
  await day.desk.act('tiebreak', { item: 'vision', options: ['s1'] });
  const lines = await linesOf(day);
  assert.ok(!lines.some(isTie));
  assert.equal(lines[lines.indexOf('Twice the exports') + 1], 'Vision, chosen by participants in a vote');
});

test('an option that ties for the first place in every group is not said to be in no group’s top', async (t) => {
  const text = (await linesOf(await sizedDay(t, 5, { group_count: 5 }))).join('\n');
  assert.match(text, /Where the groups agree/u);
  assert.doesNotMatch(text, /No option is/u);
});
