// The laptop dies while a secret vote is closed: before the ballots are opened, among them, or behind the last one. When it is back, all
// are counted, each once, and the key that could tell whose they were is in no file.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { Facilitator, Voter } from '../support/client.mjs';
import { Server } from '../support/server.mjs';
import { until } from '../support/until.mjs';

const VOTERS = 12;
const KILLS = 10;
const agenda = {
  sawt: 1,
  sample: true,
  title: 'Sample',
  languages: ['en'],
  items: [
    {
      id: 'kept',
      kind: 'vote',
      method: 'plurality',
      secrecy: 'secret',
      title: 'Question',
      options: ['a', 'b'].map((id) => ({ id, text: id })),
    },
  ],
};

/** The files of the data folder that hold a key of a round. */
const keepers = ({ folder }) =>
  readdirSync(join(folder, 'data')).filter((name) =>
    readFileSync(join(folder, 'data', name), 'latin1').includes('"kept/'),
  );

test('killed while a secret vote is closed: every ballot is opened once, and the key is gone', async (t) => {
  const running = await Server.start(agenda, ['--messages-per-10s', '100000']);
  t.after(() => running.stop());
  const hall = Array.from({ length: VOTERS }, () => new Voter(running, null));
  t.after(() => hall.forEach((voter) => voter.stop()));
  await Promise.all(hall.map((voter) => voter.start()));

  for (let round = 1; round <= KILLS; round += 1) {
    const desk = await Facilitator.open(running);
    if (round > 1) await desk.act('round', { item: 'kept' });
    await desk.act('open', { item: 'kept' });
    assert.notDeepEqual(keepers(running), [], 'a key is on the disk before anybody votes');
    hall.forEach((voter, i) => voter.cast('kept', { choice: i < round ? 'a' : 'b' }, { round }));
    await Promise.all(hall.map((voter) => voter.settled()));
    desk.connection.send({ type: 'act', id: `close-in-round-${round}`, do: 'close', item: 'kept' });
    await new Promise((done) => setTimeout(done, round - 1)); // a millisecond later each time
    await running.kill();
    await running.restart();

    const again = await Facilitator.open(running);
    if (again.welcome.workshop.items[0].status === 'open') await again.act('close', { item: 'kept' });
    const told = await until('the round has its result', async () =>
      (await running.results()).items[0]?.rounds.find((one) => one.round === round),
    );
    assert.deepEqual(told.result.scores, { a: round, b: VOTERS - round });
    await until('no file has a key', () => keepers(running).length === 0);
    again.close();
  }

  const entries = (await running.log('jsonl'))
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));
  for (let round = 1; round <= KILLS; round += 1) {
    const codes = entries.filter((one) => one.type === 'opened' && one.round === round).map(({ code }) => code);
    assert.equal(codes.length, VOTERS);
    assert.deepEqual(codes, codes.toSorted());
  }
  for (const { conflicting_receipts, refusals } of hall) {
    assert.deepEqual(conflicting_receipts, [], 'the same ballot had the same receipt after each restart');
    assert.deepEqual(
      refusals.filter(({ type, reason }) => type === 'refused' && reason !== 'not-saving'), // of a slow disk
      [],
    );
  }
});
