// All that a room says is taken home: raised hands and a tablet beside the phones are one tally in every file, and each idea is found again
// under the option that it became part of.

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { examine } from '../../web/check/examine.js';
import { compareRounds } from '../../web/recount/compare.js';
import { channelsOf } from '../../web/recount/round.js';
import { replay } from '../../web/recount/replay.js';
import { describeVotes } from '../../web/recount/results.js';
import { Voter } from '../support/client.mjs';
import { commandOutput } from '../support/program.mjs';
import { agenda, optionIds } from './room/agenda.mjs';
import { atEnd, facilitator, server, voters } from './room/suite.mjs';
import { bytes, named, numberOf, sheetsOf, tableOf } from './room/taken_home.mjs';

const plain = (html) => html.replace(/<[^>]*>/g, '');
const sum = (numbers) => numbers.reduce((all, n) => all + Number(n || 0), 0);

/** How many ballots came by each channel, and what each option has, of rows that say what they count. */
const tallied = (rows, channel) => ({
  split: Object.fromEntries(
    ['phone', 'hands', 'tablet'].map((way) => [
      way,
      sum(rows.filter((row) => row[channel] === way).flatMap((row) => optionIds.map((_, i) => row[i + 1]))),
    ]),
  ),
  scores: Object.fromEntries(optionIds.map((id, i) => [id, sum(rows.map((row) => row[i + 1]))])),
});

test('phones, a tablet and corrected hands are one tally, with one split, in every file and count', async (t) => {
  const running = await server(t, agenda());
  const byWire = await facilitator(t, running);
  const { pages } = await byWire.connection.waitFor('the welcome', ({ type }) => type === 'welcome');
  const key = new URL(pages.tablet.url).hash.slice('#tablet='.length);
  const phones = await voters(t, running, ['tanneries', 'tanneries', 'designers', 'showrooms']);
  const passed = ['tanneries', 'designers', 'designers'].map((group) => new Voter(running, group, key));
  atEnd(t, () => passed.forEach((voter) => voter.stop()));
  await Promise.all(passed.map((voter) => voter.start()));
  await byWire.act('open', { item: 'one' });
  const hands = (option, count) => byWire.act('hands', { item: 'one', option, count });
  await hands('lab', 14);
  phones.forEach((voter, i) => voter.cast('one', { choice: ['lab', 'lab', 'design', 'export'][i] }));
  passed.forEach((voter, i) => voter.cast('one', { choice: ['lab', 'export', 'export'][i] }));
  await Promise.all([...phones, ...passed].map((voter) => voter.settled()));
  await hands('training', 3);
  await hands('lab', 12);
  const { entry: closed } = await byWire.act('close', { item: 'one' });

  const wanted = {
    split: { phone: 4, hands: 15, tablet: 3 },
    scores: { lab: 15, design: 1, training: 3, export: 3 },
  };
  const tally = await byWire.connection.waitFor(
    "the desk's tally",
    ({ type, item, entry, result }) =>
      type === 'tally' && item === 'one' && entry >= closed && result?.turnout.ballots === 22,
  );
  assert.deepEqual({ split: tally.channels, scores: tally.result.scores }, wanted);

  const rows = (await tableOf(running)).filter(({ item, state }) => item === 'one' && state === 'counted');
  // A listed ballot has no channel, because that could identify the tablet's few voters.
  const listed = { ...wanted, split: { phone: 0, hands: 15, tablet: 0 } };
  assert.deepEqual(tallied(rows, 'channel'), listed, 'in the table');
  const sheets = await sheetsOf(running);
  const ballots = named(sheets.get('Ballots')).filter(({ Status }) => Status === 'counted');
  assert.deepEqual(tallied(ballots, 'Channel'), listed, 'in the sheets');
  assert.equal(named(sheets.get('Decisions'))[0].Ballots, 22);
  const [arabic] = (await sheetsOf(running, 'ar')).get('أوراق الاقتراع');
  assert.ok(!arabic.some((name) => /[a-z]/i.test(name)), `the columns are named in Arabic: ${arabic.join()}`);

  const html = (await bytes(running, 'report.html?lang=en')).body.toString();
  assert.ok(html.includes('data-fact="channels">4 phones · 15 raised hands · 3 on the tablet<'));
  for (const [option, score] of Object.entries(wanted.scores))
    assert.match(html, new RegExp(`data-option="${option}".*?<td class="num">${score}</td>`, 's'));

  const log = await running.log('jsonl'),
    results = await running.results();
  const [verdict] = compareRounds(replay(log), results);
  assert.deepEqual([verdict.item, verdict.ballots, verdict.differences], ['one', 22, []]);
  assert.deepEqual(channelsOf(replay(log).items.get('one').rounds[0]), wanted.split);
  const [{ channels, result }] = (await examine(new Blob([log]), {})).tallies,
    scores = Object.fromEntries(Object.entries(result.scores).map(([id, score]) => [id, numberOf(score)]));
  assert.deepEqual({ split: channels, scores }, wanted, 'on the check page');
  results.items.find(({ id }) => id === 'one').rounds[0].channels = { phone: 5, hands: 15, tablet: 2 };
  assert.deepEqual(compareRounds(replay(log), results)[0].differences, [{ what: 'tablet', log: 3, shown: 2 }]);
  const [[round]] = describeVotes(replay(log))
    .filter(({ id }) => id === 'one')
    .map(({ rounds }) => rounds);
  assert.deepEqual(
    Object.fromEntries(Object.entries(round.result.scores).map(([id, score]) => [id, numberOf(score)])),
    wanted.scores,
  );
});

test('each of sixty ideas is in log, table and report, under the option that it went into', async (t) => {
  const ideas = Array.from({ length: 60 }, (_, i) => `Idea ${i + 1} of the room`);
  const waiting = { id: 'first', kind: 'vote', method: 'plurality', title: 'What comes first?', carries: 'ideas' };
  const running = await server(t, {
    sawt: 1,
    title: 'Ideas',
    languages: ['en'],
    items: [
      {
        id: 'ideas',
        kind: 'vote',
        method: 'words',
        as: 'cards',
        title: 'What is missing?',
        params: { max_words: 5 },
        secrecy: 'secret',
      },
      waiting,
    ],
  });
  const byWire = await facilitator(t, running);
  const crowd = await voters(
    t,
    running,
    Array.from({ length: 13 }, () => null),
  );
  await byWire.act('open', { item: 'ideas' });
  crowd.forEach((voter, i) => voter.cast('ideas', { words: i < 12 ? ideas.slice(5 * i, 5 * i + 5) : ['Rude words'] }));
  await Promise.all(crowd.map((voter) => voter.settled()));
  await byWire.act('close', { item: 'ideas' });
  await byWire.act('cover', { item: 'ideas', word: 'Rude words', text: 'An insult' });
  const checkOf = async () => (await running.results()).items.find(({ id }) => id === 'ideas').rounds[0].check;
  const check = await checkOf();
  await byWire.act('sort', { item: 'ideas', options: ideas.slice(0, 3), what: { topic: 'alike', new: true } });
  assert.equal(await checkOf(), check, 'putting together changes no count');
  const from = (options) => [{ item: 'ideas', round: 1, options }];
  await byWire.act('replace', {
    item: 'first',
    what: {
      ...waiting,
      options: [
        { id: 'o1', text: ideas[0], from: from(ideas.slice(0, 3)) },
        { id: 'o2', text: 'Training', from: from([ideas[3]]) },
      ],
    },
  });
  await byWire.act('open', { item: 'first' });
  crowd.forEach((voter) => voter.cast('first', { choice: 'o1' }));
  await Promise.all(crowd.map((voter) => voter.settled()));
  await byWire.act('close', { item: 'first' });

  const log = await running.log('jsonl');
  const choices = (await tableOf(running)).map((row) => row.choices).join('|');
  const html = (await bytes(running, 'report.html?lang=en')).body.toString();
  const part = (name, value) =>
    plain(new RegExp(`<p class="terms" ${name}="${value}">(.*?)</p>`, 's').exec(html)?.[1] ?? '');
  const places = { 'first/o1': ideas.slice(0, 3), 'first/o2': [ideas[3]], '': ideas.slice(4) };
  for (const idea of ideas) {
    assert.ok(log.includes(idea), `${idea} in the log`);
    assert.ok(choices.includes(idea), `${idea} in the table`);
    for (const [place, there] of Object.entries(places))
      assert.equal(part('data-into', place).includes(idea), there.includes(idea), `${idea} under “${place}”`);
  }
  assert.match(part('data-into', ''), /^Not included in any option/);
  assert.ok(
    ideas.slice(0, 3).every((idea) => part('data-from', 'o1').includes(idea)),
    'the option names its ideas',
  );
  assert.ok(log.includes('Rude words') && !choices.includes('Rude words') && !html.includes('Rude words'));

  const file = join(running.folder, 'log.jsonl');
  writeFileSync(file, log);
  const [{ log_key }] = running.ready.workshops;
  assert.match(commandOutput(['verify', file, '--key', log_key], { encoding: 'utf8' }), /: VERIFIED up to/);
});
