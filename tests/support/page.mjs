// A client that keeps its state as a page does.

import { empty, reduce } from '../../web/shared/store.js';
import { Connection } from './client.mjs';
import { until } from './until.mjs';

/** On a busy machine the server counts in the background, and a welcome can have tallies from before a ballot or a close. */
const hasCurrentTallies = ({ items, tallies }) =>
  Object.values(tallies).every(({ item, round, ballots, result, sheet }) => {
    const record = items[item].rounds[round - 1];
    return !result || (ballots === record.ballots && !!sheet?.says === (record.status === 'closed'));
  });

export class Page {
  /** The counted ballots that `request` has sent, which a phone keeps in its storage. @type {{cast: object, receipt: object}[]} */
  ballots = [];
  /** The projector keeps the plan beside its state. */
  plan = null;

  static async open(workshop, hello) {
    const page = Object.assign(new Page(), { hello, state: empty, connection: await Connection.open(workshop) });
    page.connection.onMessage = (message) => page.#receive(message);
    await page.reload();
    return page;
  }

  #receive(message) {
    this.state = reduce(message.type === 'welcome' ? empty : this.state, message);
    if (['welcome', 'plan'].includes(message.type)) this.plan = message.plan ?? null;
  }

  /** Sends a command or a ballot, and adds a counted ballot to `ballots`. @returns {Promise<object>} the receipt or refusal */
  async request(message) {
    const reply = await this.connection.request(message);
    if (message.type === 'cast' && reply.type === 'receipt') {
      this.ballots.push({ cast: message, receipt: reply });
      this.#receive({ ...reply, ballot: message.ballot }); // a receipt does not repeat the ballot, so the phone adds it
    }
    return reply;
  }

  /** Replaces the state that the messages have built with the one that a fresh page gets. */
  async reload() {
    this.connection.send({ type: 'hello', lang: 'en', ...this.hello });
    const welcome = await this.connection.next(({ type }) => type === 'welcome');
    if (welcome.you?.token) this.hello = { ...this.hello, token: welcome.you.token };
    return this.state; // which also has any message that came with the welcome
  }

  /** The state of a page that is opened now, once the server has finished counting. */
  async reloadWhenCounted() {
    await this.reload();
    return until('the tallies are current', () => hasCurrentTallies(this.state) && this.state);
  }

  close() {
    this.connection.socket.terminate();
  }
}
