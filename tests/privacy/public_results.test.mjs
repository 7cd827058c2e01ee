// Anyone can reload the public results, so they must not show what the last person voted.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agendaOf, poll } from '../support/agenda.mjs';
import { connect, Facilitator } from '../support/client.mjs';
import { Server } from '../support/server.mjs';
import { until } from '../support/until.mjs';

test('the results route holds the same ballots back with and without a key, also after a restart', async (t) => {
  const choices = [...'abcdefg'],
    options = choices.map((id) => ({ id, text: id })),
    server = await Server.start(agendaOf([poll('live', { results: 'live', batch: 3, options })]));
  t.after(() => server.stop());
  const desk = await Facilitator.open(server),
    voters = await Promise.all(choices.map(() => connect(server)));
  await desk.act('open', { item: 'live' });
  for (const [at, choice] of choices.entries()) await voters[at].cast('live', { choice });
  const scoresFor = (key) =>
    until('the result has four ballots of seven', async () => {
      const [round] = JSON.parse(await server.get(`/api/workshops/${server.code}/results`, key)).items[0].rounds;
      return round.ballots === 7 && round.result?.turnout.ballots === 4 && round.result.scores;
    });
  const shown = await scoresFor();
  assert.deepEqual(await scoresFor(server.keys.organiser), shown);
  await server.kill();
  await server.restart();
  assert.deepEqual(await scoresFor(), shown);
});
