// A review's decisions reach the plan once, with their vote, and only through somebody who manages both workshops.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { wordText } from '../documents/office_text.mjs';
import { changesOf, projectsOf, readRegister, record, validatorOf } from '../plan/register.mjs';
import { agendaOf, poll } from '../support/agenda.mjs';
import { Facilitator } from '../support/client.mjs';
import { admin, call, create, outcome } from '../support/http.mjs';
import { emptyServer } from '../transfer/workshops.mjs';
import { addWorkspace, api, heldWorkshop, holdVote, inDays, using } from './programme.mjs';

const validDecisions = validatorOf('Decisions');
const options = ['yes', 'no'].map((id) => ({ id, text: id }));
const votes = (yes, no) => [...Array(yes).fill({ choice: 'yes' }), ...Array(no).fill({ choice: 'no' })];
const carried = (id) => ({ id, text: `Project ${id}`, from: [{ item: 'groups', round: 1, options: [id] }] });

async function select(workshop, desk, candidates, approve) {
  const params = { seats: approve.length };
  await desk.act('add', {
    what: poll('select', { method: 'approval', role: 'projects', options: candidates.map(carried), params }),
  });
  await holdVote(workshop, desk, 'select', [{ approve }]);
}

/** Projects 1-1, 1-2 and 1-3 are approved, and 2-1 and 2-2 wait. The review keeps 1-1, and adds 2-1 and a new one. */
async function reviewedPlan(t) {
  const { ready, data, server } = await emptyServer(t),
    workspace = await addWorkspace(ready, 'Leather'),
    manager = using(ready, workspace.manager),
    sheets = (...costs) => costs.map((cost) => ({ what: `Sample ${cost}`, cost })),
    plan = await heldWorkshop(manager, 'Leather', { projects: [sheets('100', '200', '400'), sheets('800', '1600')] }),
    results = { '1-1': votes(3, 1), '1-2': votes(2, 2), '1-3': votes(0, 3), '2-1': votes(2, 1), '2-2': votes(1, 2) },
    ids = Object.keys(results),
    first = await Facilitator.open(plan);
  await select(plan, first, ids, ids.slice(0, 3));
  first.close();
  await record(plan, { approve: { number: 1, body: 'Sample board', date: inDays(-400) } });
  await record(plan, {
    changes: changesOf({ subject: 'project/groups/1/1-2', key: inDays(-30) }, { status: 'in-progress', spent: '50' }),
  });
  const { version, objectives } = await readRegister(plan),
    review_of = {
      ...{ code: plan.code, version: 1, check: version.check, objectives: { 1: objectives[1].id } },
      projects: Object.fromEntries(ids.map((id) => [id, `project/groups/1/${id}`])),
    },
    items = [
      ...ids.map((id) => poll(id, { options, in_favour: 'yes' })),
      poll('groups', { method: 'sheets', options: [{ id: '1', text: 'Skills' }], params: { costs: [3200, 6400] } }),
    ],
    review = await create(manager, agendaOf(items, { review_of })),
    desk = await Facilitator.open(review);
  t.after(() => desk.close());
  for (const id of ids) await holdVote(review, desk, id, results[id]);
  await holdVote(review, desk, 'groups', [{ table: '1', after: 0, sheets: sheets('b', '7') }]);
  await select(review, desk, ['1-1', '1-2'], ['1-1']);
  const list = async () => validDecisions(await api(manager, `workshops/${review.code}/decisions`)).decisions;
  const decide = ({ subject, check }, more, as = manager) =>
    outcome(
      admin(as, `workshops/${plan.code}/decisions`, { review: review.code, subject, check, accept: true, ...more }),
    );
  return { ready, data, server, workspace, manager, plan, review, desk, list, decide, decisions: await list() };
}

test('accepted decisions become revisions that cite their vote, and then the next version', async (t) => {
  const { data, server, manager, plan, review, decide, decisions } = await reviewedPlan(t);
  assert.deepEqual(
    decisions.map((one) => `${one.goes_ahead} ${one.votes}/${one.ballots}`),
    ['true 3/4', 'false 2/4', 'false 0/3', 'true 2/3', 'false 1/3', 'true 1/1', 'false 0/1'],
  );
  assert.deepEqual((await readRegister(plan)).revisions, [], 'nothing changes before it is accepted');
  assert.equal((await decide(decisions[2], { accept: false }))[0], 409, 'declining needs a reason');
  const decideAll = async () => {
    for (const one of decisions)
      assert.equal((await decide(one, one === decisions[2] && { accept: false, reason: 'Sample contract' }))[0], 200);
    return { ...(await readRegister(plan)), entry: 0, plan_entry: 0 };
  };
  const now = await decideAll();
  assert.deepEqual(await decideAll(), now, 'deciding twice changes nothing');
  assert.deepEqual(
    now.decisions.map((one) => `${one.outcome} ${one.accepted}`),
    ['continues true', 'stops true', 'stops false', 'starts true', 'waits true', 'joins true', 'waits true'],
  );
  const cited = ({ revisions }) =>
    revisions.map(({ is, number, by_room, causes }) => [is, number, by_room, causes[0].review?.decision.check]);
  const expected = [
    ['project-dropped', '1.2', true, decisions[1].check],
    ['project-added', '2.1', true, decisions[3].check],
    ['project-added', '2.3', true, decisions[5].check],
  ];
  assert.deepEqual(cited(now), expected);
  assert.deepEqual(
    [now.totals.cost, now.totals.approved_cost.upto, now.totals.spent],
    [{ above: '4500', upto: '7700' }, '700', '50'],
  );
  assert.deepEqual(
    projectsOf(now).filter((one) => one.taken_up || one.origin === 'organisers'),
    [],
    'the organisers chose none',
  );
  assert.deepEqual((await readRegister(review)).objectives, []);
  assert.deepEqual(
    (await api(manager, 'projects')).workshops.map(({ code }) => code),
    [plan.code],
  );

  await record(plan, { approve: { number: 2, body: 'Sample board', date: inDays(0) } });
  await server.end();
  const restarted = { ...plan, listen: (await emptyServer(t, data)).ready.listen };
  assert.deepEqual(cited(await readRegister(restarted, 'version=2')), expected);
  assert.deepEqual((await readRegister(restarted)).revisions, []);
  const { id, number, planned, cost } = projectsOf(await readRegister(restarted)).at(-1);
  assert.deepEqual([number, planned, cost.upto], ['2.4', false, '7'], 'the proposal that lost is waiting');
  await record(restarted, { changes: changesOf({ subject: id }, { included: 'on' }), reason: 'Sample grant' });
  assert.deepEqual(cited(await readRegister(restarted)), [['project-added', '2.4', false, undefined]]);
  assert.equal((await readRegister(restarted, 'version=1')).totals.cost.upto, '700');
});

test('a decision must be the review’s current one, and its caller must manage both workshops', async (t) => {
  const { ready, workspace, plan, review, desk, list, decide, decisions } = await reviewedPlan(t),
    other = await addWorkspace(ready, 'Stone');
  assert.deepEqual(await outcome(call(plan, 'register', { set: { decide: { ...decisions[1], accept: true } } })), [
    409,
    'bad-act',
  ]);
  assert.equal((await decide(decisions[1], {}, using(ready, workspace.viewer)))[0], 403);
  assert.equal((await decide(decisions[1], {}, using(ready, { key: plan.keys.facilitator })))[0], 401);
  assert.equal((await decide(decisions[1], { review: plan.code }))[0], 404);

  await holdVote(review, desk, '1-2', votes(1, 0));
  await desk.act('void', { item: '1-3', text: 'Sample reason' });
  for (const outdated of [decisions[1], decisions[2]]) assert.deepEqual(await decide(outdated), [409, 'overtaken']);
  assert.equal((await list())[1].goes_ahead, true);

  await api(ready, `workshops/${review.code}/details`, { workspace: other.id });
  for (const link of [workspace.manager, other.manager])
    assert.equal((await decide(decisions[3], {}, using(ready, link)))[0], 403);
  assert.deepEqual((await readRegister(plan)).decisions, []);
  assert.equal((await decide(decisions[3], {}, ready))[0], 200);
});

test('withdrawing a decision undoes it, and a later name does not rewrite what was voted on', async (t) => {
  const { plan, decide, decisions } = await reviewedPlan(t),
    changes = async () => (await readRegister(plan)).revisions.map(({ is, number }) => `${is} ${number}`),
    report = async () => wordText(Buffer.from(await (await call(plan, 'progress.docx?lang=en')).arrayBuffer())),
    accepted = [decisions[1], decisions[3], decisions[5]];
  for (const one of accepted) await decide(one);
  const effects = await changes();
  assert.deepEqual(effects, ['project-dropped 1.2', 'project-added 2.1', 'project-added 2.3']);
  await record(plan, { changes: changesOf({ subject: decisions[3].subject }, { what: 'Something smaller' }) });
  assert.match(await report(), /\| 2\.1 \| Project 2-1 \| Add it to the plan/);
  assert.deepEqual(await changes(), [...effects.slice(0, 2), 'field 2.1', effects[2]]);

  const recorded = (await readRegister(plan)).decisions;
  await record(plan, { issue: { number: 1, from: inDays(-10), to: recorded[0].decision.date } });
  for (const { entry } of recorded) await record(plan, { withdraw: { decision: entry }, reason: 'It was annulled' });
  assert.deepEqual(await changes(), []);
  assert.equal(projectsOf(await readRegister(plan))[1].status, 'in-progress');
  assert.equal((await report()).match(/Decision withdrawn \/ It was annulled/g).length, 3);
  assert.doesNotMatch(await report(), /Decision accepted|did not follow/);
  assert.ok((await readRegister(plan, 'report=1')).decisions.every(({ withdrawn }) => !withdrawn));

  await decide(accepted[0]);
  assert.deepEqual(await changes(), effects.slice(0, 1), 'it can be accepted again');
});
