// One workshop through many lives of the program: who is in the room, what they were told, and what the log has of it. How each life ends
// is the business of those who use this.

import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';

import { writeAgenda } from '../support/agenda.mjs';
import { get } from '../support/http.mjs';
import { exportLog, stopSignal } from '../support/program.mjs';
import { ServerProcess } from '../support/server.mjs';
import { timeLimit } from '../support/time_limit.mjs';
import { Auditor, Ledger, missedDamage } from './ledger.mjs';
import { Facilitator, PostingVoter, Voter } from './voters.mjs';

const sockets = 9,
  posting = 3; // voters
const patienceMs = timeLimit(30000); // a machine that does other things as well

export const pause = (ms) => setTimeout(ms);

/** A promise that was broken, with what shows it. */
export class Broken extends Error {}

function fail(why) {
  throw new Broken(why);
}

export class Season {
  ledger = new Ledger();
  auditor = new Auditor();
  audits = 0;
  startMs = 300; // what a start takes, learnt from those that were let

  /** @param {string} folder for the agenda and, below it, the data @param {ReturnType<import("./chance.mjs").chances>} chance */
  constructor(folder, chance, data = join(folder, 'data')) {
    this.data = data;
    this.words = [writeAgenda(folder), '--data', data];
    this.desk = new Facilitator('desk', this.ledger, chance);
    this.people = [this.desk];
    for (let i = 0; i < sockets; i++) this.people.push(new Voter(`voter-${i}`, this.ledger, chance));
    for (let i = 0; i < posting; i++) this.people.push(new PostingVoter(`poster-${i}`, this.ledger, chance));
    const posters = this.people.filter((one) => one instanceof PostingVoter);
    this.desk.onSight = (items) => posters.forEach((one) => one.lookAt(items));
  }

  start = (env) => new ServerProcess(this.words, { env });

  /** It was to be killed, and nothing else: a life that ended by itself, or with a sanitizer's report, is a fault. */
  killed({ code, signal }, life) {
    if (signal !== 'SIGKILL') fail(`the program ended by itself (${code ?? signal}):\n${life.stderr}`);
  }

  /** Ready, and before anybody has come the log that it serves and its results are held against the ledger. */
  async served(life) {
    const ready = await life.ready;
    if (!ready) this.killed(await life.ended, life);
    this.startMs = performance.now() - life.started_ms;
    const [workshop, ...others] = ready.workshops;
    if (others.length > 0 || (this.code ?? workshop.code) !== workshop.code)
      fail('the workshop has another code, or company');
    this.code = workshop.code;
    const asked = (what) =>
      get(ready, `/api/workshops/${this.code}/${what}`, workshop.keys.organiser).catch(async (error) => {
        const how = await Promise.race([life.ended, pause(2000)]);
        fail(
          `${what}: ${error.cause ?? error}; the program ${how ? `ended with ${how.code ?? how.signal}` : 'still runs'}:\n${life.stderr}`,
        );
      });
    const deadline = performance.now() + patienceMs;
    do {
      this.audit((await asked('log.jsonl')).text);
      if (performance.now() > deadline) fail('an interrupted close is not finished after the restart');
    } while (this.auditor.is_listing);
    compareTallies(this.auditor, JSON.parse((await asked('results')).text));
    return ready;
  }

  /** @returns {Promise<unknown>} fulfilled when the last of them has lost the connection */
  enter(ready) {
    return Promise.all(this.people.map((one) => one.enter(ready)));
  }

  /** Until so many more receipts were given, or it has ended by itself. */
  async receiptsAre(more, life) {
    const many = this.ledger.receipts + more,
      until = performance.now() + patienceMs;
    while (this.ledger.receipts < many && life.child.exitCode === null && life.child.signalCode === null) {
      await pause(1);
      if (performance.now() > until)
        fail(`nothing was acknowledged for a long time; the program says:\n${life.stderr}`);
    }
  }

  /** Until the facilitator has sent that command. @param {import('./voters.mjs').Moment} moment */
  async reach(moment, life) {
    const is_reached = await Promise.race([
      this.desk.reach(moment).then(() => true),
      life.ended.then(() => false),
      setTimeout(patienceMs, false, { ref: false }),
    ]);
    if (!is_reached) fail(`the facilitator does not get to ${moment} a vote; the program says:\n${life.stderr}`);
  }

  async auditFolder() {
    const { stdout: text, code, stderr } = await exportLog(this.code, this.data);
    if (code !== 0) fail(`sawt export ended with ${code}: ${stderr}`);
    this.audit(text);
    return text;
  }

  /** All whose answer was lost ask again and learn the truth; then the votes are closed, it is stopped in peace, and the last log is held against everything. */
  async lastLife() {
    const life = this.start();
    for (const one of this.people) one.quiet = true;
    const ready = await this.served(life);
    const gone = this.enter(ready);
    const until = performance.now() + patienceMs;
    while (this.people.some((one) => this.ledger.unknown(one.name).length > 0)) {
      await pause(5);
      if (performance.now() > until) fail('some who ask again get no answer');
    }
    this.desk.closeAll();
    while (!this.desk.has_closed_all) {
      await pause(5);
      if (performance.now() > until) fail('the votes cannot be closed');
    }
    const how = await life.end(stopSignal);
    this.people.forEach((one) => one.leave());
    await gone;
    if (how.code !== 0 && stopSignal !== 'SIGKILL')
      fail(`told to stop, it ended with ${how.code ?? how.signal}:\n${life.stderr}`);
    const log = await this.auditFolder();
    if (!this.auditor.is_all_listed) fail('the last log has ballots that are not listed');
    const missed = missedDamage(log, this.ledger);
    if (missed.length > 0) fail(`this test would not notice: ${missed.join(', ')}`);
  }

  audit(text) {
    const { lost, wrong } = this.auditor.look(text, this.ledger);
    this.audits += 1;
    if (lost.length + wrong.length > 0)
      fail(`lost ${lost.length}, wrong ${wrong.length}\n${[...lost, ...wrong].slice(0, 20).join('\n')}`);
  }
}

/** What the results address says, against the count of an auditor. */
export function compareTallies(auditor, { items }) {
  for (const { key, ballots, scores } of auditor.tallies().filter(({ ballots }) => ballots > 0)) {
    const [item, number] = key.split('/');
    const round = items.find(({ id }) => id === item)?.rounds.find((one) => one.round === Number(number));
    const differs = Object.entries(scores).some(([option, score]) => round?.result?.scores[option] !== score);
    if (round?.ballots !== ballots || differs)
      fail(`${key} has ${ballots} ballots ${JSON.stringify(scores)}; the program says ${JSON.stringify(round)}`);
  }
  const roundsOf = (item) => items.find(({ id }) => id === item)?.rounds;
  for (const [key, present] of auditor.present) {
    const [item, number] = key.split('/'),
      { attendance } = roundsOf(item)[number - 1];
    if (attendance.of !== present)
      fail(`${key} was corrected to ${present} present, but has ${JSON.stringify(attendance)}`);
  }
  for (const [key, { item, round, then, what }] of auditor.annulled) {
    const successor = then === 'repeat' ? roundsOf(item)[round] : roundsOf(what.id);
    if (!roundsOf(item)[round - 1].void || !successor) fail(`Vote again (${then}) on ${key} did not take effect whole`);
  }
}
