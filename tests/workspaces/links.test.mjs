// The life of workspaces and access links: revoking, moving, importing, backups and the command line.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';

import { connect, Connection } from '../support/client.mjs';
import { admin, call, create, outcome, readJson } from '../support/http.mjs';
import { runAsync, scratchFolder } from '../support/program.mjs';
import { emptyServer, listed, open, prepare, save, workshopAt } from '../transfer/workshops.mjs';
import { addLink, addWatchLink, addWorkspace, api, clusterAgenda, using, watched } from './programme.mjs';

const byeOf = async (connection) => (await connection.next(({ type }) => type === 'bye')).reason;

test('revoking a manager replaces the keys that they saw and ends their connections, and cards stay valid', async (t) => {
  const { ready } = await emptyServer(t),
    [leather, stone] = [await addWorkspace(ready, 'Leather'), await addWorkspace(ready, 'Stone')],
    { workshop, desk, cards } = await prepare(using(ready, leather.manager)),
    untouched = await create(using(ready, stone.manager), clusterAgenda('Stone')),
    watcher = await connect(watched(ready, await addWatchLink(ready, workshop)), { role: 'stage' }),
    file = await save(using(ready, leather.manager), workshop.code);
  await desk.act('open', { item: 'priorities' });

  await api(ready, 'links/revoke', { id: leather.manager.id });
  assert.deepEqual([await byeOf(desk.connection), await byeOf(watcher)], ['key-changed', 'key-changed']);
  assert.deepEqual(await outcome(admin(using(ready, leather.manager), 'workshops')), [401, 'wrong-key']);
  assert.deepEqual((await workshopAt(ready, untouched.code)).keys, untouched.keys);
  assert.equal((await listed(using(ready, leather.viewer))).length, 1);
  const voter = await connect(workshop, { card: cards[0].code });
  t.after(() => voter.close());
  assert.equal(voter.welcome.you.group, 'makers');

  await open(ready, file);
  assert.deepEqual(await outcome(call(workshop, 'cards')), [401, 'wrong-key'], 'an old file brings no key back');
  assert.deepEqual((await readJson(await workshopAt(ready, workshop.code), 'cards')).cards.length, cards.length);
});

test('a manager cannot copy, import over, move or place a workshop outside their workspace', async (t) => {
  const { ready } = await emptyServer(t),
    [leather, stone] = [await addWorkspace(ready, 'Leather'), await addWorkspace(ready, 'Stone')],
    theirs = await create(using(ready, leather.manager), clusterAgenda('Leather')),
    manager = using(ready, stone.manager),
    own = await create(manager, clusterAgenda('Stone'));
  for (const [route, body] of [
    ['workshops', { copy: theirs.code }],
    ['workshops', { copy: theirs.code, rehearsal: true }],
    [`workshops?workspace=${leather.id}`, clusterAgenda('Planted')],
    [`workshops/${own.code}/details`, { workspace: leather.id }],
  ])
    assert.deepEqual(await outcome(admin(manager, route, body)), [403, 'no-access'], route);
  const file = await save(ready, theirs.code);
  assert.equal((await open(manager, file)).error.reason, 'file-code-taken');

  const copy = await open(manager, file, { copy: true }),
    beside = await api(manager, `workshops?beside=${theirs.code}`, clusterAgenda('Beside'));
  assert.deepEqual((await listed(manager)).map(({ code }) => code).sort(), [own.code, copy.code, beside.code].sort());
  assert.equal((await workshopAt(ready, theirs.code)).workspace, leather.id);

  await api(ready, `workshops/${theirs.code}/details`, { workspace: stone.id });
  assert.deepEqual(await listed(using(ready, leather.manager)), []);
  assert.deepEqual(await outcome(call(theirs, 'cards')), [401, 'wrong-key'], 'the old manager knew this key');
});

test('a workshop that is moved takes its rehearsal along, and no other copy', async (t) => {
  const { ready } = await emptyServer(t),
    [leather, stone] = [await addWorkspace(ready, 'Leather'), await addWorkspace(ready, 'Stone')],
    manager = using(ready, leather.manager),
    codesOf = async (link) => (await listed(using(ready, link))).map(({ code }) => code).sort(),
    original = await create(manager, clusterAgenda('Leather')),
    rehearsal = await create(manager, { copy: original.code, rehearsal: true }),
    copy = await create(manager, { copy: original.code });
  await api(ready, `workshops/${original.code}/details`, { workspace: stone.id });
  assert.deepEqual(await codesOf(leather.manager), [copy.code]);
  assert.deepEqual(await codesOf(stone.manager), [original.code, rehearsal.code].sort());
  assert.deepEqual(await outcome(call(rehearsal, 'cards')), [401, 'wrong-key']);
});

test('wrong requests are refused with their cause', async (t) => {
  const { ready } = await emptyServer(t),
    { id } = await addWorkspace(ready, 'Leather'),
    { code } = await create(ready, clusterAgenda('Leather'));
  for (const [route, body, reason] of [
    ['workspaces', { name: ' ' }, 'label-invalid'],
    ['workspaces', { name: 'Leather' }, 'workspace-name-taken'],
    ['workspaces/delete', { id }, 'workspace-in-use'],
    ['workspaces/delete', { id: 'default' }, 'workspace-is-default'],
    ['links', { role: 'manager', workspace: 'all', label: 'x' }, 'manager-needs-workspace'],
    ['links', { role: 'viewer', workspace: 'nowhere', label: 'x' }, 'unknown-workspace'],
    ['links', { role: 'viewer', workspace: null, label: 'x' }, 'bad-message'],
    ['links', { role: 'admin', workspace: id, label: 'x' }, 'bad-message'],
    ['links/revoke', { id: '00000000' }, 'unknown-link'],
    [`workshops/${code}/details`, { planned: '2027-02-30' }, 'bad-message'],
    [`workshops/${code}/watch-links`, { label: 'x', item: 'nothing' }, 'unknown-item'],
  ])
    assert.equal((await outcome(admin(ready, route, body)))[1], reason, `${route} ${JSON.stringify(body)}`);
});

test('a backup keeps workspaces, links and dates, and a workshop file only the date', async (t) => {
  const { ready, data } = await emptyServer(t),
    leather = await addWorkspace(ready, 'الجلود'),
    revoked = await addLink(ready, 'viewer', 'all'),
    workshop = await api(using(ready, leather.manager), 'workshops?planned=2027-03-15', clusterAgenda('Leather')),
    link = await addWatchLink(ready, workshop),
    copy = join(scratchFolder().path, 'copy');
  await api(ready, 'links/revoke', { id: revoked.id });
  const { code, stderr } = await runAsync(['backup', copy, '--data', data]);
  assert.equal(code, 0, stderr);

  const [{ ready: restored }, { ready: elsewhere }] = await Promise.all([emptyServer(t, copy), emptyServer(t)]);
  assert.deepEqual(
    await api(using(restored, leather.manager), 'workshops'),
    await api(using(ready, leather.manager), 'workshops'),
  );
  assert.equal((await admin(using(restored, revoked), 'workshops')).status, 401);
  (await connect(watched(restored, link), { role: 'stage' })).close();

  await open(elsewhere, await save(ready, workshop.code));
  const [{ workspace, planned }] = await listed(elsewhere);
  assert.deepEqual([workspace, planned], ['default', '2027-03-15']);
  assert.equal(await byeOf(await Connection.open(watched(elsewhere, link), { role: 'stage' })), 'wrong-key');
});

test('the command line creates, moves and revokes', async (t) => {
  const { ready, data, server } = await emptyServer(t),
    workshop = await create(ready, clusterAgenda('Leather')),
    sawt = (...args) => runAsync([...args, '--data', data]);
  assert.match((await sawt('workspaces', '--add', 'Leather')).stderr, /use its start page/);
  await server.end();

  const id = (await sawt('workspaces', '--add', 'Leather')).stdout.trim();
  await sawt('workspaces', '--move', workshop.code, '--to', 'Leather');
  assert.match((await sawt('workspaces')).stdout, new RegExp(`${id}  Leather\n  workshops: ${workshop.code}\n`));
  const added = async (label) => {
    const { stdout } = await sawt('links', '--add', label, '--role', 'manager', '--workspace', 'Leather');
    return { id: stdout.split(' ')[0], key: /#key=(\S+)/.exec(stdout)[1] };
  };
  const [leaving, staying] = [await added('Leaving'), await added('Staying')];
  assert.equal((await sawt('links', '--revoke', leaving.id)).code, 0);
  assert.doesNotMatch((await sawt('links')).stdout, /Leaving/);

  const { ready: again } = await emptyServer(t, data),
    [{ code, keys }] = await listed(using(again, staying));
  assert.equal(code, workshop.code);
  assert.notEqual(keys.facilitator, workshop.keys.facilitator);
  assert.equal((await admin(using(again, leaving), 'workshops')).status, 401);
});
