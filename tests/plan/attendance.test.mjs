// Attendance as people arrive and leave, and what the log records of it. attendance_grid.test.mjs crosses the settings.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { asksBeforeClosing } from '../../web/desk/state/closing.js';
import { attendanceOf } from '../../web/desk/state/turnout.js';
import { tallyOf } from '../../web/shared/store.js';
import { wordText } from '../documents/office_text.mjs';
import { agendaOf, poll } from '../support/agenda.mjs';
import { call, readJson } from '../support/http.mjs';
import { Page } from '../support/page.mjs';
import { assertRecountAgrees, pileOf } from '../support/piles.mjs';
import { Server } from '../support/server.mjs';
import { until } from '../support/until.mjs';
import { StrategyDay } from './strategy_day.mjs';

const OF_PRESENT = { majority: '2/3', majority_rule: 'at_least', majority_of: 'present' };
const motion = (id, more) => poll(id, { role: 'motion', in_favour: 'a', ...more });

/** A console that stays open, and the phones of a room. */
async function openRoom(t, items, more) {
  const server = await Server.start(agendaOf(items, more)),
    desk = await Page.open(server, { role: 'facilitator', key: server.keys.facilitator }),
    phones = [];
  t.after(() => ([desk, ...phones].forEach((page) => page.close()), server.stop()));
  const answer = async (page, message) => {
    const { type, cause, reason } = await page.connection.request(message);
    return cause ?? reason ?? type;
  };
  const room = {
    ...{ server, desk, phones },
    attempt: (name, members) => answer(desk, { type: 'act', do: name, ...members }),
    act: async (name, members) => assert.equal(await room.attempt(name, members), 'receipt', name),
    async join(count, helloOf = () => ({})) {
      for (let i = 0; i < count; i++)
        phones.push(await Page.open(server, { role: 'voter', ...helloOf(phones.length) }));
    },
    async cast(item, choices) {
      for (const [at, choice] of [...choices].entries()) {
        const { round } = desk.state.items[item];
        assert.equal(await answer(phones[at], { type: 'cast', item, round, ballot: { choice } }), 'receipt');
      }
    },
    /** Waits until the open console has these members. */
    async sees(item, wanted) {
      const seen = () => {
        const all = { ...desk.state.room.attendance, ...attendanceOf(desk.state, desk.state.items[item]) };
        return Object.fromEntries(Object.keys(wanted).map((name) => [name, all[name]]));
      };
      await until('the attendance', () => JSON.stringify(seen()) === JSON.stringify(wanted), { timeoutMs: 9000 }).catch(
        () => assert.deepEqual(seen(), wanted),
      );
    },
    asks: (item) => asksBeforeClosing(desk.state, desk.state.items[item]),
    minutes: async () =>
      wordText(Buffer.from(await (await call(server, 'minutes.docx')).arrayBuffer())).replace(/[\u2066-\u2069]/gu, ''),
  };
  return room;
}

test('an open console learns of arrivals without a ballot, and of those beyond the head count', async (t) => {
  const room = await openRoom(t, [motion('v')]);
  await room.join(3);
  await room.act('open', { item: 'v' });
  await room.cast('v', 'aaa');
  await room.sees('v', { of: 3, source: 'joined', complete: true });
  await room.join(1);
  room.phones[3].close();
  await room.sees('v', { of: 4, missing: 1, complete: undefined, not_connected: 1 });

  await room.act('agenda', { what: { head_count: 3 } });
  await room.sees('v', { of: 3, source: 'head-count', complete: true, arrived: undefined });
  await room.join(2);
  await room.sees('v', { of: 3, complete: undefined, arrived: 2 });
  assert.ok(room.asks('v'));
});

test('an arrival after a head count is noticed also while fewer phones have joined than heads were counted', async (t) => {
  const room = await openRoom(t, [motion('v')]);
  await room.join(3);
  await room.act('agenda', { what: { head_count: 5 } });
  await room.act('open', { item: 'v' });
  await room.join(1);
  await room.sees('v', { of: 5, arrived: 1 });
});

test('the minutes count every card that came, also after a lower head count, and give a revealed secret round', async (t) => {
  const room = await openRoom(t, [motion('v', { secrecy: 'secret' })], {
    settings: { admission: 'cards' },
    meeting: { members: 12 },
  });
  await room.act('cards', { count: 12 });
  const codes = (await readJson(room.server, 'cards?first=1')).cards.map(({ code }) => code);
  await room.join(10, (at) => ({ card: codes[at] }));
  await room.act('agenda', { what: { head_count: 9 } });
  await room.act('open', { item: 'v' });
  await room.cast('v', 'aaaaabbbb');
  for (const name of ['close', 'reveal', 'round', 'open']) await room.act(name, { item: 'v' });
  await room.cast('v', 'aaaaabbb');
  for (const name of ['close', 'reveal']) await room.act(name, { item: 'v' });

  const minutes = await room.minutes();
  assert.match(minutes, /Participants: 10 \(counted by voting card\)/);
  assert.match(minutes, /Round 1 of 2: Approved\. 5 in favour, 4 against.*Ballots: 9 of 9/);
});

test('the number present must fit the ballots and the members, and the minutes give every round', async (t) => {
  const room = await openRoom(t, [motion('v', { params: OF_PRESENT })], { meeting: { members: 12 } });
  await room.join(9);
  await room.act('open', { item: 'v' });
  await room.cast('v', 'aaaaaabbb');
  for (const present of [0, 8, 13])
    assert.equal(await room.attempt('close', { item: 'v', present }), 'present-out-of-range');
  await room.act('close', { item: 'v', present: 11 });
  for (const name of ['round', 'open']) await room.act(name, { item: 'v' });
  await room.cast('v', 'aaaaaaabb');
  await room.act('close', { item: 'v', present: 10 });

  const minutes = await room.minutes();
  assert.match(
    minutes,
    /Round 1 of 2: Rejected.*6 in favour, 3 against\. It needed 8 of the 11 present.*Ballots: 9 of 11/,
  );
  assert.match(minutes, /Ballots: 9 of 10 \(out of those present\)/);
  assert.match(minutes, /Participants: 11 \(counted by the organisers\)/);
  await assertRecountAgrees(room.server);
});

test('a head count after the last vote corrects the figure of the whole workshop, and no closed round', async (t) => {
  const room = await openRoom(t, [poll('v')]);
  await room.join(5);
  await room.act('agenda', { what: { head_count: 60 } });
  await room.act('open', { item: 'v' });
  await room.cast('v', 'aaabb');
  await room.act('close', { item: 'v' });
  await room.act('agenda', { what: { head_count: 6 } });
  assert.equal((await readJson(room.server, 'comparison.json')).voters, 6);
  assert.equal(tallyOf(await room.desk.reload(), 'v').attendance.of, 60);
});

test('a number of ballots is never given as the organisers’ head count', async (t) => {
  const room = await openRoom(t, [motion('v')]);
  await room.act('agenda', { what: { head_count: 3 } });
  await room.join(6);
  await room.act('open', { item: 'v' });
  await room.cast('v', 'aaabb');
  await room.act('close', { item: 'v' });
  assert.match(await room.minutes(), /Participants: 6 \(counted by device\)/);
});

test('more than half of 40 members is 21, in the meeting and in a vote of its own', async (t) => {
  const own = (id, params) => motion(id, { params: { quorum: '1/2', ...params } }),
    items = [motion('meeting'), own('at-least'), own('more-than', { quorum_rule: 'more_than' })],
    room = await openRoom(t, items, { meeting: { members: 40, quorum: '1/2', quorum_rule: 'more_than' } });
  const decisions = [];
  for (const { id: item } of items) {
    await room.act('open', { item });
    await room.act('pile', pileOf(item, Array(20).fill({ choice: 'a' })));
    await room.act('close', { item });
    const { attendance, result } = tallyOf(await room.desk.reload(), item);
    decisions.push(`${attendance.quorum} ${result.decision.is}`);
  }
  assert.deepEqual(decisions, ['21 no-quorum', '20 adopted', '21 no-quorum']);
  await assertRecountAgrees(room.server);
});

test('a poll waits for as many papers as an earlier round had, and a 41st paper is no 41st person', async (t) => {
  const room = await openRoom(t, [poll('first'), poll('second')]),
    addPapers = (item, count) => room.act('pile', pileOf(item, Array(count).fill({ choice: 'a' })));
  await room.act('open', { item: 'first' });
  await addPapers('first', 40);
  for (const [name, item] of [
    ['close', 'first'],
    ['open', 'second'],
  ])
    await room.act(name, { item });
  await room.sees('second', { of: undefined, in_use: ['paper'], awaits_papers: true });
  assert.ok(room.asks('second'));
  await room.act('agenda', { what: { head_count: 40 } });
  await addPapers('second', 41);
  await room.sees('second', { voted: 41, exceeded: 40, complete: undefined, awaits_papers: undefined });
  await room.act('close', { item: 'second' });
  assert.match(await room.minutes(), /Ballots: 41 \(more than the 40 counted as present\)/);
});

test('ticks, paper cards and reissued cards count as present, and revoked ones do not', async (t) => {
  const named = motion('v', { secrecy: 'named' }),
    room = await openRoom(t, [named], { settings: { admission: 'cards' } });
  await room.act('cards', { count: 8 });
  const codes = (await readJson(room.server, 'cards?first=1')).cards.map(({ code }) => code);
  const tick = (edition, ...cards) =>
    call(room.server, 'roster', {
      edition,
      rows: cards.map((card) => ({ card, name: 'Sample holder', present: true })),
    });
  await room.join(3, (at) => ({ card: codes[at] }));
  await room.act('card_mode', { card: 4, mode: 'paper' });
  await room.act('open', { item: 'v' });
  await tick(0, 3, 5, 6);
  await room.sees('v', { of: 6, source: 'checked-in', in_use: ['tablet'] });
  await tick(1, 5);
  await room.act('reissue', { card: 1 });
  await room.act('revoke', { card: 2 });
  await room.sees('v', { of: 4, blocked_cards: 1 });
  assert.doesNotMatch(await (await call(room.server, 'log.jsonl')).text(), /Sample holder/);
  await assertRecountAgrees(room.server);
});

test('a phone learns the turnout, and none of the console’s hints', async (t) => {
  const room = await openRoom(t, [motion('v', { secrecy: 'secret' })]);
  await room.join(3);
  await room.act('open', { item: 'v' });
  await room.cast('v', 'ab');
  const { room: on_phone } = await room.phones[0].reload();
  assert.deepEqual([on_phone.turnout, on_phone.attendance], [{ voted: 2, of: 3, source: 'joined' }, undefined]);
});

test('a vote records its attendance, and group work, where ballots are not people, records none', async (t) => {
  const day = await StrategyDay.open(t);
  await day.findsPriorities();
  await day.sitsAtTables();
  const lines = (await day.running.log('jsonl')).trim().split('\n');
  const closeOf = (id) =>
    lines.map((line) => JSON.parse(line)).find(({ type, item }) => type === 'close' && item === id);
  assert.equal(closeOf('priorities').voters.all, day.hall.length);
  assert.equal(closeOf('tables').voters, undefined);
});
