import assert from 'node:assert/strict';
import { test } from 'node:test';

import { listTotals } from '../../desk/cards/attendees.js';
import { attendanceOf, cardCounts } from '../../desk/state/attendance.js';

// Each row has: ballots, devices, head count, cards [in use, listed, proxies]; then present, counted, and whatever else is not 0.
for (const [name, voted, devices, head_count, totals, present, counted, rest = {}] of [
  ['phones without cards', 5, 8, 0, null, '8 devices', '8 devices', { awaited: 3 }],
  ['a head count without cards', 8, 8, 10, null, '10 head_count', '10 head_count', { awaited: 2 }],
  ['idle devices', 0, 27, 0, [25, 25, 0], '25 list', '25 cards', { awaited: 25 }],
  ['locked phones', 20, 20, 0, [26, 26, 0], '26 list', '26 cards', { awaited: 6 }],
  ['ticked at the door', 26, 26, 0, [26, 30, 0], '30 list', '26 cards', { awaited: 4, disputed: 30 }],
  ['an unticked proxy', 29, 29, 0, [29, 29, 1], '29 list', '29 cards', { proxies: 1 }],
  ['a proxy who voted since the list was read', 30, 30, 0, [30, 29, 1], '30 list', '30 cards'],
  ['a proxy in the head count', 29, 29, 30, [29, 29, 1], '30 head_count', '30 head_count', { awaited: 1 }],
  ['a proxy who never came', 29, 29, 29, [29, 29, 1], '29 head_count', '29 head_count'],
  ['leavers', 27, 27, 27, [30, 30, 0], '27 head_count', '27 head_count', { disputed: 30 }],
  ['late arrivals', 27, 30, 27, [30, 30, 0], '27 head_count', '27 head_count', { uncounted: 3, disputed: 30 }],
  ['more ballots than heads', 28, 28, 27, [30, 30, 0], '30 list', '28 ballots', { awaited: 2, disputed: 30 }],
  ['a head count before check-in', 0, 4, 30, [4, 4, 0], '30 head_count', '30 head_count', { awaited: 30 }],
  ['more heads than ticks', 26, 26, 30, [26, 28, 0], '30 head_count', '30 head_count', { awaited: 4, disputed: 28 }],
  ['a card revoked after its ballot', 30, 30, 0, [29, 29, 0], '30 ballots', '30 ballots'],
  ['more cards than members', 36, 38, 0, [38, 39, 1], '36 list', '36 cards'],
])
  test(`attendance: ${name}`, () => {
    const cards = totals ? { in_use: totals[0], listed: totals[1], proxies: totals[2] } : undefined,
      found = attendanceOf({ voted, devices, head_count, cards, members: 36 }),
      text = ({ count, by }) => `${count} ${by}`;
    assert.deepEqual(
      { ...found, present: text(found.present), counted: text(found.counted), disputed: found.disputed?.count },
      { present, counted, disputed: undefined, awaited: 0, proxies: 0, uncounted: 0, ...rest },
    );
  });

test('spare and revoked cards are not present, and a reissued one is present but not in use', () => {
  const checked_in = listTotals([
    { state: 'claimed', claimed_at: 1, row: { proxy: 'Sample' } },
    { state: 'unclaimed', on_paper: true },
    { state: 'unclaimed', row: { present: true } },
    { state: 'unclaimed', row: { proxy: 'Sample' } },
    { state: 'unclaimed', claimed_at: 1 },
    { state: 'unclaimed' },
    { state: 'revoked', claimed_at: 1, row: { present: true } },
    { state: 'revoked', row: { proxy: 'Sample' } },
  ]);
  assert.deepEqual(checked_in, { in_use: 2, listed: 4, proxies: 1, lapsed: 2, too_late: [] });
  const room = { checked_in, voters: 1, people: 3, cards: { claimed: 3, present: 4 } };
  assert.equal(cardCounts({ room, workshop: { admission: 'cards' } }).in_use, 2);
});

test('a revoked and a reissued card are counted correctly while the list is missing or out of date', () => {
  const cards = { claimed: 12, revoked: 1 },
    counts = (room) => cardCounts({ room: { cards, ...room }, workshop: { admission: 'cards' } });
  assert.deepEqual(counts({ voters: 10 }), { in_use: 10, listed: 11, proxies: 0 });
  assert.equal(counts({ voters: 11, checked_in: { listed: 11, lapsed: 2 } }).in_use, 11, 'the new card was claimed');
});
