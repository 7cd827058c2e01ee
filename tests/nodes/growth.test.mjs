// What a node reads from the database for a new entry must not grow with the log.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Databases } from './databases.mjs';
import { deskAt, startNodes, stopNodes, voterAt } from './nodes.mjs';

const BALLOTS = 150;

test('on a new database, nodes read a few rows for each entry, however many there are', async (t) => {
  const databases = await Databases.start({ servers: 1 }),
    { primary } = databases;
  t.after(() => databases.stop());
  await primary.set('autovacuum', 'off'); // it would make the server plan again
  const nodes = await startNodes(databases, 2, { words: ['--one-copy'] });
  try {
    await (await deskAt(t, nodes[0])).act('open', 'one');
    // The nodes take turns, so each reads the other's entry before it writes.
    for (let at = 0; at < BALLOTS; at++) {
      const voter = await voterAt(t, nodes[at % 2]);
      assert.equal((await voter.cast('one', { choice: 'a' })).type, 'receipt');
      voter.leave();
    }
  } finally {
    await stopNodes(nodes);
  }
  // A session reports its statistics as it ends.
  await primary.says('the sessions have ended', "select count(*) = 0 from pg_stat_activity where usename = 'sawt'");
  const read = Number(
    await primary.sql("select idx_tup_read from pg_stat_user_indexes where indexrelname = 'batch_pkey'"),
  );
  t.diagnostic(`${read} rows read`);
  assert.ok(read >= BALLOTS && read < 20 * BALLOTS, `${read} rows were read for ${BALLOTS} ballots`);
});
