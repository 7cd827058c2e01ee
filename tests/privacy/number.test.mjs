// The room must not be able to work out one person's number from live results.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agendaOf } from '../support/agenda.mjs';
import { connect, Facilitator } from '../support/client.mjs';
import { Server } from '../support/server.mjs';

const GROUP_LIMIT = 5;
const ANSWERS = [14, 4000, 9, 3, 22, 31, 12, 18, 40, 7, 25, 11, 16, 28, 8, 35, 13];

/** Casts the answers one at a time. @returns {Promise<any[][]>} after each, what the projector, a phone and the public route have */
async function watch(t, answers) {
  const question = { id: 'staff', kind: 'vote', title: 'Sample', method: 'number', results: 'live', batch: 1 },
    server = await Server.start(agendaOf([{ ...question, options: [{ id: 'unit', text: 'employees' }] }]));
  t.after(() => server.stop());
  const desk = await Facilitator.open(server),
    voters = await Promise.all(answers.map(() => connect(server))),
    projector = await Facilitator.open(server, 'stage'),
    seen = [];
  await desk.act('open', { item: 'staff' });
  for (const [at, number] of answers.entries()) {
    await voters[at].cast('staff', { number });
    const isCurrent = ({ type, ballots }) => type === 'tally' && ballots === at + 1,
      tallies = await Promise.all([projector.connection, voters[0]].map((line) => line.waitFor('a tally', isCurrent))),
      { items } = JSON.parse(await server.get(`/api/workshops/${server.code}/results`));
    seen.push([...tallies, items[0].rounds[0]].map(({ result, sheet, groups }) => ({ result, sheet, groups })));
  }
  return seen;
}

test('live results move several answers at a time, and say nothing of the lowest and highest', async (t) => {
  const other_extremes = ANSWERS.map((answer) => ({ 3: 1, 4000: 900 })[answer] ?? answer),
    [seen, other] = await Promise.all([watch(t, ANSWERS), watch(t, other_extremes)]);
  for (const audience of [0, 1, 2]) {
    const [views, others] = [seen, other].map((all) => new Set(all.map((step) => JSON.stringify(step[audience])))),
      sizes = new Set(seen.map((step) => step[audience].result?.turnout.counted ?? 0));
    assert.deepEqual([...sizes], [0, GROUP_LIMIT, 2 * GROUP_LIMIT]);
    assert.deepEqual(views, others);
    assert.match([...views].join(), /"median"/);
    assert.doesNotMatch([...views].join(), /"mean"|"total"/);
  }
});
