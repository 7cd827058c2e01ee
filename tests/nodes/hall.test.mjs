// Many nodes are one hall: whatever is done at one holds at every other, at once for whoever asks.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { createHmac } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { promisify } from 'node:util';

import { fetchEncrypted } from '../../web/shared/channel.js';
import { raceForKeys } from '../cli/key_race.mjs';
import { Caller } from '../faults/caller.mjs';
import { entriesOf, Ledger } from '../kill/ledger.mjs';
import { Visitor } from '../plain/visitor.mjs';
import { sampleAgenda } from '../support/agenda.mjs';
import { connect } from '../support/client.mjs';
import { admin, get, request } from '../support/http.mjs';
import { runAsync, scratchFolder } from '../support/program.mjs';
import { until } from '../support/until.mjs';
import { addLink, addWatchLink, addWorkspace, api, using, watched } from '../workspaces/programme.mjs';
import { Databases, standbyNames, tool } from './databases.mjs';
import { deskAt, guest, startNodes, stopNodes, voterAt } from './nodes.mjs';

describe('three nodes', () => {
  let databases, nodes;
  before(async () => {
    databases = await Databases.start({ servers: 2 });
    nodes = await startNodes(databases, 3);
  });
  after(async () => {
    await stopNodes(nodes);
    await databases.stop();
  });

  /** A workshop that is made at the first node; the others have not heard of it yet. */
  async function workshop(vote = {}) {
    const { listen, admin_key } = nodes[0].ready,
      body = JSON.stringify({
        ...sampleAgenda,
        settings: { group_limit: 1 },
        items: [{ ...sampleAgenda.items[1], ...vote }],
      }),
      made = await until('a workshop is made', async () => {
        const answer = await request({ listen }, '/api/workshops', { key: admin_key, body });
        return answer.ok && answer.json();
      });
    for (const { ready } of nodes) ready.workshops = [made];
  }
  const entries = async (node) =>
    entriesOf((await node.read('log.jsonl')).text)
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
  const round = async (node) => JSON.parse((await node.read('results')).text).items[0]?.rounds[0];

  test('keep the contract of every log', async () => {
    const env = { ...process.env, SAWT_TEST_DATABASE: databases.address() },
      { stdout } = await promisify(execFile)(process.env.SAWT_CONTRACT, ['-#', '[#log_contract_test],[shared]'], {
        env,
      });
    assert.match(stdout, /All tests passed/);
  });

  test('that start together with one agenda make one workshop, whose keys are in no dump', async () => {
    for (const { ready } of nodes) assert.deepEqual(ready.workshops, [nodes[0].workshop]);
    const dump = await tool('pg_dump', ...databases.primary.words, '-n', 'sawt', 'sawt'),
      has = (text) => dump.includes(text) || dump.includes(Buffer.from(text).toString('hex'));
    assert.equal(has(sampleAgenda.title), true);
    assert.deepEqual(Object.values(nodes[0].workshop.keys).filter(has), []);
  });

  test('find the primary in a host list from the environment or a service file', async () => {
    const ports = [...databases.standbys, databases.primary].map(({ port }) => port).join(),
      hosts = '127.0.0.1,127.0.0.1',
      services = join(scratchFolder().path, 'services');
    writeFileSync(services, `[votes]\nhost=${hosts}\nport=${ports}\n`);
    for (const [query, env] of [
      ['', { PGHOST: hosts, PGPORT: ports }],
      ['?service=votes', { PGSERVICEFILE: services }],
    ]) {
      const { code, stderr } = await runAsync(
        ['keys', '--data', nodes[0].data, '--log', `postgres://sawt@/sawt${query}`],
        env,
      );
      assert.equal(code, 0, stderr);
    }
  });

  test('warn when a wildcard replaces the names of the standbys, and go on saving', async () => {
    const warned = () => /synchronous_standby_names contains \*/.test(nodes[0].life.stderr);
    assert.equal(warned(), false);
    await databases.primary.set('synchronous_standby_names', 'ANY 1 (*)');
    await until('a node warns', warned);
    await nodes[0].saves();
    await databases.primary.set('synchronous_standby_names', standbyNames);
  });

  test('serve the plain form in turns', async (t) => {
    await workshop();
    const desk = await deskAt(t, nodes[0]);
    await desk.act('open', 'one');
    const visitor = new Visitor();
    let turn = 0;
    Object.defineProperty(visitor, 'port', { get: () => nodes[++turn % 3].ready.listen.split(':')[1] });
    let paper = await (await visitor.open(`/plain/${nodes[0].workshop.code}`)).send();
    if (paper.view === 'group') paper = await paper.send({ group: sampleAgenda.groups[0].id });
    const codes = [];
    for (const choice of 'aabaa')
      codes.push(await until('a receipt', async () => (await paper.send({ choice })).code('receipt')));
    assert.deepEqual(
      codes.map((code) => codes.indexOf(code)),
      [0, 0, 2, 3, 3],
    );
    await desk.act('close', 'one');
    assert.deepEqual(
      (await entries(nodes[1])).filter(({ item }) => item).map(({ type, ballot }) => ballot?.choice ?? type),
      ['open', 'sealed', 'sealed', 'sealed', 'close', 'a'],
    );
  });

  test('list a workshop that was held at another node, and clear it with a reset', async (t) => {
    await workshop();
    const desk = await deskAt(t, nodes[0]),
      { ready, workshop: made } = nodes[2];
    const isListed = (state, participants) =>
      until(`it is listed as ${state}`, async () => {
        const { workshops } = await (await admin(ready, 'workshops')).json();
        return workshops.some(
          (one) => one.code === made.code && one.state === state && one.participants === participants,
        );
      });
    await desk.act('open', 'one');
    await (await voterAt(t, nodes[1])).cast('one', { choice: 'a' });
    await isListed('running', 1);
    await desk.act('close', 'one');
    await isListed('held', 1);
    await desk.act('reset');
    await isListed('draft', 0);
  });

  test('have the same plan fields, and refuse the second of two edits of one field', async () => {
    await workshop();
    const save = ({ ready, workshop: { code, keys } }, value) =>
      request(ready, `/api/workshops/${code}/register`, {
        key: keys.facilitator,
        body: JSON.stringify({ base: 0, set: { changes: [{ subject: 'strategy', field: 'vision', value }] } }),
      });
    assert.equal((await save(nodes[0], 'رؤية')).status, 200);
    assert.equal((await (await save(nodes[1], 'Another')).json()).error.reason, 'overtaken');
    assert.equal(JSON.parse((await nodes[2].read('register')).text).strategy.vision, 'رؤية');
  });

  test('first look, then answer: a new workshop, the newest ballot and its proof are at every node', async (t) => {
    await workshop();
    await (await deskAt(t, nodes[1])).act('open', 'one');
    const phone = await voterAt(t, nodes[2]);
    for (const choice of 'abcdabcd') {
      const { entry, leaf } = await phone.cast('one', { choice }),
        [proof, again] = await Promise.all([
          nodes[0].read(`proof?entry=${entry}`, ''),
          voterAt(t, nodes[1], phone.welcome.you.token),
        ]);
      assert.equal(JSON.parse(proof.text).leaf, leaf);
      assert.equal(again.welcome.mine.one.entry, entry);
      again.leave();
    }
    const { number } = JSON.parse((await get(nodes[0].ready, '/api/number')).text),
      { code, keys } = nodes[0].workshop,
      ticket = createHmac('sha256', keys.organiser)
        .update(`${number}\nGET\n/api/workshops/${code}/results`)
        .digest('base64url');
    assert.equal(
      (await nodes[1].read('results', `${number}.${ticket}`)).status,
      200,
      'the number of one is good at another',
    );
  });

  test('the channel works on every node, and with the key and number of another', async (t) => {
    await workshop();
    await (await deskAt(t, nodes[0])).act('open', 'one');
    const { code } = nodes[0].workshop;
    let offer = JSON.parse((await get(nodes.at(-1).ready, '/api/number')).text);
    for (const { ready } of nodes) {
      const phone = await connect({ ...ready, code }, { group: 'makers' }, { encrypts: true });
      t.after(phone.close);
      const { entry } = await phone.cast('one', { choice: 'b' }),
        answer = await fetchEncrypted(
          phone.welcome.you.token,
          `http://${ready.listen}/api/workshops/${code}/hello`,
          { method: 'POST', body: '{"role":"voter"}' },
          { offer, onOffer: (next) => (offer = next) },
        );
      assert.equal((await answer.json()).mine.one.entry, entry);
    }
  });

  test('a phone without a socket asks another node each time, and misses nothing', async (t) => {
    await workshop();
    const desk = await deskAt(t, nodes[0]),
      hello = async ({ ready, workshop: { code } }, { entry, tag } = {}) => {
        const body = JSON.stringify({ role: 'voter', entry, tag }),
          answer = await request(ready, `/api/workshops/${code}/hello`, { key: 'ab'.repeat(16), body });
        return answer.json();
      };
    let welcome = await hello(nodes[1]);
    for (const [node, deed, status] of [
      [2, 'open', 'open'],
      [1, 'close', 'closed'],
    ]) {
      const held = hello(nodes[node], welcome);
      await desk.act(deed, 'one');
      welcome = await held;
      assert.equal(welcome.workshop.items[0].status, status);
    }
  });

  test('add up who is here, and a countdown closes a secret vote once, whose ballots are opened once', async (t) => {
    await workshop({ secrecy: 'secret' });
    const desk = await deskAt(t, nodes[0]);
    const phones = await Promise.all([...nodes, ...nodes].map((node) => voterAt(t, node)));
    await desk.act('open', 'one');
    await Promise.all(phones.map((phone) => phone.hears('change', (change) => change.do === 'open')));
    for (const phone of phones.slice(0, 4)) await phone.cast('one', { choice: 'b' });
    await desk.hears('room', ({ connected, voted }) => connected === 6 && voted === 4);
    const elsewhere = await voterAt(t, nodes[1], phones[0].welcome.you.token);
    const replacement = await elsewhere.cast('one', { choice: 'c' });
    assert.equal((await phones[0].hears('receipt', ({ entry }) => entry === replacement.entry)).ballot, undefined);
    await desk.act('countdown', 'one', { seconds: 1, then: 'close' });
    for (const node of nodes) {
      const { result, voters } = await until('there is a result', () => round(node));
      assert.deepEqual([result.scores, voters], [{ a: 0, b: 3, c: 1, d: 0 }, 6]);
    }
    const types = (await entries(nodes[2])).map(({ type }) => type);
    assert.deepEqual(types.slice(types.indexOf('close')), ['close', 'opened', 'opened', 'opened', 'opened']);
  });

  test('change the keys once, whoever asks at all of them, and send away every desk that had the old ones', async (t) => {
    await workshop();
    const desks = await Promise.all(nodes.map((node) => deskAt(t, node))),
      servers = [...nodes, ...nodes].map(({ ready }) => ready),
      { keys } = nodes[0].workshop;
    keys.facilitator = await raceForKeys(servers, nodes[0].workshop);
    for (const desk of desks) await desk.hears('bye', ({ reason }) => reason === 'key-changed');
    for (const node of nodes) await deskAt(t, node);
  });

  test('leave out the latecomers of all of them', async (t) => {
    await workshop({ secrecy: 'named' });
    const desk = await deskAt(t, nodes[0]),
      personAt = (node) => guest(t, node, { role: 'voter', group: 'makers', name: 'Sample person' });
    await desk.act('open', 'one');
    const { entry } = await (await personAt(nodes[1])).cast('one', { choice: 'a' });
    for (const node of nodes) await (await personAt(node)).cast('one', { choice: 'b' });
    await desk.act('close', 'one');
    await desk.act('exclude', 'one', { since: entry + 1 });
    await until('the first alone is counted', async () => {
      const { a, b } = (await round(nodes[2])).result.scores;
      return a === 1 && b === 0;
    });
  });

  test('hold the same ballots back from a live result, also one that has just started', async (t) => {
    const options = Array.from({ length: 12 }, (_, i) => ({ id: `o${i}`, text: `Option ${i}` }));
    await workshop({ options, results: 'live' });
    const phones = await Promise.all([0, 1, 2, 0, 1, 2, 0, 1, 2].map((at) => voterAt(t, nodes[at])));
    await (await deskAt(t, nodes[0])).act('open', 'one');
    await Promise.all(phones.map((phone) => phone.hears('change', (change) => change.do === 'open')));
    for (const [at, phone] of phones.entries()) await phone.cast('one', { choice: `o${at}` });
    for (const [at, phone] of phones.entries()) await phone.cast('one', { choice: `o${9 + (at % 3)}` });
    await nodes[2].end();
    (await nodes[2].start()).ready.workshops = [nodes[0].workshop];
    const results = [];
    for (const node of nodes)
      results.push(
        await until('the node has every ballot', async () => {
          const { result } = await round(node);
          return result?.turnout.superseded === 9 && result;
        }),
      );
    assert.equal(results[0].turnout.ballots, 7);
    assert.deepEqual(results.slice(1), [results[0], results[0]]);
  });

  test('give whoever has a key the whole result of a round that is counted aside, also one that has just started', async (t) => {
    await workshop({ options: Array.from({ length: 190 }, (_, i) => ({ id: `o${i}`, text: `Option ${i}` })) });
    await (await deskAt(t, nodes[0])).act('open', 'one');
    for (const node of nodes) await (await voterAt(t, node)).cast('one', { choice: 'o7' });
    await (await deskAt(t, nodes[0])).act('close', 'one');
    await nodes[2].end();
    (await nodes[2].start()).ready.workshops = [nodes[0].workshop];
    assert.equal((await round(nodes[2])).result.scores.o7, 3);
  });

  test('give onlookers one text that a proxy may keep, and none that was hidden again', async (t) => {
    await workshop({ results: 'live' });
    const desk = await deskAt(t, nodes[0]),
      look = (headers) =>
        fetch(`http://${nodes[0].ready.listen}/api/workshops/${nodes[0].workshop.code}/results`, { headers });
    await desk.act('open', 'one');
    const first = await look(),
      has = { 'if-none-match': first.headers.get('etag') };
    assert.equal((await first.json()).items.length, 1);
    assert.equal(first.headers.get('cache-control'), 'public, max-age=1');
    assert.equal((await look(has)).status, 304);
    await desk.act('hide', 'one');
    assert.deepEqual((await (await look(has)).json()).items, []);
    assert.equal(
      (await look({ authorization: `Bearer ${nodes[0].workshop.keys.organiser}` })).headers.get('cache-control'),
      'no-store',
    );
  });

  test('make one copy of one request, refuse joins to an archived workshop, and leave deleting to take-out', async (t) => {
    await workshop();
    const { code } = nodes[0].workshop;
    const post = ({ ready }, path, body, key = ready.admin_key) =>
      until(`${path} is answered`, async () => {
        const answer = await request(ready, `/api/workshops${path}`, { key, body: JSON.stringify(body) });
        return answer.status !== 503 && answer.json();
      });
    const copies = await Promise.all(nodes.map((node) => post(node, '', { copy: code, id: 'click-1' })));
    assert.match(copies[0].code, /^\d{6}$/);
    for (const copy of copies) assert.deepEqual(copy, copies[0]);

    const desks = await Promise.all(nodes.map((node) => deskAt(t, node)));
    await Promise.all(desks.map((desk) => desk.act('archive')));
    for (const node of nodes) {
      const answer = await post(node, `/${code}/hello`, { type: 'hello', role: 'voter' }, 'f'.repeat(32));
      assert.equal(answer.reason, 'archived');
    }
    await desks[0].act('unarchive');
  });

  test('all refuse a revoked link, and end its connections, within five seconds', async () => {
    const [first] = nodes,
      all = nodes.map(({ ready }) => ready),
      { id, manager } = await addWorkspace(first.ready, 'Leather'),
      viewer = await addLink(all[1], 'viewer', 'all'),
      { code, keys } = await api(using(all[2], manager), 'workshops', sampleAgenda),
      link = await addWatchLink(first.ready, { code });
    const statuses = (one) =>
        Promise.all(all.map(async (ready) => (await admin(using(ready, one), 'projects')).status)),
      atEach = (target, hello) => Promise.all(all.map((ready) => connect(target(ready), hello))),
      watchers = await atEach((ready) => watched(ready, link), { role: 'stage' }),
      desks = await atEach(({ listen }) => ({ listen, code }), { role: 'facilitator', key: keys.facilitator });
    async function endsEverywhere(route, body, connections, one) {
      if (one) assert.deepEqual(await statuses(one), [200, 200, 200]);
      await api(first.ready, route, body);
      const hasEnded = async () =>
        connections.every(({ messages }) => messages.some(({ type }) => type === 'bye')) &&
        (!one || (await statuses(one)).every((status) => status === 401));
      await until(`${route} holds at every node`, hasEnded, { timeoutMs: 5000 });
    }
    await endsEverywhere(`workshops/${code}/watch-links/revoke`, { token: link.token }, watchers);
    await endsEverywhere('links/revoke', { id: viewer.id }, [], viewer);
    // The command line is another process on the same database.
    assert.match((await runAsync(['workspaces', '--data', first.data, ...first.words.slice(1, 3)])).stdout, RegExp(id));
    await endsEverywhere('links/revoke', { id: manager.id }, desks, manager);
    for (const ready of all)
      assert.equal((await get(ready, `/api/workshops/${code}/cards`, keys.facilitator)).status, 401);
  });

  test('welcome people with what they have while the database is silent, sign nothing, and can be stopped', async () => {
    const [node] = nodes,
      { ready } = node;
    for (const link of node.links) link.stall();
    const phone = await Caller.open(ready, { role: 'voter', group: 'makers' }, new Ledger());
    assert.equal(phone.welcome.room.saving, false);
    assert.equal(
      (await phone.ask({ type: 'cast', id: 'ballot-01', item: 'one', round: 7, ballot: {} })).reason,
      'not-saving',
    );
    assert.equal((await get(ready, `/api/workshops/${node.workshop.code}/checkpoint`)).status, 503);
    await node.saves(false);
    assert.match((await get(ready, '/metrics', ready.admin_key)).text, /^sawt_saving 0$/m);
    assert.equal((await node.end('SIGTERM')).code, 0);
  });

  test('stop with a sentence at an entry that they cannot read, and at a newer format', async () => {
    const { code } = nodes[1].workshop;
    await databases.primary.sql(`with next as (update sawt.workshop set last = last + 1 where code = '${code}'
        returning last, convert_to('{"at":"2030-01-01T00:00:00Z","entry":' || last || ',"type":"of-a-newer-version"}', 'UTF8') as line)
      insert into sawt.batch select '${code}', last, sha256('\\x00' || line), line from next`);
    assert.equal((await nodes[1].life.ended).code, 3);
    assert.match(nodes[1].life.stderr, /sawt: workshop \d+ needs a newer version of Sawt/);
    await databases.primary.sql('update sawt.log set format = 4');
    await assert.rejects(nodes[1].start(), /a newer version of Sawt \(format 4/);
  });
});
