// One workshop of the pair test, with its console, projector and phones. It records what was annulled and which rounds count.

import assert from 'node:assert/strict';

import { itemsInOrder } from '../../../web/shared/store.js';
import { create, readJson } from '../../support/http.mjs';
import { Page } from '../../support/page.mjs';
import { until } from '../../support/until.mjs';

const PHONE = { role: 'voter', history: true };

/** The facilitator's own phone. It takes part in every slip, and casts no ballot that counts. */
export const TESTER = 'tester';

export class Meeting {
  /** By the voter's position in the day's members, or TESTER. @type {Map<number | string, Page>} */
  phones = new Map();
  /** @type {{step: number, item: string, round: number, title: object, reason: any, ballots: number, is_contrary: boolean, is_unread: boolean}[]} */
  annulments = [];
  /** For each step that has been held, the round that counts. @type {{item: string, round: number}[]} */
  counted = [];
  #cards = [];

  /** @param {object} ready of the server @param {object} day @param {object} agenda */
  static async open(ready, day, agenda) {
    const workshop = await create(ready, agenda),
      meeting = Object.assign(new Meeting(), { day, workshop });
    [meeting.desk, meeting.stage] = await Promise.all(
      ['facilitator', 'stage'].map((role) => Page.open(workshop, { role, key: workshop.keys[role] })),
    );
    if (agenda.settings?.admission === 'cards') {
      for (const group of [...day.members, day.members[0]]) await meeting.act({ do: 'cards', count: 1, group });
      meeting.#cards = (await readJson(workshop, 'cards?first=1')).cards.map(({ code }) => code);
    }
    return meeting;
  }

  /** The present vote of a step. Replacements and a clean start change its id. @param {number} step */
  vote = (step) => itemsInOrder(this.desk.state).filter(({ replaced_by }) => !replaced_by)[step];

  /** Sends commands that must succeed, and brings the console's state up to date. */
  async act(...commands) {
    for (const command of commands) {
      const reply = await this.desk.request({ type: 'act', ...command });
      assert.equal(reply.type, 'receipt', JSON.stringify([command, reply]));
    }
    await this.desk.reload();
  }

  /** @param {string} command @param {number} step */
  onVote = (command, step) => this.act({ do: command, item: this.vote(step).id });

  /** Does nothing for a phone that has joined. @param {(number | string)[]} voters */
  async join(voters) {
    const { members } = this.day;
    for (const voter of voters.filter((one) => !this.phones.has(one))) {
      const card = this.#cards[voter === TESTER ? members.length : voter],
        group = members[voter === TESTER ? 0 : voter],
        phone = await Page.open(this.workshop, { ...PHONE, ...(card ? { card } : { group }) });
      delete phone.hello.card;
      this.phones.set(voter, phone);
    }
  }

  /** @param {number} step @param {(number | string)[]} voters @param {(options: object[]) => object[]} ballotsOf */
  async cast(step, voters, ballotsOf) {
    const { id, round, options } = this.vote(step),
      ballots = ballotsOf(options);
    await this.join(voters);
    for (const voter of voters) {
      const ballot = ballots[voter === TESTER ? 0 : voter];
      if (!ballot) continue;
      const reply = await this.phones.get(voter).request({ type: 'cast', item: id, round, ballot });
      assert.equal(reply.type, 'receipt', JSON.stringify([ballot, reply]));
    }
    await this.desk.reload();
  }

  /** Someone opens the participants' link, and closes it again. */
  async visit() {
    const visitor = await Page.open(this.workshop, { ...PHONE, group: this.day.members[0] });
    visitor.close();
  }

  /** A clean start makes each phone forget its token and its ballots. */
  forgetPhones() {
    for (const phone of this.phones.values()) phone.close();
    this.phones.clear();
  }

  /** Waits until the server counts exactly the phones that are here. */
  async settle() {
    await this.desk.reload();
    await until('the server counts the connected phones', () => this.desk.state.room.connected === this.phones.size);
  }

  async reconnect() {
    const again = async ({ hello, ballots }) => Object.assign(await Page.open(this.workshop, hello), { ballots });
    this.close();
    [this.desk, this.stage] = await Promise.all([this.desk, this.stage].map(again));
    for (const [voter, phone] of this.phones) this.phones.set(voter, await again(phone));
  }

  close() {
    for (const page of [this.desk, this.stage, ...this.phones.values()]) page.close();
  }
}
