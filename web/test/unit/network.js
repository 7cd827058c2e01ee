// A clock and a network of our own, for the tests of connections.
import { connect } from '../../shared/socket.js';

/** A browser whose time moves only when told. */
export function world({ random = 0.5 } = {}) {
  let now = 1_000_000,
    next = 1;
  const timers = new Map(),
    sockets = [],
    states = [],
    messages = [];
  let set_by = 0,
    hidden = false;
  const wakes = [],
    wake = () => wakes.forEach((run) => run());
  const env = {
    open(url, protocol) {
      const socket = {
        url,
        protocol,
        readyState: 0,
        sent: [],
        closed: false,
        send(text) {
          this.sent.push(JSON.parse(text));
        },
        close() {
          this.closed = true;
          this.readyState = 3;
        },
      };
      sockets.push(socket);
      return /** @type {any} */ (socket);
    },
    setTimeout(run, ms) {
      timers.set(next, { at: now + ms, run });
      return next++;
    },
    clearTimeout(id) {
      timers.delete(id);
    },
    now: () => now,
    random: () => random,
    onWake: (run) => wakes.push(run),
    date: () => now + set_by,
    hidden: () => hidden,
  };
  const start = (more = {}, by = connect) =>
    by(
      {
        url: 'ws://h/ws/482913',
        hello: () => ({ type: 'hello', role: 'voter' }),
        onMessage: (m) => messages.push(m),
        onState: (s) => states.push(s),
        ...more,
      },
      env,
    );
  return {
    start,
    sockets,
    states,
    messages,
    get last() {
      return sockets[sockets.length - 1];
    },
    get now() {
      return now;
    },
    wake,
    setClock: (ms) => (set_by += ms),
    hide(is) {
      hidden = is;
      wake();
    },
    sleep(ms) {
      now += ms;
    }, // time passes, timers do not run: a phone with its screen off
    run(ms) {
      const end = now + ms;
      for (;;) {
        const due = [...timers].filter(([, { at }]) => at <= end).sort((a, b) => a[1].at - b[1].at)[0];
        if (!due) break;
        timers.delete(due[0]);
        now = Math.max(now, due[1].at);
        due[1].run();
      }
      now = end;
    },
    accept() {
      const socket = this.last;
      socket.readyState = 1;
      socket.onopen();
      this.say({ type: 'welcome', now });
      return socket;
    },
    say(message, socket = this.last) {
      socket.onmessage({ data: JSON.stringify(message) });
    },
    drop(code = 1006) {
      const socket = this.last;
      socket.readyState = 3;
      socket.onclose({ code });
    },
  };
}
