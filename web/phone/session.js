// One workshop on this phone: the connection, what it tells, the outbox and the votes being made. It answers the server's
// byes for the page, and has no view of its own: it calls back when there is something new to show.

import { connect, socketUrl } from '../shared/socket.js';
import { createStore } from '../shared/store.js';
import { HELLO, RECEIPT, REFUSED, WELCOME } from '../shared/wire.js';
import { long_code, tablet, workshopStorage } from './identity.js';
import { createOutbox } from './outbox.js';
import { hexOf, sealed } from './sealed.js';
import { createVoting } from './voting.js';

/** @typedef {import('../shared/wire.js').Message} Message */
/** @typedef {ReturnType<typeof openSession>} Session */
/**
 * @typedef {object} Page
 * @property {() => void} show something changed
 * @property {() => string} lang
 * @property {(pending: import('./outbox.js').Pending, answer: Message) => void} answered
 */

/** Without https; a browser that lacks such large numbers speaks in the open there. */
const in_the_open = location.protocol === 'http:' && typeof BigInt === 'function';

/** @param {string} code @param {Page} page @param {(item: import('../shared/wire.js').Item) => import('./kinds.js').Kind|null} kindOf */
export function openSession(code, page, kindOf) {
  const storage = workshopStorage(code);
  const store = createStore(page.show);
  let connection = /** @type {import('../shared/socket.js').State} */ ({ phase: 'connecting', lost_ms: 0 });
  let group = /** @type {string|null} */ (null); // chosen, not yet confirmed
  let timer = 0,
    made = ''; // a token that no welcome has answered yet

  const outbox = createOutbox({ storage, send: (message) => socket.send(message), post, onAnswer: settled });
  const voting = createVoting(storage, outbox, kindOf);
  const socket = connect({
    url: socketUrl(code) + (in_the_open ? '?number' : '?') + long_code,
    hello,
    onMessage: receive,
    onState: changed,
    retryAfter: forgetToken,
  });

  /** The name, for votes by name, goes each time: the same one again changes nothing. @param {import('./sealed.js').Seal|null} by */
  function hello(by) {
    if (in_the_open && !by) return null;
    const wanted = group ?? (storage.get('token') ? null : storage.get('group'));
    return {
      type: HELLO,
      role: 'voter',
      ...who(by),
      group: wanted ?? undefined,
      name: storage.get('name') ?? undefined,
      // Who names a table is sent its sheets, which a phone that never wrote has no use for.
      table: ((storage.get('writes') || storage.get('sheets')) && storage.get('table')) || undefined,
      lang: page.lang(),
    };
  }

  /** The phone makes its token, so that it need not be told. @param {import('./sealed.js').Seal|null} by @param {string} [body] @returns {{sealed?: string, token?: string, key?: string}} */
  function who(by, body) {
    const token = storage.get('token') ?? (made ||= hexOf(crypto.getRandomValues(new Uint8Array(16))));
    return by ? { sealed: sealed(by, `${token} ${tablet}`, body) } : { token, key: tablet || undefined };
  }

  /** A token that this server does not know is dropped; the voter comes in anew. @param {string} reason */
  function forgetToken(reason) {
    if ((reason !== 'wrong-token' && reason !== 'wrong-key') || !storage.get('token')) return false;
    storage.remove('token');
    return true;
  }

  /** @param {Message} message */
  function receive(message) {
    // A receipt with a ballot is of one that came from another phone of the same voter.
    if (message.type === REFUSED || (message.type === RECEIPT && !message.ballot)) return outbox.answer(message);
    if (message.type === WELCOME) voting.recall(message.mine ?? {});
    store.dispatch(message);
    if (message.type !== WELCOME) return;
    if (!storage.get('token')) storage.set('token', made);
    if (message.you.group) storage.set('group', message.you.group);
    if (message.you.group) storage.remove('no_group');
    group = null;
    outbox.connected(message.mine ?? {});
  }

  /** @param {import('./outbox.js').Pending} pending @param {Message} answer */
  function settled(pending, answer) {
    voting.answered(pending, answer);
    store.dispatch({ ...answer, item: pending.item, round: pending.round, ballot: pending.ballot });
    page.answered(pending, answer);
    page.show();
  }

  /** The way round a network that breaks sockets. @param {Message} message @returns {Promise<Message|null>} */
  async function post(message) {
    if (!storage.get('token')) return null;
    const stop = new AbortController(),
      limit = setTimeout(() => stop.abort(), 8000);
    try {
      const body = JSON.stringify({
        ...message,
        group: storage.get('group') ?? undefined,
        name: storage.get('name') ?? undefined,
      });
      // Only a seal has room for the tablet's key, without which its token is another voter's.
      const { token, sealed: secret } = who(
        in_the_open || tablet ? await (await fetch('/api/number')).json() : null,
        body,
      );
      const answer = await fetch(`/api/workshops/${code}/cast${long_code && location.search}`, {
        method: 'POST',
        headers: {
          Authorization: `Bearer ${secret ?? token}`,
          'Content-Type': 'application/json',
          'Accept-Language': page.lang(),
        },
        body,
        cache: 'no-store',
        signal: stop.signal,
      });
      return answer.ok ? await answer.json() : null;
    } finally {
      clearTimeout(limit);
    }
  }

  /** @param {import('../shared/socket.js').State} state */
  function changed(state) {
    connection = state;
    page.show();
  }

  // Another tab of the same person sent something: ask what the server has now.
  const onStorage = (/** @type {StorageEvent} */ event) => {
    if (event.key?.endsWith(`${code}.outbox`) && !event.newValue) socket.hello();
  };
  addEventListener('storage', onStorage);
  timer = window.setInterval(() => {
    if (outbox.empty) return;
    outbox.flush(connection.lost_ms);
    page.show();
  }, 500);

  return {
    code,
    long_code,
    voting,
    outbox,
    storage,
    get state() {
      return store.state;
    },
    get connection() {
      return connection;
    },
    get group() {
      return group;
    },
    now: () => socket.now(),
    /** @param {string} id */
    setGroup(id) {
      group = id;
      storage.set('group', id);
      socket.hello();
      page.show();
    },
    /** Says again who this is: in which language the server should refuse, under which name a vote by name is cast. */
    greet: () => socket.hello(),
    hurry() {
      socket.wake();
      outbox.hurry(connection.lost_ms);
    },
    close() {
      clearInterval(timer);
      removeEventListener('storage', onStorage);
      socket.close();
    },
  };
}
