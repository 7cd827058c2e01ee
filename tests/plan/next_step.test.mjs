// The console's walks through a workshop, against the real server: whatever Next sends, it must accept.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { empty, reduce } from '../../web/shared/store.js';
import { VOTERS, agendaOf, walk } from '../../web/test/unit/next_step/walk.js';
import { connect } from '../support/client.mjs';
import { Server } from '../support/server.mjs';

const [FIRST, COUNT] = (process.env.SAWT_WALKS ?? '0+8').split('+').map(Number);

async function consoleOf(server) {
  const desk = await connect(server, { role: 'facilitator', key: server.keys.facilitator }),
    voters = await Promise.all(Array.from({ length: VOTERS }, () => connect(server)));
  let state = desk.messages.reduce(reduce, empty);
  desk.onMessage = (message) => (state = reduce(state, message));
  return {
    get state() {
      return state;
    },
    async act(command) {
      const { type, text } = await desk.request({ type: 'act', ...command });
      return { done: type === 'receipt', text };
    },
    async cast(item, ballots) {
      const { round } = state.items[item];
      for (const [voter, ballot] of ballots) {
        const { type, reason } = await voters[voter].request({ type: 'cast', item, round, ballot });
        assert.equal(type, 'receipt', `${reason}: ${JSON.stringify(ballot)}`);
      }
      // A command brings the console its tallies at once.
      await desk.request({ type: 'act', do: 'chart', item });
    },
    close: () => [desk, ...voters].forEach((connection) => connection.close()),
  };
}

test('the real server refuses nothing that Next and its choices send', async () => {
  for (let seed = FIRST; seed < FIRST + COUNT; seed++) {
    const server = await Server.start(agendaOf(seed)),
      desk = await consoleOf(server);
    try {
      await walk(desk, seed, {});
    } finally {
      desk.close();
      await server.stop();
    }
  }
});
