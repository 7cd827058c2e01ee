// Every route and socket role, with every kind of link. A new route fails here until it is listed under who may use it.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { upload } from '../images/client.mjs';
import { hashOf, jpeg } from '../images/jpeg.mjs';
import { nameOf, routes } from '../privacy/routes.mjs';
import { assistantKey } from '../support/assistant.mjs';
import { Connection } from '../support/client.mjs';
import { request } from '../support/http.mjs';
import { Server } from '../support/server.mjs';
import { addLink, addWatchLink, addWorkspace, api, heldWorkshop, using, watched } from './programme.mjs';

const READERS = ['manager', 'viewer', 'director'];
const names = (text) => text.trim().split(/,\s+/);

/**
 * The links that a route admits, for a workshop of their own workspace. The others are refused. A route without a workshop also
 * admits the same roles of another workspace, and answers with what is theirs.
 */
const DECLARED = [
  [
    READERS,
    names(
      'GET /api/workshops, GET /api/projects, GET /api/projects.docx, GET projects, GET revealed, GET strategy, GET register',
    ),
  ],
  [
    ['manager'],
    names(`POST /api/workshops, POST /api/import/upload, POST /api/import/apply, POST /api/import/cancel, POST delete, POST file,
      POST details, POST projects, POST strategy, POST register, GET decisions, POST decisions,
      GET watch-links, POST watch-links, POST watch-links/revoke`),
  ],
  [['assistant'], names('GET questions')],
  [['watcher'], ['GET /api/watch/*']],
  // For the admin key alone.
  [
    [],
    names(`GET /metrics, GET /api/access, POST /api/workspaces, POST /api/workspaces/delete, POST /api/links,
      POST /api/links/revoke, GET /api/connection, POST /api/connection/address,
      GET /api/online, POST /api/online, POST /api/sample, GET /api/app/backup.zip`),
  ],
  // For the workshop's own keys, which a manager gets with the list of workshops.
  [
    [],
    names(`POST agenda.json, POST archive, POST unarchive, POST keys, GET roster, POST roster, GET attendance.xlsx, POST images,
      POST assistant-link, POST assistant-link/revoke, GET cards, GET results, GET round, GET ballots, GET agenda.json, GET log.jsonl, GET log.csv,
      GET plan.docx`),
  ],
];

/** A link gets from these what any wrong key gets. */
const IGNORES_LINKS =
  names(`GET /api/number, GET /plan/CODE, GET /test, GET /CODE, GET /plain/CODE, GET images/*, POST hello,
  POST cast, POST questions, GET checkpoint, GET proof, GET consistency, GET transfers, GET export-progress, GET *,
  GET /api/app, GET /api/app/open, POST /api/app/quit, POST /api/app/restore/upload,
  POST /api/app/restore/check, POST /api/app/restore/apply, POST /api/app/restore/cancel`);

const shortName = (route) => nameOf(route).replace('/api/workshops/CODE/', '');
const image = jpeg(1);
let server, workshop, keys, revoked_tokens;

before(async () => {
  server = await Server.start(null, ['--messages-per-10s', '100000']);
  const { ready } = server,
    [own, other] = [await addWorkspace(ready, 'Leather'), await addWorkspace(ready, 'Stone')],
    first = await heldWorkshop(using(ready, own.manager), 'Leather day'),
    revoked = {
      'revoked manager': await addLink(ready, 'manager', own.id),
      'revoked viewer': await addLink(ready, 'viewer', own.id),
      'revoked director': await addLink(ready, 'viewer', 'all'),
    },
    dropped_assistant = await assistantKey({ listen: ready.listen, ...first }),
    dropped = await addWatchLink(ready, first);
  for (const { id } of Object.values(revoked)) await api(ready, 'links/revoke', { id });
  workshop = { listen: ready.listen, ...(await server.workshops())[0] };
  await upload(workshop, image);
  const elsewhere = await heldWorkshop(using(ready, other.manager), 'Stone day'),
    ended = await addWatchLink(ready, workshop);
  await api(ready, `workshops/${workshop.code}/watch-links/revoke`, { token: ended.token });
  revoked_tokens = { 'revoked watcher': ended.token, 'watcher of a revoked manager': dropped.token };
  keys = {
    manager: own.manager.key,
    viewer: own.viewer.key,
    director: (await addLink(ready, 'viewer', 'all')).key,
    watcher: (await addWatchLink(ready, workshop)).token,
    assistant: await assistantKey(workshop),
    'other assistant': await assistantKey({ listen: ready.listen, ...elsewhere }),
    'assistant of a revoked manager': dropped_assistant,
    'other manager': other.manager.key,
    'other viewer': other.viewer.key,
    'other watcher': (await addWatchLink(ready, elsewhere)).token,
    'forged manager': own.viewer.key.replace('viewer', 'manager'),
    ...Object.fromEntries(Object.entries(revoked).map(([name, { key }]) => [name, key])),
    ...Object.fromEntries(Object.entries(first.keys).map(([role, key]) => [`revoked manager's ${role} key`, key])),
    ...revoked_tokens,
  };
});
after(() => server.stop());

async function ask({ method, path }, key) {
  const rest = path.startsWith('/api/watch/') ? `${key}/images/${hashOf(image)}` : hashOf(image),
    address = `${path.replace('CODE', workshop.code).replace('*', rest)}?item=priorities&round=1&format=abif`,
    answer = await request(workshop, address, { key, method, body: method === 'POST' ? '{}' : undefined });
  return { status: answer.status, text: await answer.text() };
}

/** Downloads share one row of the route table. */
const admitted = (route) =>
  route.handler === 'download' ? [] : DECLARED.find(([, list]) => list.includes(shortName(route)))?.[0];

test('the access of every route is declared here', () => {
  const undeclared = routes.filter((route) => !admitted(route) && !IGNORES_LINKS.includes(shortName(route)));
  assert.deepEqual(undeclared.map(shortName), []);
  const known = routes.map(shortName);
  assert.deepEqual(
    [...DECLARED.flatMap(([, list]) => list), ...IGNORES_LINKS].filter((name) => !known.includes(name)),
    [],
  );
});

test('a route admits the declared links and no other', async () => {
  for (const route of routes.filter(admitted)) {
    const expected = admitted(route),
      got = [];
    for (const [name, key] of Object.entries(keys)) {
      const { status, text } = await ask(route, key);
      if (status !== 401 && status !== 403 && !(name === 'other watcher' && status === 404)) got.push(name);
      if (!name.startsWith('other')) continue;
      for (const secret of ['Leather', ...Object.values(workshop.keys)])
        assert.ok(!text.includes(secret), `${name} learns ${secret} from ${shortName(route)}`);
    }
    const is_general = !route.path.includes('CODE') && route.role !== 'watcher',
      others = is_general ? expected.map((name) => `other ${name}`).filter((name) => name in keys) : [];
    assert.deepEqual(got, [...expected, ...others], shortName(route));
  }
});

test('the other routes answer a link as they answer a wrong key', async () => {
  const comparable = ({ status, text }) => [status, status < 300 ? '' : text];
  // One route at a time: on a busy machine, hundreds of connections stay silent until the server closes them.
  for (const route of routes.filter((each) => !admitted(each)))
    await Promise.all(
      Object.entries(keys).map(async ([name, key]) => {
        const answers = await Promise.all([key, 'a'.repeat(key.length)].map((shown) => ask(route, shown)));
        assert.deepEqual(...answers.map(comparable), `${name}: ${shortName(route)}`);
      }),
    );
});

test("a viewer gets no key, and a manager only its own workshops'", async () => {
  const list = async (name) => (await api(using(server.ready, { key: keys[name] }), 'workshops')).workshops;
  const summary = async (name) => (await list(name)).map((one) => [one.title, 'keys' in one]).sort();
  assert.deepEqual(await summary('viewer'), [['Leather day', false]]);
  assert.deepEqual(await summary('other manager'), [['Stone day', true]]);
  assert.deepEqual(await summary('director'), [
    ['Leather day', false],
    ['Stone day', false],
  ]);
});

async function firstMessage(target, hello) {
  const connection = await Connection.open(target, hello),
    message = await connection.next();
  connection.close();
  return message;
}

test("no link opens another role of the workshop's socket", async () => {
  for (const role of ['facilitator', 'stage', 'organiser']) {
    assert.equal((await firstMessage(workshop, { role, key: workshop.keys[role] })).role, role);
    for (const [name, key] of Object.entries(keys))
      assert.equal((await firstMessage(workshop, { role, key })).reason, 'wrong-key', `${name} as ${role}`);
  }
  // With a key, a voter is the shared tablet.
  for (const [name, key] of Object.entries(keys))
    assert.equal((await firstMessage(workshop, { role: 'voter', key })).reason, 'wrong-key', `${name} as the tablet`);
});

test("only the assistant's link opens the assistant's role", async () => {
  for (const [name, key] of Object.entries({
    ...keys,
    none: '',
    stage: workshop.keys.stage,
    organiser: workshop.keys.organiser,
  })) {
    const { role, reason } = await firstMessage(workshop, { role: 'assistant', key });
    assert.equal(role ?? reason, name === 'assistant' ? 'assistant' : 'wrong-key', name);
  }
});

test('only a current watch link opens the watch socket, and never in another role', async () => {
  for (const [name, token] of Object.entries(keys)) {
    const { role, reason } = await firstMessage(watched(workshop, { token }), { role: 'stage' });
    assert.equal(role ?? reason, ['watcher', 'other watcher'].includes(name) ? 'watcher' : 'wrong-key', name);
  }
  for (const role of ['voter', 'facilitator', 'organiser', 'stage']) {
    const answer = await firstMessage(watched(workshop, { token: keys.watcher }), { role, key: workshop.keys[role] });
    assert.ok(answer.type === 'bye' || answer.role === 'watcher', role);
  }
});
