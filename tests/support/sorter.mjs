// A person at the board, without a page: the console's own session over a connection that comes back.

import { setTimeout as pause } from 'node:timers/promises';

import { createTeamwork } from '../../web/desk/assistant/teamwork.js';
import { createSession } from '../../web/desk/board/session.js';
import { createActs } from '../../web/desk/state/acts.js';
import { empty, reduce } from '../../web/shared/store.js';
import { Connection } from './client.mjs';
import { until } from './until.mjs';

/** @param {import('./client.mjs').Workshop} workshop @param {{role: string, key: string}} hello @param {string} item */
export async function openSorter(workshop, hello, item) {
  let state = empty,
    is_stopped = false,
    clock = 0,
    connection;
  const send = (message) => connection?.send(message),
    acts = createActs({ send, now: Date.now }),
    team = createTeamwork(send, () => state),
    // Its clock runs fast, so that no press is taken for a slip.
    session = createSession({ ...team.shared, ask: acts.perform, clock: () => (clock += 1000) }, item, 1, new Map());

  async function stayConnected() {
    for (; !is_stopped; await pause(30)) {
      const opened = await Connection.open(workshop, hello).catch(() => null);
      if (!opened) continue;
      opened.onMessage = (message) => {
        opened.messages.length = 0;
        state = reduce(state, message);
        if (message.type === 'welcome') {
          connection = opened;
          if (is_stopped) opened.close();
          acts.resend();
        }
        team.receive(message);
        acts.receive(message);
      };
      await opened.closed;
    }
  }
  session.open();
  void stayConnected();
  await until('the board arrives', () => session.view.board.entry > 0);
  return {
    session,
    acts,
    disconnect: () => connection.socket.terminate(),
    stop() {
      is_stopped = true;
      connection.close();
    },
  };
}
