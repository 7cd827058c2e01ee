// What the printed result says, and which votes get a page. tests/browser/printed_result.test.mjs counts its pages.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { htmlText } from '../documents/html_text.mjs';
import { poll } from '../support/agenda.mjs';
import { slideTextsOf } from './documents.mjs';
import { openWorkshop } from './vote_log.mjs';

const NAMES = { lab: 'Laboratory', school: 'School', water: 'Water <b>works</b>', shop: 'Shop' };
const optionsOf = (ids) => ids.map((id) => ({ id, text: NAMES[id] }));
const priorities = (id = 'priorities') =>
  poll(id, {
    title: 'What comes first?',
    role: 'priorities',
    method: 'dots',
    params: { dots: 5, cap: 3, seats: 2 },
    options: optionsOf(Object.keys(NAMES)),
  });
const times = (count, ballot) => Array(count).fill(ballot);
const CLEAR = times(6, { points: { water: 3, lab: 2 } });

async function open(t, items) {
  const day = await openWorkshop(t, items, times(7, {}));
  return {
    ...day,
    page: async () => htmlText(await day.file('report.html?layout=page')).replace(/[\u2066-\u2069]/gu, ''),
    async hold(item, ballots, round) {
      await day.vote(item, ballots, round);
      await day.act('close', { item });
      await day.act('reveal', { item });
    },
  };
}

test('the page has the question, date, winners, chart, turnout and check code, and nothing for auditors', async (t) => {
  const day = await open(t, [priorities(), poll('never-opened')]);
  await day.hold('priorities', CLEAR);
  const page = await day.page(),
    [{ 'check code': check }] = await day.csv();
  assert.match(page, /^\w+, \d+ \w+ \d{4} · Opened: \d\d:\d\d UTC\S* · (.+ · )?Closed: \d\d:\d\d/m);
  assert.match(page, /^# What comes first\?\n★ 2 options adopted\n/m);
  assert.deepEqual(page.match(/^\| \d.*/gm), [
    '| 1 | ★ Water <b>works</b> | | 18 |',
    '| 2 | ★ Laboratory | | 12 |',
    '| 3 | School | | 0 |',
    '| 3 | Shop | | 0 |',
  ]);
  assert.match(page, /Ballots: 6 of 7/);
  assert.ok(page.includes(`Check code: ${check}`));
  assert.equal(page.match(/Laboratory/g).length, 1, 'only the chart names the winners');
  assert.doesNotMatch(page, /No project|tie_break|[0-9a-f]{32}|never-opened/);
  assert.match(htmlText(await day.file('report.html')), /tie_break/, 'the full report keeps its annex');
});

test('a vote with its runoff, an annulled predecessor and a side question is one vote', async (t) => {
  const day = await open(t, [
    priorities('first-try'),
    priorities(),
    poll('lunch', { title: 'Lunch?', role: 'aside', decides: false }),
  ]);
  await day.hold('first-try', [{ points: { shop: 3 } }]);
  await day.act('void', { item: 'first-try', text: 'It was a test' });
  await day.hold('priorities', times(6, { points: { lab: 3, school: 1, shop: 1 } }));
  assert.match(await day.page(), /^Undecided: School, Shop are tied for one place$/m);
  assert.match((await slideTextsOf(day))[1].texts.join(' '), /Summary.*1 objective.*School.* tied.*Shop.* tied/s);

  const runoff = poll('runoff', { options: optionsOf(['school', 'shop']), runoff_of: { item: 'priorities' } });
  await day.act('add', { what: runoff });
  await day.hold('runoff', [...times(4, { choice: 'school' }), { choice: 'shop' }]);
  await day.hold('lunch', times(5, { choice: 'b' }));
  const page = await day.page();
  assert.match(page, /^★ 2 options adopted\nThe runoff settled the tie in favour of School$/m);
  assert.match(page, /runoff to settle the tie: “School” \(4 votes\), “Shop” \(1 vote\)/);
  assert.match(page, /^“What comes first\?” · Ballots: 1 · This round was annulled: It was a test$/m);
  assert.match(page, /^“Lunch\?” · Ballots: 5 of 7 · B \(5\)/m);
  assert.equal(page.match(/^\| \d.*Shop/gm).length, 1, 'only the vote that counts has a chart');
});

test('the page says that a vote is open, and states its notices and its history', async (t) => {
  const day = await open(t, [priorities()]);
  await day.vote('priorities', [{ points: { shop: 3 } }]);
  assert.match(await day.page(), /^Still open: results are not final$/m);
  assert.doesNotMatch(await day.page(), /Adopted|★|Closed/);

  await day.act('void', { item: 'priorities', text: 'A test' });
  await day.act('round', { item: 'priorities' });
  await day.hold('priorities', CLEAR, 2);
  await day.act('void', { item: 'priorities', option: 'school', text: 'Withdrawn' });
  const page = await day.page();
  assert.doesNotMatch(page, /Round/);
  assert.match(page, /^“School” was annulled: Withdrawn$/m);
  assert.match(page, /^An earlier vote with 1 ballot was annulled\.$/m);
});

test('a workshop without a vote gets the full report', async (t) => {
  const day = await open(t, [priorities()]),
    // Each download prints the minute in which it was made.
    withoutTimes = async (route) => String(await day.file(route)).replace(/\d+:\d\d/g, '');
  // A welcome can arrive before its join is stored. This command's receipt shows that the log has stopped growing.
  await day.act('add', { what: poll('second') });
  assert.equal(await withoutTimes('report.html?layout=page'), await withoutTimes('report.html'));
});

test('each vote that counts has a page, and every other vote has one line', async (t) => {
  const day = await open(t, [
    priorities(),
    poll('void', { title: 'Out of order?' }),
    poll('second', { title: 'Which fair?' }),
    poll('lunch', { title: 'Lunch?', role: 'aside', decides: false }),
  ]);
  await day.hold('priorities', CLEAR);
  for (const item of ['void', 'second', 'lunch']) await day.hold(item, times(5, { choice: 'a' }));
  await day.act('void', { item: 'void', text: 'Not on the agenda' });
  const page = await day.page();
  assert.deepEqual(page.match(/^# .*/gm), ['# What comes first?', '# Which fair?']);
  assert.equal(page.match(/Check code/g).length, 2);
  assert.deepEqual(page.match(/^“.*” · Ballots: 5( of 7)?/gm), [
    '“Out of order?” · Ballots: 5',
    '“Lunch?” · Ballots: 5 of 7',
  ]);
  assert.doesNotMatch(page, /tie_break|[0-9a-f]{32}/);
});
