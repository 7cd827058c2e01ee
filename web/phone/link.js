// The phone's way to the room: a socket, and for as long as that fails (refused, swallowed, buffered or cut) one held request after the
// other. To the page both are one connection.

import { pauseAfter } from '../shared/retry.js';
import { browserEnv, connect } from '../shared/socket.js';
import { BYE, WELCOME } from '../shared/wire.js';

/** @typedef {import('../shared/wire.js').Message} Message */

const TRUST_MS = 8000; // a request that is held longer may have been forgotten on the way

/**
 * @param {import('../shared/socket.js').Options} options
 * @param {(has: object, stop: AbortController) => Promise<Message|null>} poll says hello by a request, with what the phone has already
 */
export function openLink(options, poll, env = browserEnv()) {
  let state = /** @type {import('../shared/socket.js').State} */ ({ phase: 'connecting', lost_ms: 0 });
  let asking = /** @type {AbortController|null} */ (null),
    pause = /** @type {any} */ (null),
    failures = 0,
    began = 0,
    answered = false,
    failed_at = -Infinity;

  const socket = connect(
    {
      ...options,
      rests: true,
      spared: () => answered,
      onState(now) {
        state = now;
        if (socket.fails) void (asking || ask());
        else if (now.phase === 'open' || now.phase === 'ended') stop();
        report();
      },
    },
    env,
  );

  const report = () =>
    options.onState(
      answered ? { phase: 'open', lost_ms: 0 } : { ...state, lost_ms: Math.min(state.lost_ms, env.now() - failed_at) },
    );

  function stop() {
    asking?.abort();
    env.clearTimeout(pause);
    [asking, answered, failures] = [null, false, 0];
  }

  /** In place of the request that is under way. @param {object} [has] */
  async function ask(has = {}) {
    asking?.abort();
    env.clearTimeout(pause);
    const own = (asking = new AbortController());
    if (env.hidden()) return;
    began = env.now();
    const message = await poll(has, own);
    if (own !== asking) return;
    const is_good = !!message && message.type !== BYE;
    if (answered && !is_good) failed_at = env.now();
    answered = is_good;
    if (message) socket.hear(message);
    if (own !== asking) return;
    report();
    if (!is_good) {
      const wait = Math.max(message?.retry_ms ?? 0, pauseAfter(failures++) - (env.now() - began));
      pause = env.setTimeout(() => ask(), wait);
      return;
    }
    failures = 0;
    void ask(message.type === WELCOME ? { entry: message.entry, tag: message.tag } : has);
  }

  const anew = () => void (asking && ask());
  env.onWake(anew);

  return {
    send: socket.send,
    now: socket.now,
    ask() {
      socket.ask();
      if (env.now() - began >= TRUST_MS) anew();
    },
    close: socket.close,
    hello() {
      socket.hello();
      anew();
    },
    wake() {
      socket.wake();
      anew();
    },
    get by() {
      return answered ? 'requests' : 'socket';
    },
  };
}
