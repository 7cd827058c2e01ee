// The data that 0.9.0 added: a meeting whose quorum counts those present, with abstaining hands and a corrected number.
// The plan of features_0_7.mjs gets a project that is on hold, and one with the day on which it was finished.

import assert from 'node:assert/strict';

import { create, readJson } from '../support/http.mjs';
import { agendaOf, vote } from './client.mjs';
import { facilitate, join } from './features.mjs';
import { assertContains, pick } from './features_0_7.mjs';
import { addRegisterEntries } from './features_0_8.mjs';
import { send } from './register_0_7.mjs';

const motion = (id, params) =>
  vote(id, 'plurality', {
    options: ['y', 'n'].map((one) => ({ id: one, text: `Sample ${one}` })),
    in_favour: 'y',
    params,
  });

const agenda = agendaOf(
  [
    { id: 'context', kind: 'slide', title: 'Sample context' },
    motion('statutes', { majority: '2/3', majority_rule: 'at_least', majority_of: 'present' }),
    motion('accounts', {}),
  ],
  { meeting: { members: 12, quorum: '1/2', quorum_of: 'present' }, settings: { admission: 'cards' } },
);

/** Three members vote by phone. Four more are present without one, and raise their hands. */
async function runMeeting(ready) {
  const workshop = await create(ready, agenda),
    desk = await facilitate(workshop),
    voters = [];
  await desk.act('cards', undefined, { count: 12 });
  for (const { code } of (await readJson(workshop, 'cards')).cards.slice(0, 3))
    voters.push(await join(workshop, { card: code }));
  await desk.act('agenda', undefined, { what: { head_count: 7 } });

  await desk.act('open', 'statutes');
  for (const voter of voters) await voter.cast('statutes', { choice: 'y' });
  await desk.act('hands', 'statutes', { option: 'y', count: 2 });
  await desk.act('hands', 'statutes', { mode: 'abstain', count: 2 });
  await desk.act('close', 'statutes', { present: 9 });
  await desk.act('reveal', 'statutes');
  await desk.act('attendance', 'statutes', { present: 7, text: 'Sample guests' });

  await desk.act('open', 'accounts');
  await voters[0].cast('accounts', { choice: 'y' });
  await desk.act('close', 'accounts', { present: 7 });
  return workshop;
}

/** Each vote's round, without wording that a later release may improve. */
async function contentOf(workshop) {
  const { items, meeting } = (await facilitate(workshop)).welcome.workshop,
    results = await readJson(workshop, 'results'),
    votes = {};
  for (const { id, rounds } of items.filter(({ kind }) => kind === 'vote')) {
    const [counted] = results.items.find((item) => item.id === id).rounds;
    votes[id] = {
      ...pick(rounds[0], 'status check hands'),
      ...pick(counted.result, 'scores decision'),
      attendance: pick(counted.attendance, 'voted of source quorum quorum_of quorum_met'),
      notices: (rounds[0].notices ?? []).map(({ kind }) => kind),
    };
  }
  return { meeting, votes };
}

/** Runs the meeting, and returns what `assertAssembly` needs. @param {import('./features_0_7.mjs').Ready} ready */
export async function recordAssembly(ready) {
  const workshop = await runMeeting(ready);
  return { code: workshop.code, keys: workshop.keys, content: await contentOf(workshop) };
}

/**
 * Compares the meeting with its recording, and then corrects its last vote to below the quorum.
 * @param {import('./features_0_7.mjs').Ready} ready @param {Awaited<ReturnType<typeof recordAssembly>>} recorded
 */
export async function assertAssembly({ listen }, { code, keys, content }) {
  const workshop = { listen, code, keys };
  assertContains(await contentOf(workshop), content);
  await (await facilitate(workshop)).act('attendance', 'accounts', { present: 5, text: 'Sample leavers' });
  assert.equal((await contentOf(workshop)).votes.accounts.decision.is, 'no-quorum');
}

/** Adds the register's entries of 0.8.0 and 0.9.0. @param {import('../support/http.mjs').Workshop} plan */
export async function addProgressEntries(plan) {
  await addRegisterEntries(plan);
  const key = '2026-03-31',
    change = (subject, field, value) => ({ subject, key, field, value });
  await send(plan, {
    changes: [
      change('added', 'status', 'in-progress'),
      change('added', 'on_hold', 'on'),
      change('project/tables/1/1-1', 'status', 'done'),
      change('project/tables/1/1-1', 'finished', '2026-02-10'),
    ],
  });
}
