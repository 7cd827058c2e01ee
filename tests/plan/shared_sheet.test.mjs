// Three phones, running the page's own modules, and a console edit one sheet while answers get lost, pages crash and the server is
// killed. Everyone only appends words, so a word that the server once showed must never disappear.

import assert from 'node:assert/strict';

import { createKeeper, lookAtAll } from '../../web/phone/kinds/sheets/keeping.js';
import { kindOf } from '../../web/phone/kinds/sheets/sheets.js';
import { createOutbox } from '../../web/phone/outbox.js';
import { createVoting } from '../../web/phone/voting.js';
import { openStorage } from '../../web/shared/storage.js';
import { empty, reduce } from '../../web/shared/store.js';
import { fraction } from '../load/ballots.mjs';
import { agendaOf } from '../support/agenda.mjs';
import { connect, newId } from '../support/client.mjs';
import { test } from '../support/long_cases.mjs';
import { Server } from '../support/server.mjs';

const STEPS = 250;
const FIELDS = ['what', 'lead'];
const options = [{ id: '1', text: 'Sample table' }];
const items = [{ id: 'tables', kind: 'vote', method: 'sheets', title: 'Sample', options }];
const agenda = agendaOf(items, { sample: true });

/** Sends messages on a new socket, and gives the welcome and the answers. */
async function exchange(server, hello, messages = []) {
  const connection = await connect(server, hello),
    answers = [connection.welcome];
  for (const message of messages) {
    connection.send(message);
    answers.push(await connection.next(({ type }) => type === 'receipt' || type === 'refused'));
  }
  connection.close();
  return answers;
}

class Phone {
  storage = openStorage('', null);

  constructor(server) {
    this.server = server;
  }

  /** A page load: only the storage survives. */
  async load() {
    const session = (this.session = { storage: this.storage, state: empty });
    this.queue = [];
    this.outbox = createOutbox({
      storage: this.storage,
      send: (message) => this.queue.push(message) > 0,
      post: async () => null,
      onAnswer({ item, round, ballot }, answer) {
        session.voting.answered({ item, round, ballot }, answer);
        session.state = reduce(session.state, { ...answer, item, round, ballot });
      },
    });
    session.voting = createVoting(this.storage, this.outbox, kindOf);
    await this.reconnect();
    this.keeper = createKeeper(session, session.state.items.tables, '1');
    lookAtAll(session, true);
  }

  talk = (messages) => exchange(this.server, { role: 'voter', table: '1', token: this.token }, messages);

  async reconnect() {
    const [welcome] = await this.talk();
    this.token ??= welcome.you.token;
    this.session.state = reduce(this.session.state, welcome);
    this.queue = [];
    this.outbox.connected(welcome.mine);
    lookAtAll(this.session, true);
  }

  async send(hears) {
    lookAtAll(this.session, true);
    const [, ...answers] = await this.talk(this.queue.splice(0));
    if (hears) for (const answer of answers) this.outbox.answer(answer);
    lookAtAll(this.session, true);
  }
}

for (const seed of [1, 2, 3])
  test(`no acknowledged word is lost or replaced (seed ${seed})`, { long: seed > 1 }, async (t) => {
    const server = await Server.start(agenda);
    t.after(() => server.stop());
    const desk = (...acts) =>
      exchange(
        server,
        { role: 'facilitator', key: server.keys.facilitator },
        acts.map((act) => ({ type: 'act', id: newId(), item: 'tables', ...act })),
      );
    const project = async () => (await desk())[0].projects[0].projects['1-1'] ?? { base: 0, written: {} };
    const shown = ({ written, corrected }, field) => corrected?.[field] ?? written[field] ?? '';
    await desk({ do: 'open' });
    const phones = [0, 1, 2].map(() => new Phone(server));
    for (const phone of phones) await phone.load();

    const saved = { what: new Set(), lead: new Set() },
      counts = { corrections: 0, refusals: 0, conflicts: 0 };
    let seenByDesk = await project();
    for (let step = 0; step < STEPS; step++) {
      const pick = (name, all) => all[Math.floor(fraction(`${seed} ${name}`, step) * all.length)],
        phone = pick('phone', phones),
        field = pick('field', FIELDS),
        word = ` w${step}x`;
      const type = () => phone.keeper.write(0, field, (phone.keeper.sheets[0]?.[field] ?? '') + word);
      const send = () => phone.send(true);
      const correct = async () => {
        const set = { [field]: (shown(seenByDesk, field) + word).trim() },
          was = { [field]: seenByDesk.written[field] ?? '' };
        const [, answer] = await desk({ do: 'project', option: '1-1', base: seenByDesk.base, set, was });
        if (answer.type === 'refused') assert.equal(answer.reason, 'overtaken');
        counts[answer.type === 'refused' ? 'refusals' : 'corrections'] += 1;
        seenByDesk = await project();
      };
      const faults = [() => phone.send(false), () => phone.reconnect(), () => phone.load()];
      await pick('action', [type, type, type, send, send, send, correct, correct, ...faults])();
      if (step % 100 === 60) {
        await server.kill();
        await server.restart();
      }
      if (phone.keeper.other(0, field) !== undefined) {
        counts.conflicts += 1;
        phone.keeper.settle(0, field, false);
      }
      const now = await project();
      for (const name of FIELDS) {
        const words = new Set(shown(now, name).split(' ').filter(Boolean));
        for (const one of saved[name]) assert.ok(words.has(one), `seed ${seed}, step ${step}: ${one} is gone`);
        saved[name] = words;
      }
    }
    for (const [name, count] of Object.entries(counts)) assert.ok(count > 0, `the run had no ${name}`);
    assert.ok(saved.what.size + saved.lead.size > counts.corrections, 'the phones wrote too');

    for (let turn = 0; turn < 6; turn++)
      for (const phone of phones) {
        await phone.reconnect();
        await phone.send(true);
      }
    const last = await project();
    for (const phone of phones)
      for (const name of FIELDS) assert.equal(phone.keeper.projects[0][name] ?? '', shown(last, name));
  });
