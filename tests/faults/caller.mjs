// One who asks one thing at a time and waits for the answer: a voter or the facilitator of a short run in which the disk fails.

import { Connection } from '../support/client.mjs';
import { firstWorkshop } from '../support/server.mjs';

export class Caller {
  #waiting = new Map();
  saving = true;
  changes = [];

  /** @returns {Promise<Caller>} when the welcome has come */
  static async open(ready, hello, ledger) {
    const caller = new Caller(),
      connection = await Connection.open(firstWorkshop(ready), { lang: 'en', ...hello });
    Object.assign(caller, { ledger, connection, socket: connection.socket });
    connection.onMessage = (message) => caller.#hear(message);
    connection.closed.then(() => caller.#waiting.forEach((answered) => answered({ type: 'gone' })));
    caller.welcome = await connection.next(({ type }) => type === 'welcome');
    return caller;
  }

  #hear(said) {
    if (said.type === 'room') this.saving = said.saving;
    if (said.type === 'change') this.changes.push(said);
    if (said.type === 'receipt') this.ledger.receipt(said);
    if (said.type === 'refused') this.ledger.refused(said);
    if (said.type !== 'receipt' && said.type !== 'refused') return;
    this.#waiting.get(said.id)?.(said);
    this.#waiting.delete(said.id);
  }

  /** @param {object} message a cast or an act with its id @returns {Promise<object>} the receipt or refusal; {type: "gone"} when the program is */
  ask(message, by) {
    const { id, item, round, ballot } = message;
    if (!this.ledger.asked.has(id)) this.ledger.ask({ id, by, item, message, ...(ballot && { round, ballot }) });
    if (this.socket.readyState !== this.socket.OPEN) return Promise.resolve({ type: 'gone' });
    return new Promise((answered) => {
      this.ledger.asked.get(id).flying = 1;
      this.#waiting.set(id, answered);
      this.connection.send(message);
    });
  }

  leave() {
    this.socket.terminate();
  }
}
