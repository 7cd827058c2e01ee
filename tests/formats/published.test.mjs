// Published elections give the results that their sources state. SAWT_BALLOT_FILES names the folder with these files, from
// pabulib.org, preflib.org, github.com/jklundell/droop and github.com/electorama/abiftool.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';

import { commandOutput } from '../support/program.mjs';

/** @param {string} name @param {string[]} options */
const count = (name, ...options) =>
  JSON.parse(String(commandOutput(['count', ...options, join(process.env.SAWT_BALLOT_FILES ?? '', name)])));

/** The most votes that a candidate held in any round. @param {any} result @param {string} id */
const mostVotes = (result, id) =>
  Math.max(
    ...result.rounds.map((/** @type {any} */ { votes }) => {
      const [above, below = 1] = String(votes[id] ?? 0).split('/');
      return Number(above) / Number(below);
    }),
  );

test('Pabulib', () => {
  const approvals = count('poland_zabrze_2021_konczyce.pb');
  assert.deepEqual(approvals.scores, { P0006: 140, P0013: 120, P0042: 0, P0060: 7, P0061: 22 });
  assert.deepEqual(approvals.winners, ['P0006']);
  const points = count('poland_czestochowa_2020_grabowka.pb');
  assert.deepEqual(points.scores, { 196: 435, 443: 378, 448: 286, 177: 259, 463: 215, 47: 188, 198: 130, 89: 77 });
  const ranks = count('poland_krakow_2019_bienczyce.pb');
  assert.deepEqual(ranks.scores, { 3: 1571, 4: 1538, 2: 845, 20: 824, 11: 503, 6: 455, 17: 395, 10: 94, 14: 45 });
  // The city selected all of these but 6, although 6 has more points than 10 and costs less. The file's rule funds it.
  assert.deepEqual(ranks.winners, ['3', '4', '2', '20', '6', '17', '10']);
});

test('PrefLib', () => {
  for (const name of ['00002-00000001.soi', '00002-00000007.toc'])
    assert.deepEqual(count(name, '--method', 'schulze').winners, ['3']);
});

test('BLT', () => {
  const ward = count('Anderston-City-2007.blt');
  assert.equal(ward.quota, 1381);
  assert.deepEqual([...ward.winners].sort(), ['1', '3', '7', '8']);
  assert.deepEqual([mostVotes(ward, '1'), mostVotes(ward, '8')], [1736.42172, 1544.9594]);
  const committee = count('SCw.blt');
  assert.equal(committee.quota, 19);
  assert.deepEqual([...committee.winners].sort(), ['1', '13', '3', '7']);
  assert.deepEqual([mostVotes(committee, '1'), mostVotes(committee, '3')], [21.06655, 18.48566]);
});

test('ABIF', () => {
  assert.deepEqual(count('burl2009.abif').winners, ['Kiss']);
  const { winners, pairwise } = count('burl2009.abif', '--method', 'condorcet');
  assert.deepEqual(winners, ['Montroll']);
  assert.deepEqual([pairwise.Kiss.Wright, pairwise.Wright.Kiss], [4314, 4064]);
  assert.deepEqual([pairwise.Montroll.Kiss, pairwise.Kiss.Montroll], [4067, 3477]);
  const star = count('tennessee-example-STAR.abif', '--method', 'star');
  assert.deepEqual([star.winners, star.scores.Nash, star.rounds[1].votes.Nash], [['Nash'], 261, 68]);
});
