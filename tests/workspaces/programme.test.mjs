// Two years of a cluster: the projects list, the two kinds of copy, and watch links.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { wordText } from '../documents/office_text.mjs';
import { changesOf, record } from '../plan/register.mjs';
import { StrategyDay } from '../plan/strategy_day.mjs';
import { poll } from '../support/agenda.mjs';
import { connect, Facilitator } from '../support/client.mjs';
import { admin, call, create, outcome, readJson, request } from '../support/http.mjs';
import { until } from '../support/until.mjs';
import { emptyServer, prepare, rows, verified, workshopAt } from '../transfer/workshops.mjs';
import {
  addLink,
  addWatchLink,
  addWorkspace,
  api,
  clusterAgenda,
  heldWorkshop,
  holdClusterDay,
  holdVote,
  THEMES,
  using,
  watched,
} from './programme.mjs';

test('the projects list has what each link may see, also after a restart, and takes updates', async (t) => {
  const { ready, data, server } = await emptyServer(t),
    [leather, stone] = [await addWorkspace(ready, 'Leather'), await addWorkspace(ready, 'Stone')],
    director = await addLink(ready, 'viewer', 'all'),
    manager = using(ready, leather.manager),
    workshop = await heldWorkshop(manager, 'Leather');
  await heldWorkshop(using(ready, stone.manager), 'Stone', { money: 'USD', reveal: false });
  await holdClusterDay(await create(manager, { copy: workshop.code, as: 'same-group', rehearsal: true }));
  const [{ subject }] = (await readJson(workshop, 'projects')).workshops[0].projects,
    update = (values) =>
      admin(manager, `workshops/${workshop.code}/register`, {
        base: 0,
        set: { changes: changesOf({ subject, key: '2026-01-15' }, values) },
      });
  for (const spent of ['-1', '1.5', 'many']) assert.ok((await update({ spent })).status >= 400, spent);
  assert.equal((await update({ status: 'in-progress', spent: '12000', news: 'Ordered' })).status, 200);
  assert.equal((await update({ spent: '1' })).status, 409, 'based on the project as it was before');

  const summary = async (at, link) =>
    (await api(link ? using(at, link) : at, 'projects')).workshops
      .map(({ title, money, projects }) => [title, money, ...projects.map(({ spent }) => spent ?? null)])
      .sort();
  const [ours, theirs] = [
    ['Leather', 'EUR', 12000, null],
    ['Stone', 'USD', null, null],
  ];
  async function assertLists(at) {
    assert.deepEqual(await summary(at), [ours, theirs]);
    assert.deepEqual(await summary(at, leather.manager), [ours]);
    assert.deepEqual(await summary(at, stone.manager), [theirs]);
    assert.deepEqual(await summary(at, director), [ours], 'the other projects were not revealed');
  }
  await assertLists(ready);
  assert.doesNotMatch(await (await request(ready, `/plan/${workshop.code}`)).text(), /\b12,?000\b/);
  assert.equal((await verified(workshop, '--key', (await readJson(workshop, 'proof?entry=1')).key)).verdict, 'sound');
  await server.end();
  await assertLists((await emptyServer(t, data)).ready);
});

test('neither copy keeps quick questions or working groups, and one for the same group knows the last ranks', async (t) => {
  const { ready } = await emptyServer(t),
    first = await heldWorkshop(ready, 'Leather'),
    desk = await Facilitator.open(first);
  await desk.act('add', { what: poll('quick-lunch') });
  await holdVote(first, desk, 'quick-lunch', [{ choice: 'a' }]);
  desk.close();

  const ranks = {};
  for (const as of ['same-group', 'another-group']) {
    const copy = await create(ready, { copy: first.code, as }),
      agenda = await readJson(copy, 'agenda.json');
    assert.deepEqual(
      agenda.items.map(({ id, carries, options }) => [id, carries ?? options.map(({ text }) => text)]),
      [
        ['priorities', Object.values(THEMES)],
        ['groups', 'priorities'],
      ],
    );
    assert.equal((await call(copy, 'agenda.json', agenda)).status, 200); // as Keep my edits does after a rehearsal
    await holdClusterDay(copy);
    const projector = await Facilitator.open(copy, 'stage');
    ranks[as] = projector.welcome.workshop.items.find(({ id }) => id === 'priorities').previous?.ranks;
    projector.close();
  }
  assert.deepEqual(ranks, { 'same-group': { lab: 1, skills: 2, brand: 3 }, 'another-group': undefined });
});

test('priorities that came from ideas stay for the same group, take new ideas, and never reach another group', async (t) => {
  const day = await StrategyDay.open(t),
    { ready, code } = day.running;
  await day.findsPriorities();
  const same = await create(ready, { copy: code, as: 'same-group' }),
    another = await create(ready, { copy: same.code, as: 'another-group' });
  async function ballotOf(workshop) {
    const desk = await Facilitator.open(workshop),
      { carries, options = [] } = desk.welcome.workshop.items.find(({ id }) => id === 'priorities');
    desk.close();
    return [carries, options.length];
  }
  assert.deepEqual(await ballotOf(same), ['ideas', 4]);
  assert.deepEqual(await ballotOf(another), ['ideas', 0]);
});

test('a deadline that is moved stays in the adopted plan, and one that is corrected does not', async (t) => {
  const { ready } = await emptyServer(t),
    workshop = await heldWorkshop(ready, 'Leather', { projects: [[{ what: 'A tester', by: '2031-10' }]] }),
    desk = await Facilitator.open(workshop);
  t.after(() => desk.close());
  await desk.act('show', { view: 'plan' });
  let base = 0;
  async function deadlines() {
    const [{ by, adopted_by }] = (await readJson(workshop, 'projects')).workshops[0].projects,
      adopted = await (await request(ready, `/plan/${workshop.code}?lang=en&as=adopted`)).text();
    return [by, adopted_by, ...new Set(adopted.match(/(?<!In the workshop: )[A-Z][a-z]+ 203\d/g))];
  }
  async function corrected(set) {
    base = (await desk.act('project', { item: 'groups', option: '1-1', base, set })).entry;
    return deadlines();
  }
  async function movedTo(by) {
    await record(workshop, { changes: changesOf({ subject: 'project/groups/1/1-1' }, { by }), reason: 'Sample delay' });
    return deadlines();
  }
  assert.deepEqual(await corrected({ hidden: ['by'] }), [undefined, undefined]);
  assert.deepEqual(await corrected({ by: '2031-11', hidden: [] }), ['2031-11', undefined, 'November 2031']);
  await record(workshop, { approve: { number: 1, body: 'Sample board', date: '2026-01-15' } });
  for (const by of ['2032-04', '2032-06']) assert.deepEqual(await movedTo(by), [by, '2031-11', 'November 2031']);
});

test('only a copy for the same group has the participant list, on new cards', async (t) => {
  const { ready } = await emptyServer(t),
    { workshop, desk, cards } = await prepare(ready);
  desk.close();
  const [same, another] = await Promise.all(
    ['same-group', 'another-group'].map((as) => create(ready, { copy: workshop.code, as })),
  );
  assert.deepEqual((await readJson(same, 'roster')).rows, rows);
  const printed = (await readJson(same, 'cards')).cards;
  assert.equal(printed.length, cards.length);
  assert.notEqual(printed[0].code, cards[0].code);
  assert.deepEqual([(await readJson(another, 'roster')).rows, (await readJson(another, 'cards')).cards], [[], []]);
  assert.deepEqual(
    (await readJson(another, 'agenda.json')).branding,
    (await readJson(workshop, 'agenda.json')).branding,
  );
});

test('a watcher follows the projector or one vote, is not counted, and can neither act nor vote', async (t) => {
  const { ready } = await emptyServer(t),
    agenda = clusterAgenda('Leather'),
    workshop = await create(ready, { ...agenda, items: [...agenda.items, poll('next')] }),
    links = [await addWatchLink(ready, workshop), await addWatchLink(ready, workshop, { item: 'priorities' })],
    watch = (link) => connect(watched(ready, link), { role: 'stage' }),
    [following, fixed] = await Promise.all(links.map(watch)),
    desk = await Facilitator.open(workshop);
  t.after(() => [following, fixed, desk].forEach((one) => one.close()));
  await holdVote(workshop, desk, 'priorities', [{ points: { lab: 4, brand: 2 } }]);
  await desk.act('open', { item: 'next' });

  const shown = (watcher) => watcher.messages.findLast(({ type }) => type === 'welcome').workshop.stage.item;
  await until('the watcher follows', () => shown(following) === 'next');
  const late = await watch(links[1]);
  late.close();
  assert.deepEqual([shown(fixed), shown(late)], ['priorities', 'priorities']);
  assert.deepEqual(late.welcome.tallies[0].result.scores, { lab: 4, skills: 0, brand: 2 });
  assert.equal((await workshopAt(ready, workshop.code)).participants, 1);
  const staff = await Facilitator.open(workshop);
  staff.close();
  assert.deepEqual(staff.welcome.room.walls ?? [], []);
  for (const watcher of [following, fixed]) assert.ok(!JSON.stringify(watcher.messages).includes(`"${workshop.code}"`));

  const log = await (await call(workshop, 'log.jsonl')).text();
  for (const message of [
    { type: 'act', do: 'show', view: 'blank' },
    { type: 'cast', item: 'next', round: 1, ballot: { choice: 'a' } },
  ]) {
    const intruder = await watch(links[0]);
    intruder.send({ ...message, id: 'from-a-watcher' });
    await intruder.next(({ type }) => type === 'refused' || type === 'bye');
    intruder.close();
  }
  assert.equal(await (await call(workshop, 'log.jsonl')).text(), log);

  await api(ready, `workshops/${workshop.code}/watch-links/revoke`, { token: links[0].token });
  assert.equal((await following.next(({ type }) => type === 'bye')).reason, 'key-changed');
  assert.equal(fixed.socket.readyState, fixed.socket.OPEN);
  assert.deepEqual(await outcome(call(workshop, 'watch-links/revoke', links[0])), [404, 'unknown-link']);
});

test('only the watch page may be framed by another site', async (t) => {
  const { ready } = await emptyServer(t),
    workshop = await create(ready, clusterAgenda('Leather')),
    { token } = await addWatchLink(ready, workshop),
    { id } = await addLink(ready, 'viewer', 'all'),
    ancestors = async (path) =>
      /frame-ancestors ([^;]+)/.exec((await request(ready, path)).headers.get('content-security-policy'))?.[1];
  assert.equal(await ancestors(`/watch/${token}`), undefined);
  for (const path of ['/desk', `/workspace/${id}`, ...['/', '/stage/', '/desk/'].map((page) => page + workshop.code)])
    assert.match(await ancestors(path), /^'(none|self)'$/, path);
});

test('the joint report has the plans that its reader may see, and adds nothing up', async (t) => {
  const { ready } = await emptyServer(t),
    [leather, stone] = [await addWorkspace(ready, 'Leather'), await addWorkspace(ready, 'Stone')],
    held = ({ manager }, title, cost, more) =>
      heldWorkshop(using(ready, manager), title, {
        projects: [[{ what: `Work on ${title}`, by: '2020-01', cost }]],
        ...more,
      }),
    { code } = await held(leather, 'Shoes', '11000');
  await held(leather, 'Bags', '22000', { reveal: false });
  await held(stone, 'Marble', '44000', { money: 'ILS' });
  await holdClusterDay({
    listen: ready.listen,
    ...(await api(ready, 'workshops', { copy: code, id: 'trial', rehearsal: true })),
  });
  const get = (as, workspace = '') => admin(as, `projects.docx?lang=en&workspace=${workspace}`),
    text = async (...wanted) =>
      wordText(Buffer.from(await (await get(...wanted)).arrayBuffer())).replace(/\p{Cf}/gu, ''),
    costs = (report) =>
      [...report.matchAll(/^\| \d\. (\S+).*\| (.*) \|$/gm)].map(([, name, cost]) => `${name} ${cost}`).sort(),
    whole = await text(ready),
    viewed = await text(using(ready, leather.viewer));
  assert.deepEqual(costs(whole), ['Bags 22,000 EUR', 'Marble 44,000 ILS', 'Shoes 11,000 EUR']);
  assert.doesNotMatch(whole, /33,000|77,000/);
  assert.match(whole, /Work on Bags\nOverdue/);
  assert.deepEqual(costs(await text(ready, stone.id)), ['Marble 44,000 ILS']);
  assert.deepEqual(costs(viewed), ['Bags –', 'Shoes 11,000 EUR']);
  assert.doesNotMatch(viewed, /Marble|Work on Bags|22,000/);
  assert.equal((await get(using(ready, leather.manager), stone.id)).status, 403);
});
