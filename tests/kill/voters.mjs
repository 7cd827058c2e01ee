// Those who are in the room while the program dies: voters on WebSockets, voters whose network only lets HTTP through, and a facilitator.
// They have no manners: as soon as one ballot is answered the next is sent, another one or one that was sent before. What they asked and
// what they were told stands in the ledger.

import { request, Agent } from 'node:http';
import { isDeepStrictEqual } from 'node:util';

import { sampleAgenda } from '../support/agenda.mjs';
import { need } from '../support/packages.mjs';

const WebSocket = need('ws');

/** A JSON WebSocket whose end is no error: `closed` comes once, after the last message. */
function connect(ready, { open, message, closed }) {
  const socket = new WebSocket(`ws://${ready.listen}/ws/${ready.workshops[0].code}`, 'sawt.1', {
    perMessageDeflate: false,
  });
  socket.on('open', open);
  socket.on('message', (text) => message(JSON.parse(text)));
  socket.on('error', () => {}); // "close" follows
  socket.on('close', closed);
  return {
    send: (what) => socket.readyState === WebSocket.OPEN && socket.send(JSON.stringify(what)),
    end: () => socket.terminate(),
  };
}

/** The sample's vote that this one is, or replaces. */
const originalOf = (item) => sampleAgenda.items.find(({ id }) => item.startsWith(id));

/** What a voter and a facilitator have in common: one life of the program after another, and questions that stay open until answered. */
class Person {
  constructor(name, ledger, chance) {
    Object.assign(this, { name, ledger, chance });
  }

  /** @returns {Promise<void>} fulfilled when the connection is gone */
  enter(ready) {
    this.ready = ready;
    this.here = true;
    this.ledger.begins(this.name);
    return new Promise((done) => {
      this.link = connect(ready, {
        open: () => this.link.send(this.hello()),
        message: (said) => this.hear(said),
        closed: () => {
          this.here = false;
          clearTimeout(this.timer);
          done();
        },
      });
    });
  }

  leave() {
    this.link.end();
  }

  hear(said, is_overtaken) {
    if (said.type === 'welcome') return this.welcomed(said);
    if (said.type === 'change') return this.see(said.items);
    if (said.type !== 'receipt' && said.type !== 'refused') return;
    this.ledger[said.type](said, is_overtaken);
    if (said.retry) return setTimeout(() => this.here && this.again(this.ledger.asked.get(said.id)), 100);
    this.told(said);
  }

  /** Now and then a moment passes, so that batches of all sizes are under way when the end comes. */
  soon(act) {
    if (this.chance.in(0.7)) return act();
    this.timer = setTimeout(() => this.here && act(), this.chance.below(12));
  }
}

export class Voter extends Person {
  items = new Map();

  hello() {
    return {
      type: 'hello',
      role: 'voter',
      lang: 'en',
      also: [...new Set([...sampleAgenda.items.map(({ id }) => id), ...this.items.keys()])],
      ...(this.token ? { token: this.token } : { group: this.chance.of(sampleAgenda.groups).id }),
    };
  }

  welcomed({ you, workshop, mine, also = [] }) {
    this.token = you.token;
    this.see([...also, ...workshop.items]);
    this.#holds(mine);
    this.askAgain();
    this.soon(() => this.next());
  }

  /** Whatever had no answer goes again under its old id: some at once, the others one by one, since too many at once are turned away. */
  askAgain(most = 10) {
    const silent = this.ledger
      .unknown(this.name)
      .filter(({ flying }) => flying === 0)
      .slice(0, most);
    for (const asked of silent) this.cast(asked);
    return silent.length > 0;
  }

  /** Of the current round the phone is shown the ballot that counts: the last one that was acknowledged, or one that was sent after it. */
  #holds(mine) {
    for (const asked of this.ledger.of(this.name)) {
      const shown = mine[asked.item];
      if (!asked.receipt || asked.round !== this.items.get(asked.item).round) continue;
      const is_altered =
        shown?.entry === asked.receipt.entry && shown.ballot && !isDeepStrictEqual(shown.ballot, asked.ballot);
      if (shown?.round !== asked.round || shown.entry < asked.receipt.entry || is_altered)
        this.ledger.complaints.push(
          `${this.name} was told entry ${asked.receipt.entry} is counted on ${asked.item}, and is now shown ${JSON.stringify(shown ?? null)}`,
        );
    }
  }

  see(items) {
    for (const item of items) this.items.set(item.id, item);
    if (this.idle && this.here) this.next();
  }

  told() {
    this.soon(() => this.next());
  }

  next() {
    this.idle = false;
    if (this.ledger.deaf) return;
    if ((this.quiet || this.chance.in(0.5)) && this.askAgain(1)) return;
    const before = this.ledger
      .of(this.name)
      .slice(-10)
      .filter((asked) => !asked.refused);
    if (before.length > 0 && this.chance.in(0.2)) return this.cast(this.chance.of(before));
    const open = [...this.items.values()].filter(({ status }) => status === 'open');
    if (open.length === 0 || this.quiet) return (this.idle = true);
    const { id: item, round } = this.chance.of(open);
    this.cast(
      this.ledger.ask({ id: this.chance.id(this.name), by: this.name, item, round, ballot: this.#ballot(item) }),
    );
    if (this.chance.in(0.15)) this.soon(() => this.next()); // changed at once, before the answer
  }

  #ballot(item) {
    const options = ['a', 'b', 'c', 'd'];
    if (this.chance.in(0.05)) return {};
    if (originalOf(item).method === 'plurality') return { choice: this.chance.of(options) };
    const first = 1 + this.chance.below(3);
    return { points: { [options[this.chance.below(2)]]: first, [options[2 + this.chance.below(2)]]: 5 - first } };
  }

  again(asked) {
    this.cast(asked);
  }

  cast(asked) {
    const { id, item, round, ballot } = asked;
    asked.flying += 1;
    this.link.send({ type: 'cast', id, item, round, ballot });
  }
}

/** Comes once by WebSocket to be given a token; from then on only HTTP works. */
export class PostingVoter extends Voter {
  async enter(ready) {
    this.ready = ready;
    if (!this.token) {
      const gone = super.enter(ready);
      this.posts = false;
      return gone;
    }
    this.here = this.posts = true;
    this.agent = new Agent({ keepAlive: true });
    this.flying = 0;
    this.ledger.begins(this.name);
    this.askAgain();
    this.soon(() => this.next());
    await new Promise((done) => (this.gone = done));
    this.agent.destroy();
  }

  cast(asked) {
    if (!this.posts) return super.cast(asked);
    const { id, item, round, ballot, receipt: earlier_receipt } = asked;
    asked.flying += 1;
    const [host, port] = this.ready.listen.split(':');
    const headers = { authorization: `Bearer ${this.token}`, 'content-type': 'application/json' };
    const call = request({
      host,
      port,
      method: 'POST',
      path: `/api/workshops/${this.ready.workshops[0].code}/cast`,
      headers,
      agent: this.agent,
    });
    this.flying += 1;
    let text = '';
    let answered = false;
    call.on('response', (answer) => {
      answer.setEncoding('utf8').on('data', (part) => (text += part));
      answer.on('end', () => {
        answered = answer.complete;
        if (!answered) return;
        if (answer.statusCode === 200) this.hear(JSON.parse(text), asked.receipt !== earlier_receipt);
        else this.ledger.complaints.push(`a posted ballot was answered ${answer.statusCode} ${text}`);
      });
      answer.on('error', () => {});
    });
    call.on('error', () => {}); // "close" follows
    call.on('close', () => {
      this.flying -= 1;
      if (!answered) this.here = false; // the program is dead, or dying
      this.#leaveIfDone();
    });
    call.end(JSON.stringify({ type: 'cast', id, item, round, ballot }));
  }

  /** The one who listens to nothing learns of changes from refusals alone, so it asks what is open by what the others see. */
  lookAt(items) {
    if (this.posts) this.see([...items.values()]);
  }

  leave() {
    if (!this.posts) return super.leave();
    this.here = false;
    clearTimeout(this.timer);
    // Wine sometimes keeps a killed program's socket open, so a request would wait forever.
    const { agent } = this;
    if (process.env.SAWT_EXE) setTimeout(() => agent.destroy(), 3000).unref();
    this.#leaveIfDone();
  }

  #leaveIfDone() {
    if (!this.here && this.flying === 0) this.gone?.();
  }
}

/** @typedef {'opening' | 'closing' | 'reopening'} Moment */

/** For each moment, the status that a vote must have, and the command. */
const MOMENTS = { opening: ['waiting', 'open'], closing: ['open', 'close'], reopening: ['closed', 'open'] };
/** The command that takes a vote to its next status. */
const NEXT_COMMAND = { waiting: 'open', open: 'close', closed: 'round' };

/** @type {Moment[]} */
export const moments = Object.keys(MOMENTS);

/**
 * Opens both votes. Now and then it counts hands, or ends one and
 * corrects its number present, agrees a list, reopens it, adds or discards a round, or uses Vote again.
 */
export class Facilitator extends Person {
  items = new Map();
  /** How long the last command waited for its answer. */
  answer_ms = 20;
  #sent_ms = 0;
  #is_idle = false;
  #closes_all = false;
  /** @type {{moment: Moment, reached: () => void} | null} */
  #aim = null;

  /** Leads up to a command, so that a fault can strike while it is under way. @param {Moment} moment @returns {Promise<void>} when it is sent */
  reach(moment) {
    return new Promise((reached) => {
      this.#aim = { moment, reached };
      this.#wake();
    });
  }

  /** Closes every vote and leaves it closed, until this is called with false. */
  closeAll(wanted = true) {
    this.#closes_all = wanted;
    this.#wake();
  }

  /** Whether no command is under way, and no vote is open. */
  get has_closed_all() {
    return this.#is_idle && this.items.values().every(({ status }) => status !== 'open');
  }

  #wake() {
    if (this.here && this.#is_idle) this.next();
  }

  enter(ready) {
    this.#is_idle = false;
    return super.enter(ready);
  }

  hello() {
    return { type: 'hello', role: 'facilitator', key: this.ready.workshops[0].keys.facilitator, lang: 'en' };
  }

  welcomed({ workshop }) {
    this.see(workshop.items);
    const unknown = this.ledger.unknown(this.name);
    for (const asked of unknown) this.again(asked);
    if (unknown.length === 0) this.next();
  }

  see(items) {
    for (const item of items) this.items.set(item.id, item);
    this.onSight?.(this.items);
  }

  told() {
    this.answer_ms = performance.now() - this.#sent_ms;
    if (this.ledger.unknown(this.name).length === 0) this.next();
  }

  next() {
    clearTimeout(this.timer);
    this.#is_idle = true; // until it sends a command
    const votes = [...this.items.values()].filter(({ replaced_by }) => !replaced_by),
      waiting = votes.find(({ status }) => status !== 'open');
    if (this.#closes_all) {
      const open = votes.find(({ status }) => status === 'open');
      return open && this.act('close', open.id);
    }
    if (this.#aim) return this.#approach(votes);
    if (waiting?.status === 'closed' && this.chance.in(0.4))
      return this.act('attendance', waiting.id, {
        round: waiting.round,
        present: 20 + this.chance.below(40),
        text: 'Sample',
      });
    if (waiting?.status === 'closed' && waiting.method === 'dots' && this.chance.in(0.7)) return this.#discuss(waiting);
    if (waiting?.status === 'waiting' && waiting.round > 1 && !waiting.rounds.at(-2).void && this.chance.in(0.3))
      return this.act('discard', waiting.id, { round: waiting.round });
    if (waiting) return this.act(waiting.status === 'closed' && this.chance.in(0.5) ? 'round' : 'open', waiting.id);
    // Most servers are killed within 300 ms, so some commands must come sooner.
    const delay_ms = this.chance.in(0.4) ? this.chance.below(30) : this.chance.between(300, 3000);
    this.timer = setTimeout(() => this.here && !this.quiet && this.#end(this.chance.of(votes)), delay_ms);
  }

  #discuss({ id: item, round, role, revealed, options }) {
    if (!role) return this.act('role', item, { role: 'priorities' });
    if (!revealed) return this.act('reveal', item, { round });
    const list = options.map(({ id }) => ({ options: [id] }));
    this.act(this.chance.of(['draft', 'agree']), item, { round, what: { list } });
  }

  #approach(votes) {
    const { moment, reached } = this.#aim,
      [needed, command] = MOMENTS[moment],
      fitting = votes.filter(({ status }) => status === needed);
    if (fitting.length === 0) return this.act(NEXT_COMMAND[votes[0].status], votes[0].id);
    this.#aim = null;
    this.act(command, this.chance.of(fitting).id);
    reached();
  }

  #end({ id: item, round, method }) {
    if (method === 'plurality' && this.chance.in(0.4))
      return this.act('hands', item, { mode: 'abstain', count: 1 + this.chance.below(5) });
    if (this.chance.in(0.5)) return this.act('close', item);
    const original = originalOf(item),
      again = this.chance.in(0.5)
        ? { then: 'repeat' }
        : { then: 'replace', what: { ...original, id: `${original.id}-${this.items.size}` } };
    this.act('void', item, { round, text: 'Sample reason', ...again });
  }

  act(what, item, fields) {
    const id = this.chance.id(this.name),
      message = { type: 'act', id, do: what, item, ...fields }; // "open" and "close" mean the latest round
    this.again(this.ledger.ask({ id, by: this.name, item, message }));
  }

  again(asked) {
    asked.flying += 1;
    this.#is_idle = false;
    this.#sent_ms = performance.now();
    this.link.send(asked.message);
  }
}
