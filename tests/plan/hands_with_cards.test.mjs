// A show of hands in a meeting with voting cards is limited by the people present, with or without a phone.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { tallyOf } from '../../web/shared/store.js';
import { call } from '../support/http.mjs';
import { assertRecountAgrees } from '../support/piles.mjs';
import { renderProjector, visibleText } from '../support/screens.mjs';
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
      hands = (option, count) => meeting.desk.request({ type: 'act', do: 'hands', item: 'first', option, count });
    t.after(() => meeting.close());
    await record(meeting);
    await meeting.act('open', { item: 'first' });
    assert.equal((await hands('yes', PHONES)).type, 'receipt');
    assert.equal(tallyOf(await meeting.desk.reloadWhenCounted(), 'first').attendance.awaits_papers, undefined);
    assert.equal((await hands('no', 3)).detail, 'hands-with-cards');
    assert.equal((await hands('no', 2)).type, 'receipt');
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

test('the room is told if phones then bring the votes above the number present', async (t) => {
  const server = await Server.start(null, ['--sample']);
  t.after(() => server.stop());
  const meeting = await Meeting.open(server.ready, { cards: true });
  t.after(() => meeting.close());
  await meeting.act('open', { item: 'first' });
  await meeting.act('hands', { item: 'first', option: 'yes', count: PHONES });
  await meeting.send(meeting.phones[0], { type: 'cast', item: 'first', round: 1, ballot: { choice: 'no' } });
  for (const command of ['close', 'reveal']) await meeting.act(command, { item: 'first' });
  const projector = await renderProjector(await meeting.stage.reloadWhenCounted());
  assert.match(
    visibleText(projector),
    new RegExp(`more votes \\(${PHONES + 1}\\) than voting cards present \\(${PHONES}\\)`),
  );
});
