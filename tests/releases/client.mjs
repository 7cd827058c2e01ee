// A minimal WebSocket client, and a server for it.

import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

import { scratchFolder } from '../support/program.mjs';
import { ServerProcess as Life } from '../support/server.mjs';
import { timeLimit } from '../support/time_limit.mjs';

const WebSocket = createRequire(new URL('../../web/package.json', import.meta.url))('ws');

export const text = { en: 'Sample', fr: 'Exemple' };
const options = ['a', 'b', 'c'].map((id) => ({ id, text }));
export const vote = (id, method = 'plurality', more = {}) => ({
  ...{ id, kind: 'vote', title: text, method },
  ...(method !== 'words' && { options }),
  ...more,
});
export const agendaOf = (items, more) => ({
  sawt: 1,
  title: text,
  languages: ['en', 'fr'],
  sample: true,
  items,
  ...more,
});

export async function connect(url, hello) {
  const socket = new WebSocket(url, 'sawt.1'),
    inbox = [];
  socket.on('error', () => {}); // the server is killed at the end of a test
  socket.on('message', (data) => inbox.push(JSON.parse(data)));
  await once(socket, 'open');
  /** Removes and returns the first such message. */
  async function next(fits) {
    const signal = AbortSignal.timeout(timeLimit(30_000));
    while (!inbox.some(fits)) await once(socket, 'message', { signal });
    return inbox.splice(inbox.findIndex(fits), 1)[0];
  }
  function ask(message) {
    const id = randomUUID();
    socket.send(JSON.stringify({ ...message, id }));
    return next((answer) => answer.id === id);
  }
  socket.send(JSON.stringify({ type: 'hello', ...hello }));
  return {
    welcome: await next(({ type }) => type === 'welcome'),
    next,
    ask,
    cast: (item, ballot) => ask({ type: 'cast', item, round: 1, ballot }),
    async act(command, item, more) {
      const answer = await ask({ type: 'act', do: command, item, ...more });
      assert.equal(answer.type, 'receipt', JSON.stringify(answer));
    },
  };
}

/** Serves an agenda, or without one the workshop that is in `data`. If there are several, `code` chooses one. */
export async function serve(agenda, data = join(scratchFolder().path, 'data'), code) {
  const file = `${data}.json`;
  if (agenda) writeFileSync(file, JSON.stringify(agenda));
  const life = new Life([...(agenda ? [file] : []), '--data', data]),
    ready = await life.ready;
  assert.ok(ready, life.said);
  const workshop = ready.workshops.find((one) => !code || one.code === code),
    url = `ws://${ready.listen}/ws/${workshop.code}`,
    headers = { authorization: `Bearer ${workshop.keys.organiser}` };
  return {
    ready,
    workshop,
    end: (signal) => life.end(signal),
    voter: (hello) => connect(url, { role: 'voter', ...hello }),
    facilitator: (hello) => connect(url, { role: 'facilitator', key: workshop.keys.facilitator, ...hello }),
    get: async (route) =>
      (await fetch(`http://${ready.listen}/api/workshops/${workshop.code}/${route}`, { headers })).text(),
  };
}

/** What must stay the same of every closed round. */
export const closedRounds = (results) =>
  JSON.parse(results).items.flatMap(({ id, rounds }) =>
    rounds
      .filter(({ status }) => status === 'closed')
      .map(({ check, ballots, result }) => ({ id, check, ballots, scores: result.scores, winners: result.winners })),
  );
