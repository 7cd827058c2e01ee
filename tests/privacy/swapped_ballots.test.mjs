// No download relates an anonymous ballot to its voter, its arrival or a small group. Two workshops get the same votes, except that in
// each vote two voters swap their ballots and ids. Their downloads differ only in ciphertexts, `once`, salts and hashes.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agendaOf, poll } from '../support/agenda.mjs';
import { ballotCode } from '../support/codes.mjs';
import { Server } from '../support/server.mjs';
import { Audience } from './audiences.mjs';
import { routes } from './routes.mjs';
import { firstDifference, Twins } from './twins.mjs';
import { tokenOf } from './workshop_day.mjs';
import { copyData, World } from './world.mjs';

/** Each voter's group, in the order of voting. The two smallest groups are listed as "others". */
const GROUPS = Object.entries({ shops: 3, makers: 5, tanners: 5, banks: 2 }).flatMap(([group, size]) =>
  Array(size).fill(group),
);
const VOTERS = [...GROUPS, 'makers'];
const LAST = VOTERS.length - 1;
const first = (group) => VOTERS.indexOf(group);

/** By vote, the two voters who swap. The last voter joins during the first vote. */
const SWAPS = {
  latecomer: [LAST, first('makers')],
  last: [LAST, first('makers') + 1],
  others: [first('shops'), first('banks')],
  reopened: [LAST, first('tanners')], // they are the only ones to vote after the reopening
};
/** The results by group show this swap, and so must the comparison. */
const CONTROL = [first('makers'), first('tanners')];

const OPTIONS = ['a', 'b', 'c', 'd'];
const agenda = agendaOf(
  [...Object.keys(SWAPS), 'control'].map((id) =>
    poll(id, { method: 'dots', params: { dots: 9, cap: 9 }, options: OPTIONS.map((one) => ({ id: one, text: one })) }),
  ),
  { groups: [...new Set(VOTERS)].map((id) => ({ id, name: `Sample ${id}` })) },
);

/** No two voters have the same ballot. @param {string} item @param {number} voter */
const castOf = (item, voter) => ({
  ...{ type: 'cast', id: tokenOf(`${item} ${voter}`), item, round: 1 },
  ballot: { points: { [OPTIONS[voter % 4]]: 1 + Math.floor(voter / 4) } },
});
const BALLOT_CODES = new Set(
  agenda.items.flatMap(({ id }) => VOTERS.map((_, voter) => ballotCode(castOf(id, voter).id))),
);

const FILES = routes.filter(({ handler }) => handler === 'download' || handler === 'download_ballots');
/** Of an open vote these are live, and depend on which ballots are held back. */
const RESULTS = routes.filter(({ handler }) => handler === 'results');

/** Ballot codes and pseudonyms stay as they are. Times go, because a step may straddle the end of a minute. @param {string} text */
const comparable = (text) =>
  text
    .replace(/\b[0-9A-Z]{4}-[0-9A-Z]{4}\b/g, (code) => (BALLOT_CODES.has(code) ? code : 'CHECK-CODE'))
    .replace(/[\w+/-]{43,}={0,2}/g, 'BYTES')
    .replace(/"(salt|once)":"[^"]*"/g, '"$1":"NONCE"')
    .replace(/\d\d?:\d\d(:\d\d)?|(?<=<v>\d{5})\.\d+/g, 'TIME');

test('two voters of one listed group can swap their ballots, and no download shows it', async (t) => {
  const servers = await Promise.all(
    [agenda, null].map((one) => Server.start(one, ['--public-url', 'http://vote.example.org'])),
  );
  t.after(() => Promise.all(servers.map((server) => server.stop())));
  await copyData(servers);
  const worlds = servers.map((server, at) => new World(at, server.port, server)),
    twins = new Twins(worlds, [], false),
    phones = worlds.map(() => []),
    rounds = [];
  t.after(() => worlds.forEach((world) => world.close()));
  const desks = await twins.both((world) => world.connect({ role: 'facilitator', key: world.keys.facilitator }));
  let commands = 0;

  /** @param {(world: World) => [import('../support/client.mjs').Connection, object]} requestOf */
  async function send(requestOf) {
    for (const reply of await twins.both((world) => world.ask(...requestOf(world))))
      assert.equal(reply.type, 'receipt', JSON.stringify(reply));
  }
  function act(command, item) {
    const id = `command-${++commands}`;
    return send(({ index }) => [desks[index], { type: 'act', id, do: command, item }]);
  }
  async function join(voter) {
    const hello = { role: 'voter', token: tokenOf(`voter ${voter}`), group: VOTERS[voter], name: `Person ${voter}` };
    await twins.both(async (world) => (phones[world.index][voter] = await world.connect(hello)));
    await act('thaw'); // its receipt shows that the join is in the log
  }
  async function vote(item, [one, other]) {
    await act('open', item);
    rounds.push({ item, round: 1 });
    const late = item === 'reopened' ? [one, other] : [];
    for (const voter of [...[...VOTERS.keys()].filter((each) => !late.includes(each)), ...late]) {
      if (voter === late[0]) for (const command of ['close', 'open']) await act(command, item);
      if (!phones[0][voter]) await join(voter);
      const swapped = { [one]: other, [other]: one }[voter] ?? voter;
      await send(({ index }) => [phones[index][voter], castOf(item, index === 0 ? voter : swapped)]);
    }
  }
  /** @returns {Promise<{served: string[], differences: string[]}>} */
  async function compare(chosen) {
    const found = { served: [], differences: [] };
    for (const { name, ask } of new Audience('organiser', false).routeProbes(chosen, rounds)) {
      const answers = await twins.both(ask),
        texts = answers.map(({ status, text }) => `${status} ${comparable(text)}`);
      if (answers[0].status === 200) found.served.push(name.split('/').at(-1));
      if (texts[0] !== texts[1]) found.differences.push(`${name}:${firstDifference(texts)}`);
    }
    return found;
  }

  for (const voter of GROUPS.keys()) await join(voter);
  for (const [item, pair] of Object.entries(SWAPS)) {
    await vote(item, pair);
    if (item === 'last') assert.deepEqual((await compare(FILES)).differences, [], 'while the vote is open');
    for (const command of ['close', 'reveal']) await act(command, item);
  }
  const listed = (await worlds[0].readLog()).filter(({ type, item }) => type === 'opened' && item === 'others');
  assert.deepEqual(
    listed.map(({ group }) => group).sort(),
    VOTERS.map((id) => id.replace(/shops|banks/, 'others')).sort(),
  );
  const { served, differences } = await compare([...FILES, ...RESULTS]);
  assert.deepEqual(differences, []);
  for (const file of ['log.jsonl', 'log.csv', 'log.xlsx', 'votes.csv', 'votes.xlsx', 'report.html', 'hand-over.zip'])
    assert.ok(served.includes(file), file);

  await vote('control', CONTROL);
  await act('close', 'control');
  assert.match(String((await compare(FILES.filter(({ path }) => path.endsWith('.jsonl')))).differences), /log\.jsonl:/);
});
