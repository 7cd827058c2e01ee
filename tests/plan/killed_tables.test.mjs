// The laptop dies while six tables write. When it is back, the clock runs to the same minute, the wall shows the same tiles, and every
// text that a phone was told is kept is there, or a later one of the same table.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Facilitator, Voter } from '../support/client.mjs';
import { Server } from '../support/server.mjs';
import { serverNow } from '../support/server_clock.mjs';
import { until } from '../support/until.mjs';

const TABLES = ['1', '2', '3', '4', '5', '6'];
const KILLS = 4;
const agenda = {
  sawt: 1,
  sample: true,
  title: { ar: 'يوم التخطيط', en: 'Planning day' },
  languages: ['ar', 'en'],
  items: [
    {
      id: 'tables',
      kind: 'vote',
      method: 'sheets',
      title: { ar: 'ماذا ستفعل طاولتكم؟', en: 'What will your table do?' },
      options: TABLES.map((id) => ({ id, text: `T${id}` })),
    },
  ],
};

/** Somebody who types for a table: each text goes on from the one before, as soon as that one is kept. */
class Writer {
  texts = []; // in the order in which they were handed in
  kept = -1; // which of them the phone was told of last
  after = 0;

  constructor(voter, table) {
    Object.assign(this, { voter, table });
  }

  async writes() {
    const at = this.texts.length,
      text = `table ${this.table}, text ${at}`;
    this.texts.push(text);
    const id = this.voter.cast('tables', { table: this.table, after: this.after, sheets: [{ what: text }] });
    await this.voter.settled();
    this.after = this.voter.receipts.get(id).entry;
    this.kept = at;
  }
}

/** What is drawn: the stage, the clock and the tiles. */
async function wall(running) {
  const stage = await Facilitator.open(running, 'stage'),
    { workshop, tallies } = stage.welcome;
  stage.close();
  const [item] = workshop.items;
  const { sheets } = tallies.find((one) => one.item === 'tables').result;
  const tiles = Object.fromEntries(TABLES.map((table) => [table, sheets[`${table}-1`]?.what]));
  return { stage: workshop.stage, ends: item.ends, status: item.status, tiles };
}

test('killed while six tables write: clock, tiles and sheets are as before', async (t) => {
  const running = await Server.start(agenda, ['--messages-per-10s', '100000']);
  t.after(() => running.stop());
  const desk = await Facilitator.open(running);
  await desk.act('open', { item: 'tables' });
  await desk.act('countdown', { item: 'tables', seconds: 2700, then: 'warn' });
  desk.close();
  const before = await wall(running);
  assert.ok(before.ends > serverNow());

  const hall = TABLES.map(() => new Voter(running, null));
  t.after(() => hall.forEach((voter) => voter.stop()));
  await Promise.all(hall.map((voter) => voter.start()));
  const writers = hall.map((voter, at) => new Writer(voter, TABLES[at]));
  let isOver = false;
  const writing = writers.map(async (writer) => {
    while (!isOver) await writer.writes();
  });

  for (let kill = 0; kill < KILLS; kill++) {
    // Each life ends in the middle of the work of all: after some texts more of every table, and with others under way.
    const wanted = writers.map(({ kept }) => kept + 3);
    while (writers.some(({ kept }, at) => kept < wanted[at])) await new Promise((done) => setTimeout(done, 5));
    const told = writers.map(({ kept }) => kept);
    await running.kill();
    await running.restart();
    const { tiles, ...after } = await wall(running);
    assert.deepEqual({ ...after, tiles: {} }, { ...before, tiles: {} });
    writers.forEach(({ table, texts }, at) => {
      const place = texts.indexOf(tiles[table]);
      assert.ok(
        place >= told[at],
        `table ${table} was told of "${texts[told[at]]}", and the wall has "${tiles[table]}"`,
      );
    });
  }

  isOver = true;
  await Promise.all(writing);
  for (const { table, texts, voter } of writers) {
    // A count that takes long is made beside the room, and a welcome has the one before. The first one after a start never is.
    await until(
      `the wall has the last text of table ${table}`,
      async () => (await wall(running)).tiles[table] === texts.at(-1),
    );
    assert.deepEqual(voter.conflicting_receipts, [], 'the same text had the same receipt after each restart');
    assert.deepEqual(
      voter.refusals.filter(({ type, reason }) => type === 'refused' && reason !== 'not-saving'), // of a slow disk
      [],
    );
  }
});
