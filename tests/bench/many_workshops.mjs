// 200 workshops of 50 phones vote at once while one of them downloads its documents, in turn with one workshop of 10,000 phones.
// Each has a projector and a console. Prints a Markdown table, and fails only if a ballot is lost.
//
//   ./dev bench workshops [ROUNDS [sqlite | postgresql]]

import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';

import { Databases } from '../nodes/databases.mjs';
import { startNodes, stopNodes } from '../nodes/nodes.mjs';
import { admin, call } from '../support/http.mjs';
import { random } from '../support/random.mjs';
import { Server } from '../support/server.mjs';
import { join, joinPhones, voteOnce } from './crowd.mjs';

const PHONES = 10_000;
const WORKSHOPS = 200;
const SECONDS = 20;
const RATIO_MAX = 2;

const named = (prefix, length) => Array.from({ length }, (_, i) => `${prefix}${i}`);
const groups = named('group', 7);
const options = named('option', 10);
const vote = { id: 'v', kind: 'vote', title: 'Sample', method: 'dots', results: 'live', batch: 1 };
const agenda = {
  sawt: 1,
  title: 'Sample',
  sample: true,
  languages: ['en'],
  groups: groups.map((id) => ({ id, name: id })),
  items: [{ ...vote, params: { dots: 5, seats: 5 }, options: options.map((id) => ({ id, text: id })) }],
};
const ballotOf = (i) => ({ points: { [options[i % 3]]: 3, [options[3 + (i % 7)]]: 2 } });
const percentile = (values, share) => [...values].sort((a, b) => a - b)[Math.floor(values.length * share)];

const stores = {
  sqlite: { title: 'SQLite', start: () => Server.start(null) },
  postgresql: {
    title: 'PostgreSQL',
    async start() {
      const databases = await Databases.start({ servers: 1, measured: true }),
        nodes = await startNodes(databases, 1, { agenda, words: ['--one-copy'] });
      return { ready: nodes[0].ready, stop: () => stopNodes(nodes).then(() => databases.stop()) };
    },
  },
};

/** Each venue has a loopback address of its own, because one address may try only 60 join codes at once. */
async function openWorkshop(ready, size, venue) {
  const workshop = {
      listen: ready.listen,
      localAddress: `127.0.1.${venue + 1}`,
      ...(await (await admin(ready, 'workshops', agenda)).json()),
    },
    screens = await Promise.all(
      ['facilitator', 'stage'].map((role) => join(workshop, { role, key: workshop.keys[role] })),
    ),
    phones = await joinPhones(workshop, size, groups);
  await screens[0].request({ type: 'act', id: 'open-the-vote', do: 'open', item: vote.id });
  return { ...workshop, phones, screens };
}

/** The ZIP of all documents, every five seconds. */
async function download(workshop) {
  for (let second = 5; second < SECONDS; second += 5) {
    await sleep(5000);
    const response = await call(workshop, 'hand-over.zip', undefined, { key: workshop.keys.organiser });
    assert.equal(response.status, 200);
    await response.arrayBuffer();
  }
}

/** @returns {Promise<number>} the receipts' p99 in milliseconds */
async function measure(store, count) {
  const server = await store.start(),
    workshops = [];
  try {
    while (workshops.length < count) workshops.push(await openWorkshop(server.ready, PHONES / count, workshops.length));
    const turns = workshops.flatMap(({ phones }) => phones.map((phone) => ({ phone, at: random() }))),
      shuffled = turns.sort((a, b) => a.at - b.at).map(({ phone }) => phone);
    await sleep(1000); // every phone has the open vote
    const [times] = await Promise.all([
      voteOnce(shuffled, { item: vote.id, seconds: SECONDS, ballotOf }),
      count > 1 && download(workshops[0]),
    ]);
    for (const workshop of workshops) {
      const organiser = await join(workshop, { role: 'organiser', key: workshop.keys.organiser });
      organiser.close();
      assert.equal((await organiser.welcomed).workshop.items[0].rounds[0].ballots, PHONES / count);
    }
    return percentile(times, 0.99);
  } finally {
    for (const client of workshops.flatMap(({ phones, screens }) => [...phones, ...screens])) client.close();
    await server.stop();
  }
}

const [rounds = '3', only] = process.argv.slice(2);
assert.ok(Number(rounds) > 0 && (!only || stores[only]), 'use ./dev bench workshops [ROUNDS [sqlite | postgresql]]');
console.log(`| Storage | Target | Ratio at p99 | Each round | ${WORKSHOPS} workshops | One workshop | Result |`);
console.log('| --- | ---: | ---: | ---: | ---: | ---: | --- |');
for (const store of only ? [stores[only]] : Object.values(stores)) {
  const [many, one] = [[], []];
  while (many.length < Number(rounds)) {
    many.push(await measure(store, WORKSHOPS));
    one.push(await measure(store, 1));
  }
  const ratios = many.map((ms, round) => ms / one[round]),
    ratio = percentile(ratios, 0.5),
    cells = [
      store.title,
      `≤ ${RATIO_MAX} x`,
      `${ratio.toFixed(2)} x`,
      ratios.map((each) => each.toFixed(2)).join(' '),
      ...[many, one].map((times) => `${percentile(times, 0.5).toFixed(1)} ms`),
      ratio <= RATIO_MAX ? 'met' : 'missed',
    ];
  console.log(`| ${cells.join(' | ')} |`);
}
