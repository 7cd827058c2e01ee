// Servers whose date a test sets. Their time zone is UTC.

import { join } from 'node:path';

import { Shim } from '../faults/shim.mjs';
import { Facilitator } from './client.mjs';
import { scratchFolder } from './program.mjs';
import { serverNow } from './server_clock.mjs';

export class Calendar {
  #shim;

  /** @param {Pick<import('node:test').TestContext, 'after'>} t @param {string} day such as 2027-01-15 */
  constructor(t, day) {
    const { path, remove } = scratchFolder();
    this.#shim = new Shim(path, join(path, 'clock'));
    t.after(() => {
      this.#shim.close();
      remove();
    });
    this.env = { ...this.#shim.env, TZ: 'UTC0' };
    this.#set(day);
  }

  /** Sets the clock to the morning of that day. @param {string} day */
  #set(day) {
    this.today = day;
    this.#shim.setClock(Date.parse(`${day}T08:00:00Z`) - serverNow());
  }

  /**
   * A running server ignores a jump of the clock, so this kills it and starts it again on that day.
   * @param {string} day @param {{running: import('./server.mjs').Server, desk: Facilitator}} workshop gets a new `desk`
   */
  async turnTo(day, workshop) {
    await workshop.running.kill();
    this.#set(day);
    await this.applyTo(() => workshop.running.restart());
    workshop.desk = await Facilitator.open(workshop.running);
  }

  /** The programs that `start` starts follow this calendar. @template T @param {() => Promise<T>} start */
  async applyTo(start) {
    const before = process.env;
    process.env = { ...before, ...this.env };
    try {
      return await start();
    } finally {
      process.env = before;
    }
  }
}
