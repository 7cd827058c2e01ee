// A hall on three nodes: people who go from node to node, lose answers and send again, and a witness who keeps every checkpoint that
// any node signs. `audit` holds all of it against the log.

import { createHash } from 'node:crypto';

import { Auditor, entriesOf, Ledger } from '../kill/ledger.mjs';
import { Broken, compareTallies, pause } from '../kill/season.mjs';
import { Facilitator, PostingVoter, Voter } from '../kill/voters.mjs';
import { get } from '../support/http.mjs';
import { until } from '../support/until.mjs';
import { Databases } from './databases.mjs';
import { startNodes, stopNodes } from './nodes.mjs';

/** As people and their pages: not without a pause, with the group each time, and trusting no node that says it is cut off. */
const roaming = (Kind) =>
  class extends Kind {
    hello = () => ({ ...super.hello(), group: 'makers' });

    soon(act) {
      clearTimeout(this.timer);
      this.timer = setTimeout(() => this.here && act(), this.chance.between(20, 600));
    }

    welcomed(said) {
      if (said.room.saving) return super.welcomed(said);
      this.link.send = () => {};
      this.leave();
    }
  };

/** A ballot that was refused as late at one node may still be on its way at another: so a round that is closed stays so. */
class Desk extends roaming(Facilitator) {
  act = (what, item, fields) =>
    super.act(what === 'open' && this.items.get(item).status === 'closed' ? 'round' : what, item, fields);
}

const sha256 = (...parts) => parts.reduce((hash, part) => hash.update(part), createHash('sha256')).digest();

/** Of RFC 6962, for each length of the log, as a checkpoint says it. */
function rootsOf(text) {
  const peaks = [];
  return entriesOf(text)
    .split('\n')
    .slice(0, -1)
    .map((line, i) => {
      peaks.push(sha256('\0', line));
      for (let size = i + 1; size % 2 === 0; size /= 2) peaks.push(sha256('\x01', ...peaks.splice(-2)));
      return `${i + 1} ${peaks.reduceRight((right, left) => sha256('\x01', left, right)).toString('base64')}`;
    });
}

export class Evening {
  ledger = new Ledger();
  auditor = new Auditor();
  signed = new Set();
  /** A node that nobody goes to for a while, so that it only looks. */
  onlooker = null;
  #isOver = false;

  static async begin(chance, voters = 6) {
    const its = Object.assign(new Evening(), { chance, databases: await Databases.start() });
    its.nodes = await startNodes(its.databases, 3);
    const made = (Kind, name) => new (roaming(Kind))(name, its.ledger, chance),
      desk = new Desk('desk', its.ledger, chance),
      poster = made(PostingVoter, 'poster');
    desk.onSight = (items) => poster.lookAt(items);
    its.people = [desk, poster, ...Array.from({ length: voters }, (_, i) => made(Voter, `voter-${i}`))];
    its.busy = [...its.people.map((one) => its.#roam(one)), ...its.nodes.map((one) => its.#witness(one))];
    await its.goesOn();
    return its;
  }

  async #roam(one) {
    while (!this.#isOver) {
      const node = this.chance.of(this.nodes);
      if (node.ready && node !== this.onlooker) {
        const stays = setTimeout(() => one.leave(), this.chance.between(500, 4000));
        await one.enter(node.ready);
        clearTimeout(stays);
      }
      await pause(150); // what it meant to send again on that connection is over by then
    }
  }

  async #witness(node) {
    for (; !this.#isOver; await pause(200)) {
      const { newest } = this.ledger,
        answer =
          node.ready && (await get(node.ready, `/api/workshops/${node.workshop.code}/checkpoint`).catch(() => null));
      if (answer?.status !== 200) continue;
      const [, size, root] = answer.text.split('\n');
      this.signed.add(`${size} ${root}`);
      if (size < newest)
        this.ledger.complaints.push(`entry ${newest} had its receipt, and then a node signed a log of ${size}`);
    }
  }

  /** Ballots are acknowledged again. */
  goesOn() {
    const many = this.ledger.receipts + 10;
    return until('ballots are acknowledged', () => this.ledger.receipts >= many);
  }

  /** A log against all that was told and signed before it was asked for. */
  hold(text, signed = this.signed) {
    const roots = new Set(rootsOf(text)),
      { lost, wrong } = this.auditor.look(text, this.ledger),
      all = [
        ...lost,
        ...wrong,
        ...[...signed].filter((one) => !roots.has(one)).map((one) => `a checkpoint is of no log: ${one}`),
      ];
    if (all.length > 0) throw new Broken(all.join('\n'));
  }

  async audit() {
    for (const node of this.nodes) await node.saves();
    await this.goesOn();
    for (const one of this.people) one.quiet = true;
    const seen = await until('all have their answers, and all nodes the same log', async () => {
      if (this.people.some((one) => this.ledger.unknown(one.name).length > 0)) return false;
      const signed = [...this.signed],
        { receipts } = this.ledger,
        each = (what) => Promise.all(this.nodes.map(async (node) => (await node.read(what)).text)),
        logs = await each('log.jsonl'),
        results = await each('results');
      return new Set(logs).size === 1 && receipts === this.ledger.receipts && { signed, log: logs[0], results };
    });
    this.hold(seen.log, seen.signed);
    for (const text of seen.results) compareTallies(this.auditor, JSON.parse(text));
    for (const one of this.people) {
      one.quiet = false;
      one.leave();
    }
    await this.goesOn();
  }

  /** People and nodes; the database stays. */
  async empty() {
    this.#isOver = true;
    for (const one of this.people) one.leave();
    await stopNodes(this.nodes);
    await Promise.all(this.busy);
  }

  async end() {
    await this.empty();
    await this.databases.stop();
  }
}
