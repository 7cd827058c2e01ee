// Anyone can reload the public results, so they must not show what the last person voted.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agendaOf, poll } from '../support/agenda.mjs';
import { connect, Facilitator } from '../support/client.mjs';
import { Server } from '../support/server.mjs';
import { until } from '../support/until.mjs';

test('the public results of an open vote hold back the latest batch, and the organiser sees every ballot', async (t) => {
  const server = await Server.start(agendaOf([poll('live', { results: 'live', batch: 3 })]));
  t.after(() => server.stop());
  const desk = await Facilitator.open(server),
    choices = [...'aabbbbb'],
    voters = await Promise.all(choices.map(() => connect(server)));
  await desk.act('open', { item: 'live' });
  const scoresFor = async (key) =>
    JSON.parse(await server.get(`/api/workshops/${server.code}/results`, key)).items[0].rounds[0].result?.scores;
  // A batch ends at the first count after it is full, so each one is counted before the next begins.
  const projector = await Facilitator.open(server, 'stage');
  for (const [at, choice] of choices.entries()) {
    await voters[at].cast('live', { choice });
    await projector.connection.waitFor('its tally', ({ type, ballots }) => type === 'tally' && ballots === at + 1);
  }
  assert.deepEqual(await until('a public result', scoresFor), { a: 2, b: 1 });
  assert.deepEqual(await scoresFor(server.keys.organiser), { a: 2, b: 5 });
});
