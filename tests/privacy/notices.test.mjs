// A notice tells the room nothing about ballots that it may not see, and nothing that was taken off the ballot.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { StrategyDay } from '../plan/strategy_day.mjs';
import { poll } from '../support/agenda.mjs';
import { connect, Facilitator } from '../support/client.mjs';

const choices = (ids) => [...ids].map((choice) => ({ choice }));
const kindsOf = (round) => (round.notices ?? []).map(({ kind }) => kind);

/** The first round as a phone, the projector, the public results and the console get it. */
async function roundsSeen({ running }) {
  const phone = await connect(running),
    screens = await Promise.all(['stage', 'facilitator'].map((role) => Facilitator.open(running, role))),
    [voter, projector, staff] = [phone, ...screens].map(({ welcome }) => welcome.workshop.items[0].rounds[0]);
  const results = JSON.parse(await running.get(`/api/workshops/${running.code}/results`));
  return { room: [voter, projector, ...(results.items[0]?.rounds ?? [])], staff };
}

async function reopenedWith(t, later_ballots) {
  const day = await StrategyDay.open(t, { items: [poll('vote', { decides: true, results: 'hidden' })] });
  for (const ballots of ['aab', later_ballots]) {
    await day.holds('vote', choices(ballots));
    await day.desk.act('hide', { item: 'vote' });
  }
  return roundsSeen(day);
}

test('the room cannot tell whether reopening a hidden vote changed its winner', async (t) => {
  const [same, changed] = await Promise.all(['aabab', 'aabbb'].map((ballots) => reopenedWith(t, ballots)));
  assert.deepEqual([same.staff, changed.staff].map(kindsOf), [['reopened'], ['reopening-decided']]);
  assert.deepEqual([...same.room, ...changed.room].map(kindsOf), [[], [], [], []]);
});

test('the room learns that a wording changed, and only the staff what it was', async (t) => {
  const offensive = 'A sample insult',
    options = ['a', 'b'].map((id) => ({ id, text: id === 'a' ? offensive : 'Other' })),
    day = await StrategyDay.open(t, { items: [poll('vote', { options })] });
  await day.holds('vote', choices('aab'));
  await day.desk.act('amend', { item: 'vote', option: 'a', text: 'Polite words' });
  const { room, staff } = await roundsSeen(day);
  assert.deepEqual(room.map(kindsOf), Array(3).fill(['reworded']));
  assert.ok(!JSON.stringify(room).includes(offensive));
  assert.ok(JSON.stringify(staff.notices).includes(offensive));
});

test('documents give the people behind a weighted motion only where no small group can be told from them', async (t) => {
  async function report(hotels) {
    const groups = [
        { id: 'hotels', name: 'Hotels', weight: 2 },
        { id: 'crafts', name: 'Crafts' },
      ],
      options = ['a', 'b'].map((id) => ({ id, text: id })),
      members = [...Array(hotels).fill('hotels'), ...Array(6).fill('crafts')],
      agenda = {
        groups,
        settings: { group_limit: 3 },
        items: [poll('vote', { options, in_favour: 'a', decides: true })],
      },
      day = await StrategyDay.open(t, agenda, members);
    await day.holds('vote', choices('a'.repeat(hotels) + 'abbbbb'));
    return String(await day.file('report.html?lang=en'));
  }
  const [large, small] = await Promise.all([4, 2].map(report));
  assert.match(large, /People in favour: 5\. People against: 5\./);
  assert.match(small, /People who voted: 8\./);
  assert.doesNotMatch(small, /People in favour/);
});
