// One connection to the server that keeps itself alive. A link that has gone quiet, or has slept, is doubted: it is asked, a fresh one is
// opened beside it, and whichever answers first stays. It reports its state and hands messages on; it queues nothing, because what
// must not be lost has a place of its own (the phone's outbox).
//
// Times are those of a clock that nobody sets. How old a message is, is told by the server's time in it: a browser that wakes up hands
// over what came before its sleep as if it were new.

import { SELDOM_MS, pauseAfter } from './retry.js';
import { BYE, KEY, PACE, PING, PONG, REST, SUBPROTOCOL, WELCOME } from './wire.js';

export const BEAT_MS = 2000; // the server gives a sign of life so often
const GRACE_MS = 1000; // for a sign of life, and then for the answer to a ping
const DOUBT_MS = 3000; // still nothing: the link is dead, whatever the browser believes
const OPENING_MS = 8000; // from the first packet to the welcome, on a bad link
const STEADY_MS = 5000; // a connection that held so long starts the pauses anew
const TICK_MS = 500;

/** Close codes after which coming back is of no use, with the reason they stand for. @type {Record<number, string>} */
const FINAL_CODES = { 1009: 'too-big', 4400: 'bad-message', 4401: 'wrong-key', 4404: 'unknown-workshop' };
const FINAL = /^(wrong|key|unknown|workshop|archived|too-big|bad)/; // reasons of byes that are for good

/** @typedef {import('./wire.js').Message} Message */
/** @typedef {import('./channel.js').SocketChannel} Channel */
/** @typedef {{phase:'connecting'|'open'|'lost'|'ended', lost_ms:number, reason?:string, text?:string}} State */
/**
 * @typedef {object} Env what the browser gives, replaced in tests
 * @property {(url: string, protocol: string) => WebSocket} open
 * @property {(run: () => void, ms: number) => any} setTimeout
 * @property {(timer: any) => void} clearTimeout
 * @property {() => number} now only grows, and may stand still while the device sleeps
 * @property {() => number} date goes on then, and may be set
 * @property {() => boolean} hidden
 * @property {() => number} random
 * @property {(wake: () => void) => void} onWake calls back when the page is shown or hidden, or the network returns
 */
/**
 * @typedef {object} Options
 * @property {string} url
 * @property {() => Message} hello made anew each time
 * @property {(server_key: string) => Channel|undefined} [openChannel] for a URL with `?box`; nothing is sent until it gives a channel
 * @property {(message: Message) => void} onMessage each message, byes and pongs included
 * @property {(state: State) => void} onState on each change, and every half second while the link is in doubt or lost
 * @property {(reason: string) => boolean} [retryAfter] may turn a bye that ends everything into one more try
 * @property {() => number} [beat] milliseconds from one sign of life to the next, as things stand
 * @property {() => boolean} [spared] the page has another way just now, so a socket is tried seldom
 * @property {boolean} [rests] nothing is heard or tried while nobody sees the page
 * @property {WebSocket & {said: string[]}} [begun] opened before this script came, with what it has heard
 */
/** @typedef {{socket: WebSocket, since: number, server_key?: string, channel?: Channel}} Line */
/** @typedef {ReturnType<typeof connect>} Socket */

/** The address of the workshop's WebSocket beside this page. @param {string} code */
export function socketUrl(code, place = location) {
  return `${place.protocol === 'https:' ? 'wss' : 'ws'}://${place.host}/ws/${code}`;
}

/** @returns {Env} */
export function browserEnv() {
  return {
    open: (url, protocol) => new WebSocket(url, protocol),
    setTimeout: (run, ms) => setTimeout(run, ms),
    clearTimeout: (timer) => clearTimeout(timer),
    now: () => performance.now(),
    date: () => Date.now(),
    hidden: () => document.visibilityState === 'hidden',
    random: () => Math.random(),
    onWake(wake) {
      addEventListener('online', wake);
      addEventListener('pageshow', ({ persisted }) => persisted && wake());
      document.addEventListener('visibilitychange', wake);
    },
  };
}

/** @param {Options} options @param {Env} [env] */
export function connect(options, env = browserEnv()) {
  const {
    url,
    hello,
    openChannel,
    onMessage,
    onState,
    retryAfter = () => false,
    beat = () => BEAT_MS,
    spared,
    begun,
  } = options;
  let current = /** @type {Line|null} */ (null), // has been welcomed
    trial = /** @type {Line|null} */ (null); // has not; one at a time, since a browser lets a second one wait for the first
  /** @type {State['phase']} */
  let phase = 'connecting';
  let ended = /** @type {{reason:string, text?:string}|null} */ (null);
  let failures = 0,
    resting = false;
  let heard_at = 0,
    interval_ms = 0, // by so much a busy server may delay its heartbeats
    ticked = env.date(),
    doubted_at = /** @type {number|null} */ (env.now()); // null while all is well
  let pause = /** @type {any} */ (null),
    tick = /** @type {any} */ (null);
  let retry_ms = /** @type {number|null} */ (null);
  let excused = false; // the page took care of what the bye complained about
  let offset = env.date() - env.now(); // to the server's time

  const doubtMs = () => (doubted_at === null ? 0 : env.now() - doubted_at);
  const overdueMs = () => env.now() - heard_at - beat() - interval_ms;
  const unseen = () => !!options.rests && env.hidden();
  const report = () => onState({ phase, lost_ms: phase === 'open' ? 0 : doubtMs(), ...ended });

  function open() {
    callOff();
    try {
      adopt(env.open(url, SUBPROTOCOL));
    } catch {
      again();
    }
  }

  /** @param {WebSocket} socket @param {string[]} [said] */
  function adopt(socket, said = []) {
    /** @type {Line} */
    const line = (trial = { socket, since: env.now() });
    const counts = () => line === trial || line === current;
    socket.binaryType = 'arraybuffer';
    socket.onopen = () => greet(line);
    socket.onmessage = ({ data }) => counts() && receive(line, data);
    socket.onclose = ({ code }) => counts() && lose(line, code);
    greet(line);
    for (const data of said) receive(line, data);
  }

  /** @param {Line} line @param {string|ArrayBuffer} data */
  function receive(line, data) {
    let message;
    try {
      message = JSON.parse(typeof data === 'string' ? data : (line.channel?.decrypt(data) ?? ''));
    } catch {
      if (typeof data !== 'string') lose(line);
      return;
    }
    if (!message || typeof message.type !== 'string') return;
    const wins = message.type === WELCOME && line === trial,
      answers = message.type === PONG && doubted_at !== null && message.t === Math.round(doubted_at);
    if (typeof message.now === 'number') learnClock(message.now, wins ? 0 : answers ? doubtMs() : Infinity);
    if (wins || message.type === PACE) interval_ms = message.interval_ms ?? 0;
    if (wins) {
      drop(current);
      [current, trial, phase] = [line, null, 'open'];
    }
    if (wins || answers) {
      doubted_at = null;
      callOff();
      report();
    }
    if (message.type === KEY) {
      line.server_key = message.public;
      greet(line);
    }
    hand(message);
    if (message.type === WELCOME && unseen()) rest();
  }

  /** The server's clock, from the message that travelled fastest. @param {number} now in it @param {number} took_ms at most */
  function learnClock(now, took_ms) {
    const least = now - env.now();
    offset = Math.min(Math.max(offset, least), least + took_ms);
    heard_at = now - offset;
  }

  /** @param {Message} message */
  function hand(message) {
    const { type, reason, retry_ms: wait, text } = message;
    if (type === BYE) {
      retry_ms = typeof wait === 'number' ? wait : null;
      if (FINAL.test(reason) && !(excused = retryAfter(reason))) end(reason, text);
    }
    onMessage(message);
  }

  /** @param {string} reason @param {string} [text] */
  function end(reason, text) {
    ended = { reason, text };
    phase = 'ended';
    drop(current);
    callOff();
    env.clearTimeout(tick);
    report();
  }

  /** From here on nothing of it counts. @param {Line|null} line */
  function drop(line) {
    if (line === current) current = null;
    if (line === trial) trial = null;
    line?.socket.close();
  }

  function callOff() {
    drop(trial);
    env.clearTimeout(pause);
    pause = null;
  }

  /** @param {Line} line @param {number} [code] */
  function lose(line, code = 0) {
    const reason = FINAL_CODES[code];
    if (line === current) {
      phase = 'lost';
      doubted_at ??= env.now();
      if (env.now() - line.since >= STEADY_MS) failures = 0;
    }
    drop(line);
    if (reason && !excused && !retryAfter(reason)) return end(reason);
    excused = false;
    if (!trial) again();
    report();
  }

  /** The next try: when the server asked for it, or after the usual pause. */
  function again() {
    const usual = pauseAfter(failures++, spared?.() ? SELDOM_MS : undefined, env.random());
    env.clearTimeout(pause);
    pause = env.setTimeout(() => unseen() || open(), retry_ms === null ? usual : retry_ms * (1 + env.random() / 2));
    retry_ms = null;
  }

  function watch() {
    tick = env.setTimeout(watch, TICK_MS);
    const slept = env.date() - ticked >= DOUBT_MS && !env.hidden(); // a hidden page gets few ticks
    ticked = env.date();
    if (unseen()) return;
    if (slept) wake();
    if (trial && env.now() - trial.since >= OPENING_MS) lose(trial);
    if (doubted_at !== null) report();
    if (!current) return;
    if (doubtMs() >= DOUBT_MS) lose(current);
    else if (doubtMs() >= GRACE_MS && !trial && !pause) open();
    else if (overdueMs() >= GRACE_MS) doubt();
  }

  function doubt() {
    if (doubted_at !== null) return;
    doubted_at = env.now();
    transmit(current, { type: PING, t: Math.round(doubted_at) });
  }

  function rest() {
    resting = true;
    transmit(current, { type: REST });
  }

  /** Whatever was open before is not trusted, and no pause is waited for. */
  function wake() {
    if (phase === 'ended') return;
    if (env.hidden()) return void (unseen() && rest());
    ticked = env.date();
    if (current || resting) doubted_at = null;
    if (resting) greet(current);
    resting = false;
    doubt();
    if (!trial || env.now() - trial.since >= GRACE_MS) open();
  }

  /** @param {Line|null} line */
  function greet(line) {
    if (line?.socket.readyState !== 1) return;
    if (line.server_key) line.channel ??= openChannel?.(line.server_key);
    if (line.channel || !openChannel) transmit(line, hello());
  }

  /** @param {Line|null} line @param {Message} message @param {number} [spare_bytes] */
  function transmit(line, message, spare_bytes) {
    if (line?.socket.readyState !== 1) return false;
    const text = JSON.stringify(message);
    line.socket.send(line.channel?.encrypt(text, spare_bytes) ?? text);
    return true;
  }

  env.onWake(wake);
  tick = env.setTimeout(watch, TICK_MS);
  // What it has heard is handed on when the caller has this connection.
  if (begun) queueMicrotask(() => (ended ? begun.close() : begun.readyState < 2 ? adopt(begun, begun.said) : open()));
  else open();

  return {
    /** @param {Message} message @param {number} [spare_bytes] of padding @returns {boolean} whether it left; nothing is kept for later */
    send: (message, spare_bytes) => transmit(current, message, spare_bytes),
    /** Says hello again, after a change of group or language. */
    hello: () => [current, trial].forEach(greet),
    /** What came by another way. A welcome there has won against a socket that is still in doubt. @param {Message} message */
    hear(message) {
      if (typeof message.now === 'number') learnClock(message.now, GRACE_MS);
      if (message.type === WELCOME && current) lose(current);
      hand(message);
    },
    /** An answer is late, or somebody wonders: the link is asked, unless it has just been heard. */
    ask: () => void (env.now() - heard_at >= BEAT_MS && doubt()),
    wake,
    close: () => end('closed'),
    /** The server's time, as well as it is known. */
    now: () => Math.round(env.now() + offset),
    get phase() {
      return phase;
    },
    /** Whether another way is worth trying. */
    get fails() {
      return !ended && doubted_at !== null && ((!current && failures > 1) || doubtMs() >= 2 * GRACE_MS);
    },
  };
}
