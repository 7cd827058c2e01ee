// How long receipts take when the same number of phones vote in one workshop or in many. Each workshop has a projector and a console.

import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';

import { LostBallots } from '../load/compare/losses.mjs';
import { admin, call } from '../support/http.mjs';
import { random } from '../support/random.mjs';
import { Server } from '../support/server.mjs';
import { join, joinPhones, voteOnce } from './crowd.mjs';

const SECONDS = 20;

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
  SQLite: () => Server.start(null),
  async PostgreSQL() {
    // These modules need PostgreSQL to be installed, which the rest of the benchmark does not.
    const { Databases } = await import('../nodes/databases.mjs'),
      { startNodes, stopNodes } = await import('../nodes/nodes.mjs');
    const databases = await Databases.start({ servers: 1, measured: true }),
      nodes = await startNodes(databases, 1, { agenda, words: ['--one-copy'] });
    return { ready: nodes[0].ready, stop: () => stopNodes(nodes).then(() => databases.stop()) };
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

/**
 * @param {keyof typeof stores} store @param {number} count of workshops @param {number} size phones in each
 * @param {boolean} has_downloads one workshop also downloads its documents
 * @returns {Promise<{ms: number}>} the receipts' p99
 */
export async function votingWorkshops(store, count, size, has_downloads) {
  const server = await stores[store](),
    workshops = [];
  try {
    while (workshops.length < count) workshops.push(await openWorkshop(server.ready, size, workshops.length));
    const turns = workshops.flatMap(({ phones }) => phones.map((phone) => ({ phone, at: random() }))),
      shuffled = turns.sort((a, b) => a.at - b.at).map(({ phone }) => phone);
    await sleep(1000); // every phone has the open vote
    const [times] = await Promise.all([
      voteOnce(shuffled, { item: vote.id, seconds: SECONDS, ballotOf }),
      has_downloads && download(workshops[0]),
    ]);
    for (const workshop of workshops) {
      const organiser = await join(workshop, { role: 'organiser', key: workshop.keys.organiser });
      organiser.close();
      const { ballots } = (await organiser.welcomed).workshop.items[0].rounds[0];
      if (ballots !== size) throw new LostBallots(`a workshop counted ${ballots} of ${size}`);
    }
    return { ms: percentile(times, 0.99) };
  } finally {
    for (const client of workshops.flatMap(({ phones, screens }) => [...phones, ...screens])) client.close();
    await server.stop();
  }
}
