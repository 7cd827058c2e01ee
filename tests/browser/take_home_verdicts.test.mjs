// What was decided, as organisers take it home: the same in every file.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { need } from '../support/packages.mjs';
import { readCsv } from './room/recount.mjs';
import { facilitator, server, voters } from './room/suite.mjs';
import { bytes, readSheets } from './room/taken_home.mjs';

const { unzipSync } = need('fflate');

/** Votes of six people, each with what it comes to: in words, and the ballots of the round that says it. */
const verdicts = [
  {
    id: 'exactly',
    params: { majority: '2/3' },
    ballots: ['a', 'a', 'a', 'a', 'b', 'b'],
    says: 'No decision: 5 required, the top option received 4 of 6',
  },
  { id: 'above', params: { majority: '2/3' }, ballots: ['a', 'a', 'a', 'a', 'a', 'b'], says: 'Adopted: A' },
  {
    id: 'quorum',
    params: { eligible: 13, quorum: '1/2' },
    ballots: ['a', 'a', 'a', 'a', 'a', 'b'],
    says: 'Quorum not reached: 6 of 13 voted, 7 required',
  },
  {
    id: 'places',
    params: { seats: 5 },
    method: 'approval',
    ballots: ['abcd', 'abcd', 'abcd', 'abcd', 'abcd', 'ef'],
    says: 'Adopted: A, B, C, D. Undecided: E, F are tied for one place',
  },
  {
    id: 'withdrawn',
    ballots: ['a', 'a', 'a', 'b', 'b', 'c'],
    then: [['void', { option: 'a', text: { en: 'Withdrawn' } }]],
    says: 'Result annulled. The place is vacant; next in line: B',
  },
  {
    id: 'again',
    ballots: ['a', 'a', 'a', 'a', 'b', 'b'],
    then: [['round'], ['open'], ['close']],
    says: 'Adopted: A, with a lead of 2 votes',
  },
  {
    id: 'cloud',
    method: 'words',
    ballots: ['leather', 'leather', 'leather', 'shoe', 'shoe', 'craft'],
    says: 'leather, shoe, craft (Opinion poll: not binding)',
  },
];

test('what was decided is the same in report, sheets and READ-ME, and the table has the ballots behind it', async (t) => {
  const voted = { plurality: (choice) => ({ choice }), approval: (ids) => ({ approve: [...ids] }) };
  const running = await server(t, {
    sawt: 1,
    title: 'Verdicts',
    languages: ['en'],
    items: verdicts.map(({ id, method = 'plurality', params = {} }) => ({
      id,
      kind: 'vote',
      title: id,
      method,
      params,
      ...(method !== 'words' && { options: [...'abcdef'].map((one) => ({ id: one, text: one.toUpperCase() })) }),
    })),
  });
  const desk = await facilitator(t, running);
  const crowd = await voters(
    t,
    running,
    verdicts[0].ballots.map(() => null),
  );
  for (const { id, method = 'plurality', ballots, then = [] } of verdicts) {
    await desk.act('open', { item: id });
    crowd.forEach((voter, i) => voter.cast(id, voted[method]?.(ballots[i]) ?? { words: [ballots[i]] }));
    await Promise.all(crowd.map((voter) => voter.settled()));
    await desk.act('close', { item: id });
    for (const [what, members] of then) await desk.act(what, { item: id, ...members });
  }

  const html = (await bytes(running, 'report.html?lang=en')).body.toString(),
    front = html.slice(0, html.indexOf('</header>')),
    plain = (part) => part.replace(/<[^>]*>/g, '');
  const sheets = await readSheets((await bytes(running, 'log.xlsx?lang=en')).body),
    [head, ...decisions] = sheets.find(({ sheet }) => sheet === 'Decisions').data;
  const readMe = Buffer.from(
    unzipSync((await bytes(running, 'hand-over.zip')).body)[`sawt-${running.code}/READ-ME.txt`],
  ).toString();
  const [header, ...rows] = readCsv(await running.log('csv'));
  assert.deepEqual(head.slice(0, 7), ['#', 'Question', 'Result', 'Ballots', 'Eligible', 'Turnout', 'Check code']);
  for (const { id, says } of verdicts) {
    const [row, ...more] = decisions.filter((one) => one[1] === id && one[head.indexOf('Official')]);
    assert.deepEqual(more, [], `${id}: one round stands`);
    assert.equal(row[2].split('\n')[0], says, `${id} in the sheets`);
    assert.equal(row[3], 6);
    assert.ok(row[head.indexOf('Closed')] instanceof Date, 'a time is a time');
    assert.ok(readMe.includes(`- ${id}\n  ${says}\n`), `${id} in READ-ME`);

    const lines = [...front.matchAll(new RegExp(`<tr data-vote="${id}">.*?</tr>`, 'g'))].map(([line]) => plain(line));
    const told = says.replace(/ \(.*/, '').split('. ');
    // The page that is signed lists decisions, and no polls.
    const wanted = { withdrawn: [told.join('. ')], cloud: [] }[id] ?? told;
    assert.equal(lines.length, wanted.length, `${id} on the first page`);
    wanted.forEach((part, i) => assert.ok(lines[i].includes(part), `${id}: “${part}” in “${lines[i]}”`));
    assert.ok(lines.every((line) => line.includes(row[6])));

    const counted = rows.filter(
      (one) => one[header.indexOf('item')] === id && one[header.indexOf('state')] === 'counted',
    );
    assert.equal(counted.length, 6, `${id}: ballots in the table`);
  }
});
