// A show of hands in a meeting with voting cards is limited by the people present, with or without a phone.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { call } from '../support/http.mjs';
import { assertRecountAgrees } from '../support/piles.mjs';
import { Server } from '../support/server.mjs';
import { Meeting } from './attendance/meeting.mjs';
import { PHONES } from './attendance/model.mjs';

/** Each way to record that two members without a phone are present. */
const PRESENT = {
  'on paper': async (meeting) => {
    for (const card of [PHONES + 1, PHONES + 2]) await meeting.act('card_mode', { card, mode: 'paper' });
  },
  'checked in': ({ workshop }) =>
    call(workshop, 'roster', {
      edition: 0,
      rows: [1, 2].map((n) => ({ card: PHONES + n, name: 'Sample', present: true })),
    }),
  'in the head count': (meeting) => meeting.act('agenda', { what: { head_count: PHONES + 2 } }),
};

for (const [name, record] of Object.entries(PRESENT))
  test(`members who are ${name} can raise their hands, and nobody else can`, async (t) => {
    const server = await Server.start(null, ['--sample']);
    t.after(() => server.stop());
    const meeting = await Meeting.open(server.ready, { cards: true }),
      hands = (option, count) => meeting.desk.request({ type: 'act', do: 'hands', item: 'first', option, count }),
      needsVersion10 = async () => /"version":10/.test(String(await meeting.file('log.jsonl')));
    t.after(() => meeting.close());
    await record(meeting);
    await meeting.act('open', { item: 'first' });
    assert.equal((await hands('yes', PHONES)).type, 'receipt');
    assert.equal(await needsVersion10(), false, 'the previous release accepts as many hands as there are phones');
    assert.equal((await hands('no', 3)).detail, 'hands-with-cards');
    assert.equal((await hands('no', 2)).type, 'receipt');
    assert.equal(await needsVersion10(), true);
    await meeting.act('close', { item: 'first' });

    const [round] = (await meeting.desk.reloadWhenCounted()).items.first.rounds;
    assert.equal(round.ballots, PHONES + 2);
    assert.deepEqual(
      round.notices.map(({ kind }) => kind),
      ['raised-hands'],
    );
    server.useWorkshop(meeting.workshop);
    await assertRecountAgrees(server);
  });
