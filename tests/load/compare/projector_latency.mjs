// Measures the time from sending a ballot until the projector receives a result that includes it, in a vote that
// shows every ballot. Server and clients share the machine; drawing the chart is not included.

import { setTimeout as sleep } from 'node:timers/promises';

import { Facilitator, Voter } from '../../support/client.mjs';
import { Server } from '../../support/server.mjs';
import { until } from '../../support/until.mjs';
import { fraction } from '../ballots.mjs';

const SECONDS = 10;
/** A small room votes several times, so that the 99th percentile is not a single ballot. */
const BALLOTS_MIN = 300;

const options = Array.from({ length: 10 }, (_, i) => ({ id: `o${i}`, text: `Sample project ${i + 1}` }));
const vote = { id: 'vote', kind: 'vote', title: 'Sample', method: 'dots', params: { dots: 5 }, options };
const agenda = {
  sawt: 1,
  sample: true,
  title: 'Sample for the latency benchmark',
  languages: ['en'],
  items: [{ ...vote, results: 'live', batch: 1 }],
};

/** @param {number} phones @returns {Promise<{p50: number, p99: number}>} in milliseconds */
export async function projectorLatency(phones) {
  const server = await Server.start(agenda);
  const voters = Array.from({ length: phones }, () => new Voter(server, null));
  try {
    const [console, projector] = [await Facilitator.open(server), await Facilitator.open(server, 'stage')];
    await Promise.all(voters.map((voter) => voter.start()));
    await console.act('open', { item: 'vote' });
    const tallies = [];
    projector.connection.onMessage = ({ type, entry, result }) => {
      if (type === 'tally' && result) tallies.push({ entry, at: performance.now() });
    };

    const ballots = await Promise.all(
      Array.from({ length: Math.max(phones, BALLOTS_MIN) }, async (_, i) => {
        await sleep(1000 + 1000 * SECONDS * fraction('sent', i));
        const voter = voters[i % phones];
        return { voter, at: performance.now(), id: voter.cast('vote', { points: { [`o${i % 10}`]: 5 } }) };
      }),
    );
    await Promise.all(voters.map((voter) => voter.settled()));
    const entryOf = ({ voter, id }) => voter.receipts.get(id).entry;
    const last = Math.max(...ballots.map(entryOf));
    await until('the projector has every ballot', () => tallies.at(-1)?.entry >= last);

    const times = ballots.map((one) => tallies.find(({ entry }) => entry >= entryOf(one)).at - one.at);
    times.sort((a, b) => a - b);
    return { p50: times[times.length >> 1], p99: times[Math.ceil(0.99 * times.length) - 1] };
  } finally {
    for (const voter of voters) voter.stop();
    await server.stop();
  }
}
