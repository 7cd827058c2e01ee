// The data that 0.10.0 added: an anonymous vote that was reopened, so that some ballots are listed without their group; an agreed
// list of priorities and a draft of another; a discarded round; key figures; and a budget's tie with the way that it was settled.

import assert from 'node:assert/strict';

import { create, readJson } from '../support/http.mjs';
import { agendaOf, vote } from './client.mjs';
import { facilitate, join } from './features.mjs';
import { assertContains, pick } from './features_0_7.mjs';

const GROUPS = ['makers', 'sellers', 'banks'];

const agenda = agendaOf(
  [
    { id: 'figures', kind: 'slide', title: 'Sample figures', as: 'figures', note: 'Firms: 230' },
    vote('priorities', 'dots', { role: 'priorities', params: { dots: 3, seats: 1 } }),
    vote('tables', 'sheets', { params: { questions: ['what', 'beneficiaries', 'activities', 'obstacles'] } }),
    vote('budget', 'pb_greedy', { role: 'decision', params: { budget: 10, costs: { a: 10, b: 10, c: 20 } } }),
  ],
  { groups: GROUPS.map((id) => ({ id, name: id })), settings: { group_limit: 3 } },
);

async function cast(workshop, item, group, ballot) {
  const answer = await (await join(workshop, { group })).cast(item, ballot);
  assert.equal(answer.type, 'receipt', JSON.stringify(answer));
}

async function runDay(ready) {
  const workshop = await create(ready, agenda),
    desk = await facilitate(workshop);
  await desk.act('amend', 'figures', {
    text: 'Sample key figures',
    what: { outdated: {}, speaker_note: 'Sample note' },
  });

  await desk.act('open', 'priorities');
  for (const group of [...GROUPS, ...GROUPS, ...GROUPS])
    await cast(workshop, 'priorities', group, { points: { a: 2, b: 1 } });
  await desk.act('close', 'priorities');
  await desk.act('open', 'priorities');
  for (const group of GROUPS) await cast(workshop, 'priorities', group, { points: { c: 1 } });
  await desk.act('close', 'priorities');
  await desk.act('reveal', 'priorities');
  await desk.act('agree', 'priorities', { what: { list: [{ options: ['a', 'b'], text: 'Sample pair' }] } });
  await desk.act('draft', 'priorities', { what: { list: [{ options: ['a'] }, { options: ['c'] }] } });

  await desk.act('open', 'tables');
  const project = { what: 'Sample project', beneficiaries: 'Sample firms', activities: 'Sample', obstacles: 'Sample' };
  await cast(workshop, 'tables', 'makers', { table: 'a', after: 0, sheets: [project] });
  await desk.act('close', 'tables');

  await desk.act('open', 'budget');
  for (const group of GROUPS) await cast(workshop, 'budget', group, { approve: ['a', 'b'] });
  await desk.act('close', 'budget');
  await desk.act('tiebreak', 'budget', { options: ['b'], text: 'Sample lot' });
  await desk.act('round', 'budget');
  await desk.act('discard', 'budget', { round: 2 });
  return workshop;
}

/** Picks fields, because later releases may add others. */
async function contentOf(workshop) {
  const { items } = (await facilitate(workshop)).welcome.workshop,
    results = await readJson(workshop, 'results'),
    votes = {};
  for (const { id, rounds } of results.items)
    votes[id] = rounds.map(({ check, result, groups = [] }) => ({
      check,
      ...pick(result, 'scores decision sheets'),
      groups: groups.map((group) => pick(group, 'id ballots')),
    }));
  const content = { slide: pick(items[0], 'title as note speaker_note'), votes };
  return JSON.parse(JSON.stringify({ ...content, agreement: pick(items[1].agreement, 'list draft') }));
}

/** Runs the day, and returns what `assertAgreedDay` needs. @param {import('./features_0_7.mjs').Ready} ready */
export async function recordAgreedDay(ready) {
  const workshop = await runDay(ready);
  return { code: workshop.code, keys: workshop.keys, content: await contentOf(workshop) };
}

/**
 * Compares the day with its recording, and then reopens its anonymous vote, which needs the stored key of its ballots.
 * @param {import('./features_0_7.mjs').Ready} ready @param {Awaited<ReturnType<typeof recordAgreedDay>>} recorded
 */
export async function assertAgreedDay({ listen }, { code, keys, content }) {
  const workshop = { listen, code, keys },
    desk = await facilitate(workshop);
  assertContains(await contentOf(workshop), content);
  await desk.act('open', 'priorities');
  await cast(workshop, 'priorities', 'banks', { points: { b: 3 } });
  await desk.act('close', 'priorities');
  assert.deepEqual((await contentOf(workshop)).votes.priorities[0].scores, { a: 18, b: 12, c: 3 });
}
