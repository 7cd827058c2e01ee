// Ballots on their way. One per item and round is kept in the phone's storage with an id made once, and sent again with
// that id until the server says "counted" or "not counted": over the socket, and by a plain request as well where that is not there or does
// not answer. However often it is sent, it is one ballot. A change of mind waits for the answer to what went before, which
// could else arrive after it by the other way, and count in its place.

import { randomId } from '../shared/random_id.js';
import { pauseAfter } from '../shared/retry.js';
import { CAST, RECEIPT, REFUSED } from '../shared/wire.js';

const KEY = 'outbox';
const POST_MS = 1500; // unanswered so long: by the other way too

/** @typedef {import('../shared/wire.js').Ballot} Ballot */
/** @typedef {import('../shared/wire.js').Message} Message */
/** @typedef {{id:string, item:string, round:number, ballot:Ballot, at:number, is_secret?:boolean, spare_bytes?:number, waits?:string, after?:Pending}} Pending `spare_bytes`: the padding that hides the ballot's length; `waits`: the server's reason to ask for patience; `after`: what goes first */
/**
 * @typedef {object} Ways
 * @property {import('../shared/storage.js').Storage} storage
 * @property {(message: Message, spare_bytes?: number) => boolean} send false if there is no socket
 * @property {(message: Message, spare_bytes?: number) => Promise<Message|null>} post null if that did not work either
 * @property {(pending: Pending, answer: Message) => void} onAnswer a receipt or a final refusal
 * @property {() => number} [now]
 */

/** @param {Ways} ways */
export function createOutbox({ storage, send, post, onAnswer, now = () => Date.now() }) {
  /** When each was last sent in this visit, how long it is waited for, and how often it was in vain. @type {Map<string, {at: number, wait: number, tries: number, pending: Pending}>} */
  const sent = new Map();

  /** @returns {Record<string, Pending>} */
  const all = () => storage.get(KEY) ?? {};
  /** @param {Record<string, Pending>} pending */
  const save = (pending) => (Object.keys(pending).length ? storage.set(KEY, pending) : storage.remove(KEY));
  const due = () => Object.values(all()).map((pending) => pending.after ?? pending);

  /** @param {string} item @param {number} round @returns {Pending|null} */
  const waiting = (item, round) => all()[`${item}/${round}`] ?? null;

  /** What this tab has sent: another one may have had its answer first, and has its own paper to keep. @param {Message|null} answer */
  function settle(answer, pending = sent.get(answer?.id)?.pending) {
    if (!pending || !answer) return;
    const key = `${pending.item}/${pending.round}`,
      rest = all();
    if (answer.type === REFUSED && answer.retry)
      return void (rest[key] && save({ ...rest, [key]: { ...rest[key], waits: answer.reason } }));
    if (rest[key]?.after?.id === pending.id) delete rest[key].after;
    else if (rest[key]?.id === pending.id) delete rest[key];
    save(rest);
    sent.delete(pending.id);
    onAnswer(pending, answer);
    flush();
  }

  /** Sends what is due. Called often; does nothing most of the time. */
  function flush() {
    for (const pending of due()) {
      const { id, item, round, ballot, spare_bytes } = pending,
        { at = 0, wait = 0, tries = 0 } = sent.get(id) ?? {};
      if (Math.abs(now() - at) < wait) continue;
      const message = { type: CAST, id, item, round, ballot };
      sent.set(id, { at: now(), wait: Math.max(POST_MS, pauseAfter(tries + 2)), tries: tries + 1, pending });
      // A socket on which the server asks for patience is sound.
      if (!send(message, spare_bytes) || (tries > 0 && !waiting(item, round)?.waits))
        void post(message, spare_bytes).then(settle);
    }
  }

  function hurry() {
    sent.clear();
    flush();
  }

  return {
    waiting,
    /**
     * Keeps a ballot and sends it. The same ballot again, e.g. by a second tap, stays the same one.
     * @param {string} item @param {number} round @param {Ballot} ballot @param {{secrecy?: string, ballot_bytes?: number}} [vote]
     */
    cast(item, round, ballot, { secrecy, ballot_bytes = 0 } = {}) {
      const before = waiting(item, round) ?? undefined;
      if (JSON.stringify(before?.ballot) === JSON.stringify(ballot)) return;
      const pending = {
        id: randomId(16),
        item,
        round,
        ballot,
        at: now(),
        after: before?.after ?? before,
        is_secret: secrecy === 'secret',
        spare_bytes: Math.max(0, ballot_bytes - new TextEncoder().encode(JSON.stringify(ballot)).length),
      };
      save({ ...all(), [`${item}/${round}`]: pending });
      flush();
    },
    /** A fresh connection: what the server already has is settled, all the rest goes out again. @param {Record<string, import('../shared/wire.js').Mine>} mine */
    connected(mine) {
      sent.clear();
      for (const [item, counted] of Object.entries(mine))
        settle(
          { type: RECEIPT, ...counted, item },
          due().find(({ id }) => id === counted.id),
        );
      flush();
    },
    flush,
    /** A person asks for it: everything at once, on whichever way is there. */
    hurry,
    /** @param {Message} answer a receipt or a refusal */
    answer: settle,
    items: () => due().map(({ item }) => item),
    get busy() {
      return sent.size > 0;
    },
    get empty() {
      return due().length === 0;
    },
  };
}
