// The vote log tells less than the signed log: two workshops that differ only in a secret have the same one.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { openWorkshop, sum, tableOf } from '../plan/vote_log.mjs';
import { poll } from '../support/agenda.mjs';

/** Both files without their check codes and receipt codes, and without the minutes at which the vote opened and closed. */
const contentOf = async (day) =>
  JSON.stringify([await day.sheets(), await day.csv()]).replace(
    /\b[0-9A-Z]{4}-[0-9A-Z]{4}\b|(?<=(Opened|Closed): )\d\d:\d\d/g,
    '',
  );

/** The ballots arrive one at a time, from the first voter on. @param {object[]} ballots */
async function hold(day, item, ballots) {
  await day.act('open', { item });
  for (const [voter, ballot] of ballots.entries()) await day.cast(voter, item, ballot);
  await day.act('close', { item });
}

const choosing = (letters) => [...letters].map((choice) => ({ choice }));

test('it does not show who cast a ballot, when it arrived, or how that person voted elsewhere', async (t) => {
  const contents = [];
  for (const votes of [
    { v: 'aaaabbbb', w: 'aaaaabbb' },
    { v: 'babababa', w: 'bbbaaaaa' },
  ]) {
    const day = await openWorkshop(
      t,
      [poll('v'), poll('w')],
      [...'12345678'].map((n) => ({ name: `Person ${n}` })),
    );
    for (const [item, letters] of Object.entries(votes)) await hold(day, item, choosing(letters));
    contents.push(await contentOf(day));
  }
  assert.match(contents[0], /\["Total",null,5,3\]/);
  assert.equal(contents[0], contents[1]);
  assert.doesNotMatch(contents[0], /Person/);
});

test('a hidden response shows neither in its row nor in the order of the rows', async (t) => {
  const contents = [];
  for (const word of ['aardvark', 'zebra']) {
    const day = await openWorkshop(t, [poll('v', { method: 'words', options: undefined })], [{}, {}]);
    await hold(day, 'v', [{ words: [word] }, { words: ['market'] }]);
    await day.act('cover', { item: 'v', word, text: 'Sample reason' });
    contents.push(await contentOf(day));
  }
  assert.match(contents[0], /\[1,"","market"\]/);
  assert.equal(contents[0], contents[1]);
});

test('weights do not tell small groups apart, and the rows still add up', async (t) => {
  const groups = Object.entries({ l: 1, p: 2, q: 3, r: 4, s: 5 }).map(([id, weight]) => ({ id, name: id, weight })),
    hellos = [...'pqrsllllll'].map((group) => ({ group })),
    contents = [];
  // 2 + 5 = 3 + 4, so the results are the same.
  for (const letters of ['abbaaaaaab', 'baabaaaaab']) {
    const day = await openWorkshop(t, [poll('v')], hellos, { groups });
    await hold(day, 'v', choosing(letters));
    const { rows, total } = tableOf((await day.sheets())[0]),
      lines = (await day.csv()).filter(({ option }) => option === 'A');
    assert.deepEqual([total.A, sum(rows.map(({ A }) => A)), sum(lines.map(({ counted }) => counted))], [12, 12, 12]);
    contents.push(await contentOf(day));
  }
  assert.equal(contents[0], contents[1]);
});

test('a named vote keeps the ballots of small groups, without their weights', async (t) => {
  const groups = [1, 2].map((weight) => ({ id: `g${weight}`, name: 'Sample', weight })),
    hellos = groups.map(({ id }) => ({ group: id, name: `Person ${id}` })),
    day = await openWorkshop(t, [poll('v', { secrecy: 'named' })], hellos, { groups });
  await hold(day, 'v', choosing('ab'));
  assert.deepEqual(
    tableOf((await day.sheets())[0]).rows.map(({ Ballot, Weight, A, B }) => [Ballot, Weight, A, B]),
    [
      [1, null, 1, 0],
      [2, null, 0, 1],
      ['Adjustment for weights', null, 0, 1],
    ],
  );
});
