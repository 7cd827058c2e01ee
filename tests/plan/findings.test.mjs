// Where we stand, on seeded rooms. The model works from the ballots in whole numbers, and shares no code with the server.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { tallyOf } from '../../web/shared/store.js';
import { wordText } from '../documents/office_text.mjs';
import { chances } from '../kill/chance.mjs';
import { poll } from '../support/agenda.mjs';
import { Page } from '../support/page.mjs';
import { seed } from '../support/random.mjs';
import { openWorkshop } from './vote_log.mjs';

const OPTIONS = [...'abcde'],
  POINTS = 3,
  VOTES_PER_ROOM = 25,
  NAMED_MAX = 3;

/** The sizes of the groups. Those below three are shown together. */
const ROOMS = [
  { makers: 3, traders: 3 },
  { makers: 4, traders: 3, banks: 6 },
  { makers: 4, traders: 3, banks: 2, schools: 2 },
];

const sum = (numbers) => numbers.reduce((all, one) => all + one, 0);

/** @returns {string[]} those with the highest score */
function leaders(names, scoreOf) {
  const best = Math.max(...names.map(scoreOf));
  return names.filter((name) => scoreOf(name) === best);
}

/** Everyone agrees, or each group does, or nobody does. Few points make ties common. */
function ballotsOf(chance, members, at) {
  function ballot() {
    const points = {};
    for (const option of Array.from({ length: POINTS }, () => chance.of(OPTIONS)))
      points[option] = (points[option] ?? 0) + 1;
    return { points };
  }
  const shared = {};
  return members.map((group, voter) => (shared[['all', group][at % 5] ?? voter] ??= ballot()));
}

function expectedFindings(room, members, ballots, seats) {
  const shownAs = (group) => (room[group] < 3 ? 'others' : group),
    groups = [...new Set(members.map(shownAs))],
    pointsFrom = (list, option) => sum(list.map(({ points }) => points[option] ?? 0));
  /** In twelfths of a point for each member, because every group's size divides twelve. */
  function share(group, option) {
    const own = ballots.filter((_, voter) => shownAs(members[voter]) === group);
    return (12 * pointsFrom(own, option)) / own.length;
  }
  const shares = (option) => groups.map((group) => share(group, option)),
    gap = (option) => Math.max(...shares(option)) - Math.min(...shares(option)),
    people = (option) => ballots.filter(({ points }) => option in points).length,
    hasLost = (option) =>
      OPTIONS.filter((other) => pointsFrom(ballots, other) > pointsFrom(ballots, option)).length >= seats;
  const widest = leaders(OPTIONS, gap),
    is_large = 5 * gap(widest[0]) > Math.max(...OPTIONS.flatMap(shares)),
    first_choices = {};
  for (const group of groups.filter((one) => one !== 'others')) {
    const first = leaders(OPTIONS, (option) => share(group, option));
    if (first.every(hasLost)) for (const option of first) (first_choices[option] ??= []).push(group);
  }
  return {
    groups,
    people: Math.max(...OPTIONS.map(people)),
    support: Object.fromEntries(leaders(OPTIONS, people).map((option) => [option, [[], []]])),
    difference: Object.fromEntries(
      (is_large ? widest : []).map((option) => [
        option,
        [1, -1].map((sign) => leaders(groups, (group) => sign * share(group, option))),
      ]),
    ),
    first_choice: Object.fromEntries(Object.entries(first_choices).map(([option, most]) => [option, [most, []]])),
  };
}

function compare(findings, expected, message) {
  assert.deepEqual(findings.groups, expected.groups, message);
  assert.equal(findings.support.people, expected.people, message);
  for (const kind of ['support', 'difference', 'first_choice']) {
    const { count = 0, options = [] } = findings[kind] ?? {},
      wanted = Object.keys(expected[kind]).length;
    assert.deepEqual([count, options.length], [wanted, Math.min(wanted, NAMED_MAX)], `${kind} of ${message}`);
    for (const { id, most, least } of options)
      assert.deepEqual(
        [most, least].map((positions) => positions.map((at) => findings.groups[at])),
        expected[kind][id],
        `${kind} of ${message}`,
      );
  }
}

test(`the findings equal those of a model, with seed ${seed}`, async (t) => {
  const chance = chances(seed),
    options = OPTIONS.map((id) => ({ id, text: id })),
    seen = new Set();
  for (const room of ROOMS) {
    const members = Object.entries(room).flatMap(([group, size]) => Array(size).fill(group)),
      votes = Array.from({ length: VOTES_PER_ROOM }, (_, at) =>
        poll(`vote-${at}`, {
          method: 'dots',
          role: 'priorities',
          params: { dots: POINTS, seats: 1 + (at % 2) },
          options,
        }),
      ),
      groups = Object.keys(room).map((id) => ({ id, name: id })),
      hellos = members.map((group) => ({ group })),
      day = await openWorkshop(t, votes, hellos, { groups, settings: { group_limit: 3 } }),
      held = votes.map((vote, at) => ({ vote, ballots: ballotsOf(chance, members, at) }));
    for (const { vote, ballots } of held) {
      await day.vote(vote.id, ballots);
      await day.act('close', { item: vote.id });
    }
    const desk = await Page.open(day.server, { role: 'facilitator', key: day.server.keys.facilitator }),
      state = await desk.reloadWhenCounted();
    desk.close();
    for (const { vote, ballots } of held) {
      const expected = expectedFindings(room, members, ballots, vote.params.seats);
      compare(tallyOf(state, vote.id, 1).findings, expected, JSON.stringify([room, vote.params, ballots]));
      for (const kind of ['support', 'difference', 'first_choice'])
        seen.add(`${kind} ${Math.min(2, Object.keys(expected[kind]).length)}`);
    }
  }
  const cases = [
    'support 1',
    'support 2',
    'difference 0',
    'difference 1',
    'difference 2',
    'first_choice 0',
    'first_choice 1',
  ];
  assert.deepEqual(
    cases.filter((one) => !seen.has(one)),
    [],
    'the rooms have findings, ties and none',
  );
});

test('after a reopening, nothing is claimed of a group that lacks some of its ballots', async (t) => {
  const on = (option) => ({ points: { [option]: POINTS } }),
    // The makers prefer "b" until their two latecomers vote, and the banks' first choice loses.
    early = [
      ...['b', 'b', 'a'].map((option) => ['makers', option]),
      ...['a', 'a', 'a', 'a'].map((option) => ['traders', option]),
      ...['c', 'c', 'c'].map((option) => ['banks', option]),
      ...['a', 'a', 'a'].map((option) => ['schools', option]),
    ],
    late = [
      ['makers', 'a'],
      ['makers', 'a'],
      ['traders', 'a'],
    ],
    all = [...early, ...late],
    groups = ['makers', 'traders', 'banks', 'schools'].map((id) => ({ id, name: id })),
    options = OPTIONS.map((id) => ({ id, text: id })),
    vote = poll('vote', { method: 'dots', role: 'priorities', params: { dots: POINTS, seats: 1 }, options }),
    hellos = all.map(([group]) => ({ group })),
    // A strategy of one vote alone has no table by group.
    analysis = {
      id: 'swot',
      kind: 'swot',
      role: 'swot',
      title: 'SWOT',
      lines: { strengths: [{ id: 's', text: 'Craft' }] },
    },
    day = await openWorkshop(t, [analysis, vote], hellos, { groups, settings: { group_limit: 3 } });
  await day.vote(
    'vote',
    early.map(([, option]) => on(option)),
  );
  await day.act('close', { item: 'vote' });
  await day.act('open', { item: 'vote' });
  for (const [at, [, option]] of late.entries()) await day.cast(early.length + at, 'vote', on(option));
  await day.act('close', { item: 'vote' });
  const desk = await Page.open(day.server, { role: 'facilitator', key: day.server.keys.facilitator }),
    { findings, groups: shown } = tallyOf(await desk.reloadWhenCounted(), 'vote', 1);
  desk.close();
  assert.equal(shown.find(({ id }) => id === 'makers').ballots, 3);
  assert.ok(shown.every(({ of }) => of === undefined));
  assert.deepEqual(
    findings.first_choice.options.map(({ id, most }) => [id, most.map((at) => findings.groups[at])]),
    [['c', ['banks']]],
  );
  assert.deepEqual([findings.support.people, findings.difference, findings.incomplete], [11, undefined, true]);
  const strategy = wordText(await day.file('strategy.docx?lang=en')).replace(/\p{Cf}/gu, '');
  assert.match(strategy, /makers \(3 votes\)/u);
});
