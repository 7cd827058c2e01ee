// Anonymous votes that are closed and reopened at random. The recount agrees with the server on their groups, and comparing
// the lists of a vote singles out no ballot by its group.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { compareRounds } from '../../web/recount/compare.js';
import { replay } from '../../web/recount/replay.js';
import { chances } from '../kill/chance.mjs';
import { poll } from '../support/agenda.mjs';
import { seed } from '../support/random.mjs';
import { openWorkshop } from './vote_log.mjs';

const SIZES = { makers: 10, tanners: 8, shops: 6, banks: 3 };
const GROUP_OF = [...Object.entries(SIZES).flatMap(([id, size]) => Array(size).fill(id)), undefined, undefined];
const VOTES = Array.from({ length: 12 }, (_, at) => ({ id: `vote-${at}`, has_changes: at % 3 === 2 }));

/** @returns {Promise<number[][]>} the voters who cast a ballot before each close */
async function holdVote(day, random, { id, has_changes }) {
  const periods = [];
  for (let left = 2 + random.below(2); left > 0; left--) {
    const share = random.of([0.1, 0.3, 0.6, 1]),
      voters = [...GROUP_OF.keys()].filter(
        (voter) => (has_changes || !periods.flat().includes(voter)) && random.in(share),
      );
    await day.act('open', { item: id });
    await Promise.all(voters.map((voter) => day.cast(voter, id, { choice: random.of(['a', 'b']) })));
    await day.act('close', { item: id });
    periods.push(voters);
  }
  return periods;
}

/** Ballots can be told apart if any list has one but not the other, or gives them different groups. @param {any[]} listed */
function indistinguishable(listed) {
  const histories = [...Map.groupBy(listed, ({ code }) => code).values()];
  return [...Map.groupBy(histories, (all) => all.map(({ close, group }) => `${close} ${group}`).join()).values()];
}

test('the lists of a reopened vote leave three possible voters for each ballot, and the recount agrees', async (t) => {
  const groups = Object.keys(SIZES).map((id) => ({ id, name: `Sample ${id}` })),
    items = VOTES.map(({ id }) => poll(id)),
    hellos = GROUP_OF.map((group) => ({ group })),
    day = await openWorkshop(t, items, hellos, { groups, settings: { group_required: false } }),
    random = chances(seed),
    periods = new Map();
  for (const vote of VOTES) periods.set(vote.id, await holdVote(day, random, vote));

  const log = String(await day.file('log.jsonl')),
    book = replay(log),
    differences = compareRounds(book, await day.server.results()).flatMap((one) => one.differences);
  assert.deepEqual([book.refusals, differences], [[], []]);

  const entries = log
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  for (const { id } of VOTES.filter(({ has_changes }) => !has_changes)) {
    const ofType = (wanted) => entries.filter(({ type, item }) => type === wanted && item === id),
      closes = ofType('close').map(({ entry }) => entry);
    for (const alike of indistinguishable(ofType('opened'))) {
      const voters = periods.get(id)[closes.indexOf(alike[0][0].close)];
      assert.ok(alike.length >= Math.min(3, voters.length), JSON.stringify({ alike, voters }));
    }
  }
});
