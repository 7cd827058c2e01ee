// The report, the Word file and the slides say what a figure counts, and what was annulled or left out.
// The meetings of tests/documents cover more cases.

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { verify } from '../../web/recount/verify.js';
import { Facilitator } from '../support/client.mjs';
import { runAsync, scratchFolder } from '../support/program.mjs';
import { slideTextsOf, textOf, wordOf } from './documents.mjs';
import { StrategyDay } from './strategy_day.mjs';
import { unzipped } from './word_file.mjs';

const optionsOf = (ids) => [...ids].map((id) => ({ id, text: `Option ${id}` }));
const vote = (method, more) => ({ id: 'v', kind: 'vote', title: 'Sample', method, options: optionsOf('abc'), ...more });
const motion = vote('plurality', { options: optionsOf('ab'), in_favour: 'a' });
const choices = (ids) => [...ids].map((choice) => ({ choice }));
const approvals = (...ballots) => ballots.map((ids) => ({ approve: [...ids] }));
const open = (t, items, more, groups) => StrategyDay.open(t, { languages: ['en'], items, ...more }, groups);

async function documentsOf(day) {
  const has_strategy = JSON.parse(await day.file('comparison.json')).plan?.objectives?.length > 0;
  return {
    report: textOf(await day.file('report.html?lang=en')),
    word: (await wordOf(day, 'en', has_strategy ? 'strategy' : 'minutes')).map(({ text }) => text).join('\n'),
    slides: textOf((await slideTextsOf(day)).flatMap(({ texts, rows }) => [...texts, ...rows.flat()]).join('\n')),
  };
}

const workbookOf = async (day) => [...unzipped(await day.file('log.xlsx?lang=en')).values()].join();

/** What `sawt verify` prints. */
async function recountOf(day) {
  const file = join(scratchFolder().path, 'log.jsonl');
  writeFileSync(file, await day.file('log.jsonl'));
  return (await runAsync(['verify', file])).stdout;
}

async function roundFor(day, role) {
  const page = await Facilitator.open(day.running, role);
  page.close();
  return page.welcome.workshop.items[0].rounds[0];
}

async function allSay(day, pattern) {
  for (const [name, text] of Object.entries(await documentsOf(day))) assert.match(text, pattern, name);
}

test('an annulled project is not called funded, and the others are numbered without it', async (t) => {
  const day = await open(t, [vote('pb_greedy', { params: { budget: 100, costs: { a: 30, b: 30, c: 30 } } })]);
  await day.holds('v', approvals('abc', 'ab', 'a'));
  await day.desk.act('void', { item: 'v', option: 'b', text: 'Sample reason' });
  const { lines } = (await day.running.results()).items[0].rounds[0].sheet;
  assert.deepEqual(
    lines.map(({ id, notes: [{ say, n }] }) => [id, say, n && String(n)]),
    [
      ['a', 'funded_as', '1'],
      ['b', 'void', undefined],
      ['c', 'funded_as', '2'],
    ],
  );
  const [results, log] = await Promise.all(
    ['results', 'log.jsonl'].map(async (route) => new Blob([await day.file(route)])),
  );
  assert.equal((await verify({ results, log })).status, 'right');
});

test('a total says that it leaves out a priority that was not adopted, and one cost is not that of two projects', async (t) => {
  const day = await open(t, [vote('approval', { params: { seats: 2 } })]);
  await day.holds('v', approvals('abc', 'ab', 'a'));
  const options = [...'ac'].map((id, at) => ({
    id: String(at + 1),
    text: `Option ${id}`,
    from: [{ item: 'v', round: 1, options: [id] }],
  }));
  await day.add(vote('sheets', { id: 'tables', options, params: { costs: [1000] } }), 'v');
  const sheets = (...costs) => costs.map((cost) => ({ what: `Project of ${cost}`, cost }));
  await day.holds('tables', [
    { table: '1', after: 0, sheets: sheets('100', '200') },
    { table: '2', after: 0, sheets: sheets('5000') },
  ]);
  await allSay(day, /total for the projects of the adopted priorities: 300/u);
  assert.match((await documentsOf(day)).report, /100\s*Project 1\.1 only/u);
});

test('a budget decides which projects are selected, and documents state their funding', async (t) => {
  const day = await open(t, [vote('approval', { params: { seats: 2 } })]);
  await day.holds('v', approvals('ab', 'ab', 'a'));
  const from = (item, id) => [{ item, round: 1, options: [id] }],
    tables = [{ id: '1', text: 'Option a', from: from('v', 'a') }];
  await day.add(vote('sheets', { id: 'tables', options: tables, params: { costs: [1000], money: 'EUR' } }), 'v');
  const sheets = [{ what: 'Market' }, { what: 'Festival', cost: '750' }, { what: 'Platform', cost: 'a' }];
  await day.holds('tables', [{ table: '1', after: 0, sheets }]);
  const options = sheets.map(({ what }, at) => ({ id: 'abc'[at], text: what, from: from('tables', `1-${at + 1}`) }));
  await day.add(vote('approval', { id: 'first', title: 'First', options }), 'tables');
  await day.holds('first', approvals('c', 'c', 'cb'));
  const params = { budget: 1000, money: 'EUR', costs: { a: 150, b: 700, c: 900 } };
  await day.add(vote('pb_greedy', { id: 'grant', title: 'Grant', options, params }), 'first');
  await day.holds('grant', approvals('ab', 'ab', 'b', 'c'));
  const { plan } = JSON.parse(await day.file('revealed'));
  assert.deepEqual(
    plan.objectives[0].projects.map(({ what, chosen, votes, cost }) => [what, chosen, votes, cost.upto]),
    [
      ['Festival', true, 3, 750],
      ['Market', true, 2, 150],
      ['Platform', undefined, 1, 900],
    ],
  );
  await allSay(day, /allocated 850\sEUR of 1,?000\sEUR\. Estimated total for the selected projects: 900\sEUR/u);
  await allSay(day, /Funded: 700\sEUR/u);
  await allSay(day, /The budget vote decided which of these projects are in the plan/u);
  const { word } = await documentsOf(day);
  for (const title of ['First', 'Grant']) assert.ok(word.includes(`Question put to participants: “${title}”`), title);
  assert.doesNotMatch(word, /has no cost estimate/u);
});

test('a motion keeps its note, and a later change of its wording is marked', async (t) => {
  const day = await open(t, [{ ...motion, note: 'If an auditor is appointed' }]);
  await day.holds('v', choices('aab'));
  await allSay(day, /If an auditor is appointed/u);
  assert.doesNotMatch((await documentsOf(day)).word, /edited after/iu);
  await day.desk.act('amend', { item: 'v', text: 'Another sample' });
  await allSay(day, /The wording was edited after people had voted/u);
  assert.match(await workbookOf(day), /“Sample” became “Another sample”/u);
  assert.match(await recountOf(day), /Edited after 3 people had voted: “Sample” became “Another sample”/u);
  assert.deepEqual((await roundFor(day, 'organiser')).edited, [{ before: 'Sample', after: 'Another sample' }]);
  assert.equal((await roundFor(day, 'stage')).edited, undefined);
});

test('with equal weights, as many options come first as there are places, or the tie is named', async (t) => {
  const groups = ['large', 'small'].map((id) => ({ id, name: id })),
    members = [...Array(10).fill('large'), ...Array(5).fill('small')];
  const reportOf = async (...ballots) => {
    const day = await open(t, [vote('approval', { params: { seats: 2 } })], { groups }, members);
    await day.holds('v', approvals(...ballots.flatMap((ids) => Array(5).fill(ids))));
    return (await documentsOf(day)).report;
  };
  assert.match(await reportOf('ab', 'a', 'ac'), /these would come first: “?Option a”? and “?Option c”?\./u);
  assert.match(await reportOf('ab', 'ab', 'ac'), /these would come first, with a tie among them/u);
});

test('a vote that was reopened or repeated says so wherever its result is', async (t) => {
  const day = await open(t, [motion]);
  await day.holds('v', choices('b'));
  assert.doesNotMatch((await documentsOf(day)).slides, /reopened|more than once/u);
  await day.holds('v', choices('baa'));
  await allSay(day, /Voting was reopened, and the outcome changed/u);
  assert.match(await recountOf(day), /Voting was reopened, and the outcome changed/u);
  assert.equal((await roundFor(day, 'organiser')).reopened, true);
  await day.desk.act('round', { item: 'v' });
  await day.holds('v', choices('bba'), 2);
  await allSay(day, /Another round had a different outcome\. Round 2 is the official one/u);
});

test('raised hands count as voters when no phone is present', async (t) => {
  const day = await open(t, [motion], { groups: ['one', 'two'].map((id) => ({ id, name: id })) }, []);
  await day.desk.act('open', { item: 'v' });
  await day.desk.act('hands', { item: 'v', option: 'a', count: 7 });
  await day.desk.act('close', { item: 'v' });
  const { groups } = (await day.running.results()).items[0].rounds[0];
  assert.deepEqual(
    groups.filter(({ ballots }) => ballots > 0).map(({ ballots, voters }) => [ballots, voters]),
    [[7, 7]],
  );
});

test('a quorum that is reached exactly decides, and one ballot fewer does not', async (t) => {
  const items = ['met', 'missed'].map((id) => ({ ...motion, id, params: { quorum: '1/2', eligible: 4 } })),
    day = await open(t, items);
  await day.holds('met', choices('aa'));
  await day.holds('missed', choices('a'));
  assert.deepEqual(
    (await day.running.results()).items.map(({ rounds }) => rounds[0].result.decision.is),
    ['adopted', 'no-quorum'],
  );
});
