// The data that 0.8.0 added. One meeting changes its mind in every way that the log records, and states who is present.
// The plan of features_0_7.mjs gets the new members of its register.

import assert from 'node:assert/strict';

import { assistantLink } from '../support/assistant.mjs';
import { call, create, readJson } from '../support/http.mjs';
import { agendaOf, vote } from './client.mjs';
import { facilitate, join } from './features.mjs';
import { assertContains, pick } from './features_0_7.mjs';
import { send } from './register_0_7.mjs';

const optionsOf = (ids) => [...ids].map((id) => ({ id, text: `Sample ${id}` }));
const priorities = (id, options) => vote(id, 'approval', { role: 'priorities', options: optionsOf(options) });
const choices = (ids) => [...ids].map((choice) => ({ choice }));
const approvals = (ids) => [...ids].map((id) => ({ approve: [id] }));

const agenda = agendaOf(
  [
    vote('ideas', 'words', { as: 'cards' }),
    vote('repeated'),
    vote('twice', 'plurality', { results: 'hidden' }),
    priorities('first-list', 'ab'),
    vote('motion', 'plurality', {
      ...{ options: optionsOf('yn'), in_favour: 'y' },
      params: { majority: '2/3', majority_rule: 'at_least', majority_of: 'present' },
    }),
  ],
  { meeting: { members: 8, quorum: '1/2', quorum_rule: 'more_than' }, settings: { admission: 'cards' } },
);

/** Five cards vote by phone, and a sixth is only ticked as present. The vote "last" stays open. */
async function runMeeting(ready) {
  const workshop = await create(ready, agenda),
    desk = await facilitate(workshop),
    voters = [];
  await desk.act('cards', undefined, { count: 7 });
  for (const { code } of (await readJson(workshop, 'cards')).cards.slice(0, 5))
    voters.push(await join(workshop, { card: code }));
  const rows = [{ card: 6, name: 'Sample member', present: true }];
  assert.equal((await call(workshop, 'roster', { edition: 0, rows })).status, 200);

  async function open(item, ballots, round = 1) {
    await desk.act('open', item);
    for (const [at, ballot] of ballots.entries()) {
      const answer = await voters[at].ask({ type: 'cast', item, round, ballot });
      assert.equal(answer.type, 'receipt', JSON.stringify(answer));
    }
  }
  async function hold(item, ballots, round) {
    await open(item, ballots, round);
    await desk.act('close', item);
  }

  await open('repeated', choices('c'));
  await desk.act('void', 'repeated', { round: 1, then: 'repeat', text: 'Sample test' });
  await hold('repeated', choices('aaabb'), 2);

  await hold('twice', choices('aaaab'));
  await desk.act('round', 'twice');
  await hold('twice', choices('bbbba'), 2);
  await desk.act('reveal', 'twice', { round: 1 });

  await open('first-list', approvals('aab'));
  const what = priorities('second-list', 'abc');
  await desk.act('void', 'first-list', { round: 1, then: 'replace', what, text: 'Sample omission' });
  await hold('second-list', approvals('aaccb'));
  await desk.act('tiebreak', 'second-list', { options: ['a', 'c'], mode: 'add-places' });

  await open('motion', choices('yyyyn'));
  await desk.act('close', 'motion', { present: 7 });

  await hold('ideas', [{ words: ['rumour'] }, { words: ['solar'] }]);
  const options = ['rumour', 'solar'].map((word) => ({
    ...{ id: word, text: word },
    from: [{ item: 'ideas', round: 1, options: [word] }],
  }));
  await desk.act('add', undefined, { what: vote('last', 'plurality', { options }) });
  await open('last', []);
  const assistant = await join(workshop, { role: 'assistant', key: (await assistantLink(workshop)).key });
  await assistant.act('hide_request', 'ideas', { word: 'rumour' });
  return workshop;
}

/** Every round of each vote, without wording that a later release may improve. */
async function contentOf(workshop) {
  const { items, meeting } = (await facilitate(workshop)).welcome.workshop,
    results = await readJson(workshop, 'results'),
    votes = {};
  for (const item of items) {
    const counted = results.items.find(({ id }) => id === item.id).rounds;
    votes[item.id] = {
      ...pick(item, 'current replaces replaced_by hide_requests'),
      rounds: item.rounds.map((round, at) => ({
        ...pick(round, 'status check void official public'),
        ...pick(counted[at].result, 'scores decision'),
        attendance: pick(counted[at].attendance, 'voted of source quorum quorum_met'),
      })),
    };
  }
  return { meeting, votes };
}

/** Runs the meeting, and returns what `assertRounds` needs. @param {import('./features_0_7.mjs').Ready} ready */
export async function recordRounds(ready) {
  const workshop = await runMeeting(ready);
  return { code: workshop.code, keys: workshop.keys, content: await contentOf(workshop) };
}

/**
 * Compares the meeting with its recording, and then repeats its open vote.
 * @param {import('./features_0_7.mjs').Ready} ready @param {Awaited<ReturnType<typeof recordRounds>>} recorded
 */
export async function assertRounds({ listen }, { code, keys, content }) {
  const workshop = { listen, code, keys };
  assertContains(await contentOf(workshop), content);
  await (await facilitate(workshop)).act('void', 'last', { round: 1, then: 'repeat', text: 'Sample test' });
  assert.equal((await contentOf(workshop)).votes.last.current, 2);
}

/** Withdraws the review's decision to drop a project, and says who decided a revision. @param {import('../support/http.mjs').Workshop} plan */
export async function addRegisterEntries(plan) {
  const { entry } = (await readJson(plan, 'register')).decisions.find((one) => one.outcome === 'stops' && one.accepted),
    changes = [{ subject: 'strategy', field: 'vision', value: 'A revised sample vision' }];
  await send(plan, { withdraw: { decision: entry }, reason: 'Sample annulment' });
  await send(plan, { changes, reason: 'Sample wording', decided_by: 'Sample committee' });
}
