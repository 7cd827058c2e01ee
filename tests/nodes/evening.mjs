// A hall on three nodes: people who go from node to node, lose answers and send again, and a witness who keeps every checkpoint that
// any node signs. `audit` holds all of it against the log.

import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';

import { Auditor, entriesOf, Ledger } from '../kill/ledger.mjs';
import { Broken, compareTallies, pause } from '../kill/season.mjs';
import { Facilitator, PostingVoter, Voter } from '../kill/voters.mjs';
import { get } from '../support/http.mjs';
import { timeLimit } from '../support/time_limit.mjs';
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
  ledger = new Ledger({ has_nodes: true });
  auditor = new Auditor();
  signed = new Set();
  /** A node that nobody goes to for a while, so that it only looks. */
  onlooker = null;
  #isOver = false;

  static async begin(chance, voters = 6) {
    const its = Object.assign(new Evening(), { chance, databases: await Databases.start() });
    its.nodes = await startNodes(its.databases, 3);
    const made = (Kind, name) => new (roaming(Kind))(name, its.ledger, chance),
      desk = made(Facilitator, 'desk'),
      poster = made(PostingVoter, 'poster');
    desk.onSight = (items) => poster.lookAt(items);
    its.desk = desk;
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

  /**
   * Until the facilitator has sent that command, and a random part of the time that its answer may take.
   * @param {import('../kill/voters.mjs').Moment} moment
   * @returns {Promise<import('./nodes.mjs').Node>} the node that got it
   */
  async reach(moment) {
    const node = await Promise.race([
      this.desk.reach(moment).then(() => this.nodes.find(({ ready }) => ready === this.desk.ready)),
      sleep(timeLimit(30_000), null, { ref: false }),
    ]);
    if (!node) throw new Broken(`the facilitator does not get to ${moment} a vote`);
    await pause(this.chance.between(0, Math.min(this.desk.answer_ms, 100)));
    return node;
  }

  /** A log against all that was told and signed before it was asked for. */
  hold(text) {
    const findings = this.#findingsIn(text, this.signed);
    if (findings.length > 0) throw new Broken(findings.join('\n'));
  }

  #findingsIn(text, signed) {
    const roots = new Set(rootsOf(text)),
      { lost, wrong } = this.auditor.look(text, this.ledger);
    return [
      ...lost,
      ...wrong,
      ...[...signed].filter((one) => !roots.has(one)).map((one) => `a checkpoint is of no log: ${one}`),
    ];
  }

  /** Closes the votes first, because only their lists show what the ballots say. */
  async audit() {
    for (const node of this.nodes) await node.saves();
    await this.goesOn();
    for (const one of this.people) one.quiet = true;
    const haveAnswers = () => this.people.every((one) => this.ledger.unknown(one.name).length === 0);
    await until('all have their answers', haveAnswers);
    this.desk.closeAll();
    const seen = await until('all nodes have the same log, with every ballot listed', async () => {
      if (!haveAnswers() || !this.desk.has_closed_all) return false;
      const signed = [...this.signed],
        { receipts } = this.ledger,
        each = (what) => Promise.all(this.nodes.map(async (node) => (await node.read(what)).text)),
        logs = await each('log.jsonl'),
        results = await each('results');
      if (new Set(logs).size > 1 || receipts !== this.ledger.receipts) return false;
      const findings = this.#findingsIn(logs[0], signed);
      return (findings.length > 0 || this.auditor.is_all_listed) && { findings, results };
    });
    if (seen.findings.length > 0) throw new Broken(seen.findings.join('\n'));
    for (const text of seen.results) compareTallies(this.auditor, JSON.parse(text));
    for (const one of this.people) {
      one.quiet = false;
      one.leave();
    }
    this.desk.closeAll(false);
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
