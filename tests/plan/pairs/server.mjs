// A server that many pairs share. It starts on an evening, and its first restart is on the next morning. Its time zone is UTC.

import { join } from 'node:path';

import { Shim } from '../../faults/shim.mjs';
import { scratchFolder } from '../../support/program.mjs';
import { serverNow } from '../../support/server_clock.mjs';
import { Server } from '../../support/server.mjs';

const EVENING = Date.parse('2027-03-09T19:30:00Z');
const MORNING = Date.parse('2027-03-10T09:30:00Z');

/** @param {Pick<import('node:test').TestContext, 'after'>} t */
export async function startInTheEvening(t) {
  const { path } = scratchFolder(),
    clock = new Shim(path, join(path, 'clock'));
  async function withClock(start) {
    const before = process.env;
    process.env = { ...before, ...clock.env, TZ: 'UTC0' };
    try {
      return await start();
    } finally {
      process.env = before;
    }
  }
  clock.setClock(EVENING - serverNow());
  const running = await withClock(() => Server.start(null, ['--messages-per-10s', '100000']));
  t.after(async () => {
    await running.stop();
    clock.close();
  });
  return {
    running,
    /** @param {'night' | 'restart'} pause */
    async restart(pause) {
      await running.kill();
      if (pause === 'night') clock.setClock(MORNING - serverNow());
      await withClock(() => running.restart());
    },
  };
}
