// What the console and the assistant's page share: their own messages, and who is working on what.

import { randomId } from '../../shared/random_id.js';
import { WELCOME, WORKING } from '../../shared/wire.js';

/** @typedef {import('../../shared/wire.js').Message} Message */
/** @typedef {ReturnType<typeof createTeamwork>['shared']} Teamwork */

const REPORT_EVERY_MS = 250;

/** @param {(message: Message) => boolean} send @param {() => State} stateNow */
export function createTeamwork(send, stateNow) {
  const page = randomId();
  /** @type {Set<(message: Message) => void>} */
  const listeners = new Set();
  let work = /** @type {import('../../shared/wire.js').Work | null} */ (null),
    reported = 'null',
    is_pausing = false;

  function report() {
    if (is_pausing || reported === JSON.stringify(work)) return;
    reported = JSON.stringify(work);
    send({ type: WORKING, page, ...work });
    is_pausing = true;
    setTimeout(() => {
      is_pausing = false;
      report();
    }, REPORT_EVERY_MS);
  }

  return {
    /** @param {Message} message from the server */
    receive(message) {
      if (message.type === WELCOME && work) {
        reported = '';
        report();
      }
      for (const listener of listeners) listener(message);
    },
    shared: {
      page,
      send,
      /** @param {(message: Message) => void} listener */
      onMessage(listener) {
        listeners.add(listener);
        return () => void listeners.delete(listener);
      },
      /** @param {typeof work} now */
      reportWork(now) {
        work = now;
        report();
      },
      colleagues: () => (stateNow().room.work ?? []).filter((one) => one.page !== page),
    },
  };
}
