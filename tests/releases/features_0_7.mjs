// Three workshops with the data that 0.7.0 added. The planning day has sorted ideas, an excluded typing error, an assistant's
// link and a register with every field. Its review has every kind of decision. The paper meeting has meeting rules and piles.

import assert from 'node:assert/strict';

import { assistantLink } from '../support/assistant.mjs';
import { Connection } from '../support/client.mjs';
import { call, create, readJson } from '../support/http.mjs';
import { api } from '../workspaces/programme.mjs';
import { agendaOf, vote } from './client.mjs';
import { facilitate, join } from './features.mjs';
import { approveReviewedPlan, writeRegister } from './register_0_7.mjs';

/** @typedef {import('../support/http.mjs').Workshop} Workshop */
/** @typedef {{listen: string, admin_key: string}} Ready the ready line of a server */

// The day of a log entry depends on the time zone, so the servers that record and read this data inherit the same one.
process.env.TZ = 'UTC0';

const optionsOf = (ids, more) => [...ids].map((id) => ({ id, text: { en: `Sample ${id}` }, ...more }));
const choices = (ids) => [...ids].map((choice) => ({ choice }));
const from = (item, option) => ({ from: [{ item, round: 1, options: [option] }] });
const motion = (id, params) => vote(id, 'plurality', { options: optionsOf('yn'), in_favour: 'y', params });
const groupWork = (options) => vote('tables', 'sheets', { options, params: { each: 3, costs: [1000], money: 'EUR' } });
const sheet = (table, costs) => ({
  table,
  after: 0,
  sheets: costs.map((cost) => ({ what: `Sample project ${cost}`, by: '2025-06', cost: String(cost) })),
});
const languages = ['en', 'fr', 'ar'];

/** Creates a workshop with a console and six phones. */
async function openRoom(ready, agenda) {
  const workshop = await create(ready, agenda),
    desk = await facilitate(workshop),
    voters = await Promise.all(Array.from({ length: 6 }, () => join(workshop)));
  async function hold(item, ballots, beforeReveal) {
    await desk.act('open', item);
    for (const [at, ballot] of ballots.entries()) {
      const answer = await voters[at].cast(item, ballot);
      assert.equal(answer.type, 'receipt', JSON.stringify(answer));
    }
    await desk.act('close', item);
    await beforeReveal?.();
    await desk.act('reveal', item);
  }
  async function selectProjects(ids, seats) {
    const options = ids.flatMap((id) => optionsOf([id], from('tables', id)));
    await desk.act('add', undefined, {
      what: vote('selection', 'approval', { role: 'projects', options, params: { seats } }),
    });
    await hold('selection', [{ approve: ids.slice(0, seats) }]);
  }
  return { workshop, desk, hold, selectProjects };
}

async function sortIdeas(assistant) {
  const act = (command, what, options) => assistant.act(command, 'ideas', { what, options }),
    category = 'needs';
  await act('flipchart', { category }, ['wind', 'mistake']);
  await act('flipchart', { category, remove: true }, ['mistake']);
  await act('sort', { topic: 'energy', new: true, title: 'Sample draft', category }, ['solar', 'roads']);
  await act('sort', { topic: 'other', new: true, category }, ['wind']);
  await act('sort', { from: 'other', topic: 'energy' });
  await act('sort', { from: 'energy' }, ['roads']);
  await act('retitle', { topic: 'energy', title: 'طاقة (عيّنة)', was: 'Sample draft' });
}

/** The room selects the projects that cost 100, 200 and 400. Those of 800 and 1,600 wait. */
async function runPlanningDay(ready) {
  const items = [
      vote('ideas', 'words', {
        as: 'cards',
        params: { categories: ['needs', 'assets'].map((id) => ({ id, name: id })) },
      }),
      vote('staff', 'number', { options: [{ id: 'n', text: '#' }], params: { max: 10000 } }),
      vote('priorities', 'approval', { options: optionsOf('abc'), role: 'priorities', params: { seats: 2 } }),
    ],
    { workshop, desk, hold, selectProjects } = await openRoom(ready, agendaOf(items, { languages })),
    revoked = await assistantLink(workshop);
  assert.ok((await call(workshop, 'assistant-link/revoke', { id: revoked.id })).ok);
  const { key } = await assistantLink(workshop);

  await hold(
    'ideas',
    ['solar', 'solar', 'solar', 'roads', 'roads', 'rumour'].map((idea) => ({ words: [idea], categories: ['needs'] })),
  );
  const assistant = await join(workshop, { role: 'assistant', key });
  await sortIdeas(assistant);
  await assistant.act('cover', 'ideas', { word: 'rumour', text: 'Sample reason' });
  await hold(
    'staff',
    ['10', '11', '12', '13', '14', '9000'].map((number) => ({ number })),
    () => desk.act('limit', 'staff', { min: '1', max: '100' }),
  );
  await hold(
    'priorities',
    ['ab', 'ab', 'ab', 'a', 'a', 'c'].map((ids) => ({ approve: [...ids] })),
  );
  await desk.act('add', undefined, {
    what: groupWork([...optionsOf('1', from('priorities', 'a')), ...optionsOf('2', from('priorities', 'b'))]),
  });
  await hold('tables', [sheet('1', [100, 200, 400]), sheet('2', [800, 1600])]);
  await selectProjects(['1-1', '1-2', '1-3', '2-1', '2-2'], 3);
  await writeRegister(workshop, desk);
  return { workshop, assistant_keys: { valid: key, revoked: revoked.key } };
}

/** It keeps 1-1, drops 1-2 and 1-3, takes up 2-1 and adds a project of 6,400. The organisers decline to drop 1-3. */
async function runReview(ready, plan) {
  const { version, objectives } = await readJson(plan, 'register'),
    votes = { '1-1': 'yyy', '1-2': 'ynn', '1-3': 'nnn', '2-1': 'yyn' },
    ids = Object.keys(votes),
    review_of = {
      ...{ code: plan.code, version: version.number, check: version.check, objectives: { 1: objectives[1].id } },
      projects: Object.fromEntries(ids.map((id) => [id, `project/tables/1/${id}`])),
    },
    items = [...ids.map((id) => motion(id)), groupWork(optionsOf('1'))],
    { workshop, hold, selectProjects } = await openRoom(ready, agendaOf(items, { languages, review_of }));
  for (const id of ids) await hold(id, choices(votes[id]));
  await hold('tables', [sheet('1', [6400, 12800])]);
  await selectProjects(['1-1', '1-2'], 1);
  for (const { item, subject, check } of (await api(ready, `workshops/${workshop.code}/decisions`)).decisions) {
    const answer = item === '1-3' ? { accept: false, reason: 'Sample contract' } : { accept: true };
    await api(ready, `workshops/${plan.code}/decisions`, { review: workshop.code, subject, check, ...answer });
  }
  return workshop;
}

/** A hyphen among the marks is a spoiled paper. */
const pile = (name, state, marks, group) => ({
  pile: `sample-pile-${name}`,
  state,
  ...(marks && {
    count: marks.length,
    papers: [...marks].map((choice) => ({ group, ballot: choice === '-' ? { spoiled: true } : { choice } })),
  }),
});

/** Six of nine members are present, five of them on paper. The last vote stays open, with a pile in each state. */
async function runPaperMeeting(ready) {
  const items = [
      motion('mixed', { majority: '2/3', majority_rule: 'at_least', majority_of: 'present' }),
      motion('only', { majority: '1/2', majority_rule: 'more_than', majority_of: 'members' }),
      { ...motion('open', { quorum: 0 }), secrecy: 'pseudonymous' },
    ],
    meeting = { members: 9, quorum: '1/2', secrecy: 'secret', chair: 'Sample chair' },
    groups = [{ id: 'makers', name: 'Sample group' }],
    workshop = await create(ready, agendaOf(items, { meeting, groups, settings: { admission: 'cards' } })),
    desk = await facilitate(workshop);
  await desk.act('agenda', undefined, { what: { meeting: { ...meeting, secretary: 'Sample secretary' } } });
  await desk.act('cards', undefined, { count: 6, group: 'makers' });
  for (const card of [1, 2, 3, 4, 5, 6]) await desk.act('card_mode', undefined, { card, mode: 'paper' });
  await desk.act('card_mode', undefined, { card: 1, mode: 'phone' });
  const voter = await join(workshop, { card: (await readJson(workshop, 'cards')).cards[0].code });

  for (const mode of ['mixed', 'only']) {
    await desk.act('paper', mode, { mode });
    await desk.act('open', mode);
    if (mode === 'mixed') assert.equal((await voter.cast(mode, { choice: 'y' })).type, 'receipt');
    await desk.act('pile', mode, pile(mode, 'added', mode === 'mixed' ? 'yyyn-' : 'yyyynn'));
    await desk.act('close', mode);
  }
  await desk.act('open', 'open');
  for (const step of [
    pile('mistaken', 'added', 'nnn', 'makers'),
    pile('mistaken', 'withdrawn'),
    pile('counted', 'added', 'n', 'makers'),
    pile('waiting', 'ready', 'yy', 'makers'),
    { ...pile('started', 'typing'), count: 1 },
  ])
    await desk.act('pile', 'open', step);
  return workshop;
}

export const pick = (object, names) => Object.fromEntries(names.split(' ').map((name) => [name, object?.[name]]));

/** The first round of each vote, without wording that a later release may improve. */
async function roomContent(workshop) {
  const { items, meeting, review_of } = (await facilitate(workshop)).welcome.workshop,
    results = await readJson(workshop, 'results'),
    votes = {};
  for (const { id, secrecy, rounds } of items.filter(({ kind }) => kind === 'vote')) {
    const counted = results.items.find((item) => item.id === id)?.rounds[0];
    votes[id] = {
      secrecy,
      ...pick(rounds[0], 'status check limits paper piles'),
      ...pick(counted?.result, 'scores winners decision turnout stats topics flip_chart'),
    };
  }
  // A server that opens a workshop file signs the same log with its own key.
  const [checkpoint] = (await (await call(workshop, 'checkpoint')).text()).split('\n\n');
  return { meeting, review_of, votes, checkpoint };
}

/** Every version and report, which must not depend on the day on which they are read. */
async function registerContent(workshop) {
  const register = await readJson(workshop, 'register'),
    editions = {};
  for (const kind of ['version', 'report'])
    for (const { number } of register[`${kind}s`])
      editions[`${kind}_${number}`] = pick(
        await readJson(workshop, `register?${kind}=${number}`),
        'plan_entry strategy objectives totals version revisions period',
      );
  return { ...pick(register, 'versions reports revisions decisions fields detached'), editions };
}

async function contentOf(ready, workshops) {
  const [plan, review, paper] = PLANNING_WORKSHOPS.map((name) => ({ listen: ready.listen, ...workshops[name] }));
  return {
    plan: await roomContent(plan),
    register: await registerContent(plan),
    review: { ...(await roomContent(review)), ...(await api(ready, `workshops/${review.code}/decisions`)) },
    paper: await roomContent(paper),
    cards_on_paper: (await readJson(paper, 'cards')).cards.map(({ on_paper = false }) => on_paper),
  };
}

/** `actual` without the members that `expected` lacks. Lists keep their length. */
function withoutAdditions(actual, expected) {
  if (![actual, expected].every((value) => value instanceof Object)) return actual;
  if (Array.isArray(actual)) return actual.map((value, at) => withoutAdditions(value, expected[at]));
  return Object.fromEntries(Object.keys(expected).map((key) => [key, withoutAdditions(actual[key], expected[key])]));
}

/** Deep equality that lets a later release add members to objects. @param {unknown} actual @param {unknown} expected */
export const assertContains = (actual, expected) => assert.deepEqual(withoutAdditions(actual, expected), expected);

/** The members of a recording that are workshops, and the names of their files. */
export const PLANNING_WORKSHOPS = ['plan', 'review', 'paper'];

/**
 * Runs the three workshops, and returns what `assertPlanning` needs.
 * @param {Ready} ready @param {(plan: Workshop) => Promise<void>} [addLaterData] of a later release
 */
export async function recordPlanning(ready, addLaterData) {
  const { workshop: plan, assistant_keys } = await runPlanningDay(ready),
    kept = ({ code, keys }) => ({ code, keys }),
    workshops = {
      plan: kept(plan),
      review: kept(await runReview(ready, plan)),
      paper: kept(await runPaperMeeting(ready)),
    };
  await approveReviewedPlan(plan);
  await addLaterData?.(plan);
  return { ...workshops, assistant_keys, content: await contentOf(ready, workshops) };
}

/** @param {Workshop} workshop @param {string} key */
async function admitsAssistant(workshop, key) {
  const connection = await Connection.open(workshop, { role: 'assistant', key }),
    { type } = await connection.next();
  connection.close();
  return type === 'welcome';
}

/**
 * Compares the workshops with their recording, and then finishes the open vote with the pile that was waiting.
 * @param {Ready} ready
 * @param {Awaited<ReturnType<typeof recordPlanning>>} recorded
 * @param {{imported?: boolean}} [options] a workshop file has no assistant's link
 */
export async function assertPlanning(ready, recorded, { imported = false } = {}) {
  // A live result holds ballots back, so the open vote's count is compared after its close, below.
  const expected = structuredClone(recorded.content);
  expected.paper.votes.open = pick(expected.paper.votes.open, 'secrecy status paper piles');
  assertContains(await contentOf(ready, recorded), expected);

  const [plan, paper] = [recorded.plan, recorded.paper].map((one) => ({ listen: ready.listen, ...one }));
  assert.equal(await admitsAssistant(plan, recorded.assistant_keys.valid), !imported);
  assert.equal(await admitsAssistant(plan, recorded.assistant_keys.revoked), false);

  const desk = await facilitate(paper);
  await desk.act('pile', 'open', pile('waiting', 'added'));
  await desk.act('close', 'open');
  assert.deepEqual((await roomContent(paper)).votes.open.scores, { y: 2, n: 1 });
}
