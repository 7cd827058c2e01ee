// The real program as nodes of one log, each with its own ways to the database servers.

import { randomBytes } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { Link } from '../browser/room/link.mjs';
import { Caller } from '../faults/caller.mjs';
import { Ledger } from '../kill/ledger.mjs';
import { pause } from '../kill/season.mjs';
import { sampleAgenda } from '../support/agenda.mjs';
import { get } from '../support/http.mjs';
import { scratchFolder } from '../support/program.mjs';
import { ServerProcess } from '../support/server.mjs';
import { until } from '../support/until.mjs';

export const publicUrl = 'https://vote.example.org';

export class Node {
  links = [];

  constructor(words, data) {
    Object.assign(this, { words, data });
  }

  /** @param {Record<string, string>} [env] */
  async start(env) {
    this.life = new ServerProcess([...this.words, '--data', this.data, '--public-url', publicUrl], { env });
    this.ready = await this.life.ready;
    if (!this.ready) throw new Error(`a node does not start: ${this.life.stderr}`);
    return this;
  }

  end(signal) {
    this.ready = null;
    return this.life.end(signal);
  }

  get workshop() {
    return this.ready.workshops[0];
  }

  /** An address of the workshop, with the organisers' key; asked again while the node says that it cannot tell. */
  async read(what, key = this.workshop.keys.organiser) {
    return until(`${what} is answered`, async () => {
      const answer = await get(this.ready, `/api/workshops/${this.workshop.code}/${what}`, key);
      return answer.status !== 503 && answer;
    });
  }

  saves = (does = true) =>
    until(`a node ${does ? 'saves' : 'says that it does not save'}`, async () => {
      const { status, text } = await get(this.ready, '/readyz');
      return status === 200 && text === (does ? 'ready\n' : 'ready, not saving\n');
    });
}

/** They start together, with the same two key files and the same agenda. */
export async function startNodes(databases, many, { agenda = sampleAgenda, words = [], name } = {}) {
  const { path } = scratchFolder(),
    keys = { 'admin-key': randomBytes(16).toString('base64url'), 'log-key': randomBytes(32).toString('base64') };
  writeFileSync(join(path, 'agenda.json'), JSON.stringify(agenda));
  return Promise.all(
    Array.from({ length: many }, async (_, i) => {
      const data = join(path, `node${i}`),
        links = databases.measured ? [] : await Promise.all(databases.all.map(({ port }) => Link.open({ port })));
      mkdirSync(data);
      for (const [file, key] of Object.entries(keys)) writeFileSync(join(data, file), `${key}\n`);
      const address = databases.address(databases.measured ? databases.all : links, name);
      return Object.assign(new Node([join(path, 'agenda.json'), '--log', address, ...words], data), { links }).start();
    }),
  );
}

export async function stopNodes(nodes) {
  await Promise.all(nodes.map((one) => one.end()));
  for (const link of nodes.flatMap(({ links }) => links)) link.close();
}

/** Somebody at a node, who asks again as pages do, and remembers all that was said. */
export async function guest(t, { ready }, hello) {
  const caller = await until('a node that saves says welcome', async () => {
    const come = await Caller.open(ready, hello, new Ledger());
    return come.welcome.room.saving ? come : come.leave();
  });
  const heard = [];
  caller.socket.on('message', (text) => heard.push(JSON.parse(text)));
  t.after(() => caller.leave());
  const ask = async (message) => {
    for (const id = randomBytes(8).toString('hex'); ; await pause(100)) {
      const answer = await caller.ask({ id, ...message });
      if (!answer.retry) return answer;
    }
  };
  return Object.assign(caller, {
    act: (what, item, more) => ask({ type: 'act', do: what, item, ...more }),
    cast: (item, ballot, more) => ask({ type: 'cast', item, round: 1, ballot, ...more }),
    hears: (type, fits = () => true) =>
      until(`a ${type} comes: ${fits}`, () => heard.find((one) => one.type === type && fits(one))),
  });
}

export const deskAt = (t, node) =>
  guest(t, node, { role: 'facilitator', key: node.ready.workshops[0].keys.facilitator });
export const voterAt = (t, node, token) => guest(t, node, { role: 'voter', group: 'makers', token });
