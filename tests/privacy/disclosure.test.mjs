// The disclosure policy as a property of the whole program. Two workshops get the same random day and differ only in secrets.
// Whoever must not learn them gets the same from both, on sockets and on every route, apart from hashes, nonces and times.

import assert from 'node:assert/strict';
import { after, before, describe } from 'node:test';

import { chances } from '../kill/chance.mjs';
import { assistantKey } from '../support/assistant.mjs';
import { test } from '../support/long_cases.mjs';
import { Server } from '../support/server.mjs';
import { addLink, addWatchLink, addWorkspace, api } from '../workspaces/programme.mjs';
import { mustSucceed, nameOf, parseRoutes, routes } from './routes.mjs';
import { Twins } from './twins.mjs';
import { agendaOf, WorkshopDay } from './workshop_day.mjs';
import { copyData, World } from './world.mjs';

const seed = Number(process.env.SAWT_SEED ?? 1);
const ROOM = ['public', 'voter', 'tablet', 'projector'];
const LINKS = ['viewer', 'watcher', 'fixed watcher', 'other manager'];

const is_full = process.env.SAWT_FULL === '1';

/**
 * The facilitator can get all that the others can. Unless the run is full, a case has only the `parts` of the day that concern it.
 * @type {{secrets: import('./workshop_day.mjs').Secret[], audiences: string[], parts?: string[], has_cards?: boolean, shares_template?: boolean, saves_file?: boolean}[]}
 */
const CASES = [
  {
    secrets: ['unrevealed ballots', 'secret ballots', 'pending questions', 'hidden answers', 'speaker notes', 'names'],
    audiences: [...ROOM, ...LINKS],
    has_cards: seed % 2 === 0,
  },
  {
    secrets: ['unrevealed ballots', 'secret ballots', 'speaker notes', 'names'],
    audiences: ['assistant'],
    parts: ['priorities', 'election'],
  },
  { secrets: ['card on a phone'], audiences: ['facilitator'], parts: [], has_cards: true },
  { secrets: ['card on the tablet'], audiences: ['facilitator'], parts: ['questions'], has_cards: true },
  { secrets: ['name behind a ballot'], audiences: ['facilitator'], parts: ['priorities'] },
  { secrets: ['secret ballots'], audiences: ['organiser', 'facilitator'], parts: ['election'] },
  {
    secrets: ['authors of reasons'],
    audiences: ['organiser', 'facilitator', ...ROOM],
    parts: ['reasons'],
    saves_file: true,
  },
  {
    secrets: ['plan drafts'],
    audiences: [...ROOM, 'assistant', ...LINKS.filter((link) => link !== 'viewer')],
    parts: ['drafts'],
  },
  {
    secrets: ['unrevealed projects'],
    audiences: ['public', 'voter', 'tablet', 'assistant', ...LINKS],
    parts: ['projects'],
  },
  {
    secrets: ['unrevealed ballots', 'pending questions', 'hidden answers', 'names'],
    audiences: ['public'],
    parts: ['ideas', 'projects', 'questions'],
    shares_template: true,
  },
];

const servers = [],
  workshops = [],
  succeeded = new Set();

before(async () => {
  const options = ['--public-url', 'http://vote.example.org', '--messages-per-10s', '100000', '--phone-tallies', '10'];
  servers.push(...(await Promise.all([0, 1].map(() => Server.start(null, options)))));
  const { ready } = servers[0],
    other = await addWorkspace(ready, 'Another cluster');
  // The cases run at the same time, so each has a workspace: a viewer's lists then hold only its workshop.
  for (const [index, { has_cards = false }] of CASES.entries()) {
    const { id } = await api(ready, 'workspaces', { name: `Case ${index}` }),
      made = await api(ready, `workshops?workspace=${id}`, agendaOf(has_cards));
    const links = {
      viewer: (await addLink(ready, 'viewer', id)).key,
      'other manager': other.manager.key,
      watcher: (await addWatchLink(ready, made)).token,
      'fixed watcher': (await addWatchLink(ready, made, { item: 'priorities' })).token,
      spare: (await addWatchLink(ready, made)).token,
    };
    made.keys.assistant = await assistantKey({ listen: ready.listen, ...made });
    workshops.push({ ...made, links });
  }
  await copyData(servers);
});
after(() => Promise.all(servers.map((server) => server.stop())));

/** A template has the speaker notes, but nothing that came from participants. @returns {import('./audiences.mjs').Probe[]} */
function templateProbes() {
  const probe = (method, path, keyOf, body) => ({
    name: path,
    async ask(world) {
      const answer = await world.http(method, `/api/workshops/CODE/${path}`, { key: keyOf(world), body });
      assert.match(answer.text, /Sample carried/);
      return answer;
    },
  });
  return [
    probe('POST', 'file', () => servers[0].ready.admin_key, { template: true }),
    probe('GET', 'agenda.json?as=template', ({ keys }) => keys.organiser),
  ];
}

/** It has the whole log, and the secret behind the pseudonyms. @type {import('./audiences.mjs').Probe} */
const FILE_PROBE = {
  name: 'file',
  async ask(world) {
    const answer = await world.http('POST', '/api/workshops/CODE/file', { key: servers[0].ready.admin_key, body: {} });
    assert.match(answer.text, /reason 7/);
    return answer;
  },
};

describe(`with SAWT_SEED=${seed}, two workshops look the same although they differ in`, { concurrency: true }, () => {
  for (const [index, { secrets, audiences, parts, has_cards = false, shares_template, saves_file }] of CASES.entries())
    test(secrets.join(', '), { long: index > 0 }, async (t) => {
      const random = chances(seed * 100 + index),
        worlds = servers.map(({ port }, at) => new World(at, port, structuredClone(workshops[index]))),
        twins = new Twins(worlds, audiences, random.in(0.5));
      t.after(() => worlds.forEach((world) => world.close()));
      await new WorkshopDay(twins, secrets, has_cards, random).run(is_full ? undefined : parts);
      if (shares_template) for (const probe of templateProbes()) await twins.compare('whoever gets a template', probe);
      if (saves_file) await twins.compare('whoever gets the workshop file', FILE_PROBE);
      try {
        await twins.finish();
      } finally {
        twins.succeeded.forEach((route) => succeeded.add(route));
      }
    });
});

describe('the route table', () => {
  test('has no route that was only refused', { long: true }, () => {
    const refused = routes.filter((route) => mustSucceed(route) && !succeeded.has(nameOf(route))).map(nameOf);
    assert.deepEqual(refused, [], 'give these a request that succeeds, in EXAMPLES of audiences.mjs');
  });

  test('cannot have a row that the test overlooks', () => {
    const table = (row) => `api::route_table() {\n  {get, "/a", anyone, &api::a},\n  ${row}\n}`;
    assert.equal(
      parseRoutes(table('{post, workshop + "new", voter, &api::b},'), ['log'])[1].path,
      '/api/workshops/CODE/new',
    );
    assert.throws(() => parseRoutes(table('{get, computed_path, anyone, &api::b},'), ['log']), /unknown form/);
  });
});
