// The commands behind "Vote again" and "Adopt both": their refusals, what survives a kill, and what the documents say.
// rounds_search.test.mjs checks the states that they lead to.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { compareRounds } from '../../web/recount/compare.js';
import { noticesOf } from '../../web/recount/notices.js';
import { replay } from '../../web/recount/replay.js';
import { wordText } from '../documents/office_text.mjs';
import { poll } from '../support/agenda.mjs';
import { connect } from '../support/client.mjs';
import { runCommand } from '../support/program.mjs';
import { openWorkshop } from './vote_log.mjs';
import { unzipped } from './word_file.mjs';

const priorities = (id, names, more) =>
  poll(id, {
    ...{ title: 'What comes first?', role: 'priorities', method: 'approval', params: { seats: 2 } },
    options: names.map((name) => ({ id: name, text: `Theme ${name}` })),
    ...more,
  });
const OLD = ['lab', 'school', 'water'];
const NEW = [...OLD, 'insurance'];
const approving = (count, ...approve) => Array(count).fill({ approve });
const people = (count) => Array(count).fill({});
const replacement = { item: 'old', then: 'replace', text: 'A ninth priority', what: priorities('new', NEW) };

const plain = (text) => text.replace(/[\u200e\u200f\u2066-\u2069]/gu, '');
const objectivesOf = async (day) =>
  JSON.parse(await day.file('comparison.json')).plan.objectives.map(({ option }) => option);

async function assertVerified({ file, server }) {
  const log = String(await file('log.jsonl')),
    book = replay(log);
  assert.deepEqual(
    [book.refusals, compareRounds(book, await server.results()).flatMap((one) => one.differences)],
    [[], []],
  );
  assert.equal(runCommand(['verify', '-', '--key', server.ready.workshops[0].log_key], { input: log }).status, 0);
}

test('a replacement gives the objectives and feeds later steps, and every document states the annulled vote', async (t) => {
  const later = { id: 'later', kind: 'vote', title: 'Who will help?', method: 'approval', carries: 'old' },
    day = await openWorkshop(t, [priorities('old', OLD), later], people(7));
  await day.vote('old', approving(6, 'school', 'water'));
  await day.act('void', replacement);
  await day.vote('new', approving(7, 'lab', 'insurance'));
  await day.act('close', { item: 'new' });

  assert.deepEqual(await objectivesOf(day), ['lab', 'insurance']);
  for (const item of ['old', 'new']) await day.act('reveal', { item });
  const { welcome } = await connect(day.server, { history: true });
  assert.deepEqual(
    welcome.history.map(({ id }) => id),
    ['new'],
    'phones list only the vote that counts',
  );
  const notice = /An earlier vote was annulled \(reason: A ninth priority; ballots: 6\)/;
  for (const name of ['strategy.docx', 'minutes.docx']) {
    const text = plain(wordText(await day.file(name)));
    assert.match(text, /An earlier vote with 6 ballots was annulled/, name);
    // A short strategy leaves the history to the minutes.
    if (name === 'minutes.docx') assert.match(text, /The reason given was “A ninth priority”/);
    assert.doesNotMatch(text, /Nothing is adopted now/, 'only the vote that counts has a present outcome');
  }
  assert.match(plain((await day.csv()).map(({ note }) => note).join()), notice);
  assert.equal((await day.sheets()).length, 2, 'the vote log keeps the annulled ballots');
  assert.match(String(unzipped(await day.file('votes.xlsx')).get('xl/workbook.xml')), /activeTab="1"/);
  assert.deepEqual(
    JSON.parse(await day.file('agenda.json')).items.map(({ id, carries }) => [id, carries]),
    [
      ['new', undefined],
      ['later', 'new'],
    ],
  );
  assert.match(String(await day.file('log.jsonl')), /"then":"replace"/);
  await assertVerified(day);
});

test('a refused replacement changes nothing, and a replaced vote cannot count again', async (t) => {
  const day = await openWorkshop(t, [priorities('old', OLD)], people(1));
  await assert.rejects(day.act('void', replacement), /not-open/);
  await day.vote('old', approving(1, 'lab'));
  await assert.rejects(day.act('void', { ...replacement, what: priorities('new', ['lab', 'lab']) }), /bad-agenda/);
  await assert.rejects(day.act('void', { ...replacement, text: undefined }), /reason/);
  await assert.rejects(day.act('void', { ...replacement, round: 2 }), /wrong-round/);
  await day.cast(0, 'old', { approve: ['school'] });

  await day.act('void', replacement);
  const second_console = { ...replacement, what: priorities('other', NEW) };
  for (const [command, fields] of [
    ['void', second_console],
    ['restore', { item: 'old' }],
    ['round', { item: 'old' }],
  ])
    await assert.rejects(day.act(command, fields), /taken this one’s place/);
  await assertVerified(day);
});

test('a secret test round is annulled unread and followed by a waiting round, also after a kill', async (t) => {
  const day = await openWorkshop(t, [priorities('old', OLD, { secrecy: 'secret' })], people(5)),
    repeat = { item: 'old', round: 1, then: 'repeat', text: 'A test' };
  await day.vote('old', approving(5, 'water'));
  await day.act('void', repeat);
  await assert.rejects(day.act('void', repeat), /wrong-round/);
  await day.server.kill();
  await day.server.restart();
  const { welcome, close } = await connect(day.server, { role: 'facilitator', key: day.server.keys.facilitator }),
    [{ current, rounds }] = welcome.workshop.items;
  close();
  assert.deepEqual(
    [current, ...rounds.map((round) => [round.status, round.void, round.opened])],
    [2, ['closed', 'A test', undefined], ['waiting', undefined, undefined]],
  );
  assert.doesNotMatch(await day.server.log('jsonl'), /"type":"opened"/);
  await assertVerified(day);
});

test('tied priorities can all be adopted, and the documents say who decided it; an election keeps its seats', async (t) => {
  const day = await openWorkshop(
    t,
    [priorities('vote', OLD), priorities('board', OLD, { role: 'election' })],
    people(2),
  );
  for (const item of ['vote', 'board']) {
    await day.vote(item, [...approving(1, 'lab', 'school'), ...approving(1, 'lab', 'water')]);
    await day.act('close', { item });
  }
  const both = { options: ['school', 'water'], mode: 'add-places' };
  await assert.rejects(day.act('tiebreak', { item: 'board', ...both }), /keeps its number of seats/);
  await assert.rejects(day.act('tiebreak', { item: 'vote', options: both.options }), /more tied options/);
  await day.act('tiebreak', { item: 'vote', ...both });

  assert.deepEqual(await objectivesOf(day), OLD);
  const notice = /The facilitator recorded that the tied options are adopted together.* Adopted: 3; planned: 2/;
  for (const name of ['strategy.docx', 'minutes.docx'])
    assert.match(plain(wordText(await day.file(name))), notice, name);
  for (const name of ['strategy.docx', 'minutes.docx'])
    assert.doesNotMatch(plain(wordText(await day.file(name))), /settled without a vote/, name);
  for (const name of ['votes.csv', 'report.html']) assert.match(plain(String(await day.file(name))), notice, name);
  await assertVerified(day);
});

test('two rounds are compared, unless one secret ballot, a motion’s turnout or an annulment sets them apart', async (t) => {
  const cases = [
      ['secret-more', { secrecy: 'secret' }, 7, false],
      ['secret-fewer', { secrecy: 'secret' }, 5, false],
      ['secret-equal', { secrecy: 'secret' }, 6, true],
      ['plain-more', {}, 7, true],
      ['motion-more', { in_favour: 'a' }, 9, false],
      ['motion-equal', { in_favour: 'a' }, 6, true],
      ['annulled', {}, 6, false],
    ],
    day = await openWorkshop(
      t,
      cases.map(([id, more]) => poll(id, more)),
      people(9),
    ),
    choices = (count) => Array(count).fill({ choice: 'a' });
  for (const [item, , ballots] of cases) {
    await day.vote(item, choices(6));
    for (const command of ['close', 'reveal']) await day.act(command, { item });
    if (item === 'annulled') await day.act('void', { item, round: 1, text: 'A test' });
    await day.act('round', { item });
    await day.vote(item, choices(ballots), 2);
    for (const command of ['close', 'reveal']) await day.act(command, { item });
  }
  const { welcome } = await connect(day.server, { role: 'facilitator', key: day.server.keys.facilitator });
  for (const [id, , , is_compared] of cases)
    assert.equal(
      welcome.tallies.find(({ item, round }) => item === id && round === 2).compare,
      is_compared ? 1 : undefined,
      id,
    );
});

test('the vote log opens on the priorities, and numbers its sheets as the minutes do', async (t) => {
  const lunch = poll('lunch', { role: 'aside', decides: false }),
    day = await openWorkshop(t, [lunch, priorities('old', OLD)], people(3));
  await day.vote('lunch', [{ choice: 'a' }]);
  await day.act('close', { item: 'lunch' });
  await day.vote('old', approving(2, 'lab'));
  await day.act('void', replacement);
  await day.vote('new', approving(3, 'lab', 'insurance'));
  await day.act('close', { item: 'new' });
  assert.match(String(unzipped(await day.file('votes.xlsx')).get('xl/workbook.xml')), /activeTab="2"/);
  assert.deepEqual(
    (await day.sheets()).map(({ sheet }) => sheet),
    ['1 lunch', '2(1) What comes first', '2 What comes first'],
  );
});

test('reopening has not changed the outcome if its tie is settled in favour of the earlier winner', async (t) => {
  for (const [chosen, kind] of [
    ['school', 'reopened'],
    ['water', 'reopening-decided'],
  ]) {
    const day = await openWorkshop(t, [priorities('old', OLD)], people(3));
    await day.vote('old', [{ approve: ['lab', 'school'] }, { approve: ['lab'] }]);
    await day.act('close', { item: 'old' });
    await day.act('open', { item: 'old' });
    await day.cast(2, 'old', { approve: ['water'] });
    await day.act('close', { item: 'old' });
    await day.act('tiebreak', { item: 'old', options: [chosen] });
    const { welcome } = await connect(day.server, { role: 'facilitator', key: day.server.keys.facilitator });
    assert.deepEqual(
      welcome.workshop.items[0].rounds[0].notices.map((notice) => notice.kind),
      [kind],
    );
    const book = replay(String(await day.file('log.jsonl'))),
      item = book.items.get('old');
    assert.deepEqual(
      noticesOf(book, item, item.rounds[0]).map((notice) => notice.kind),
      [kind],
    );
  }
});
