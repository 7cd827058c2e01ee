// Questions and upvotes on their way to the server. Each is stored with an id that is made once, and sent again with that id until
// the server answers, so it counts once. They go one at a time, so that taking an upvote back cannot overtake the upvote.

import { randomId } from '../../shared/random_id.js';
import { pauseAfter } from '../../shared/retry.js';

const KEY = 'question_outbox';
const ANSWER_MS = 1500; // then it goes by HTTP as well

/** @typedef {import('../../shared/wire.js').Message} Message */
/**
 * @typedef {object} Transport
 * @property {Pick<import('../../shared/storage.js').Storage, 'get'|'set'>} storage
 * @property {(message: Message) => boolean} send false if there is no socket
 * @property {(message: Message) => Promise<Message|null>} post null if no answer came
 * @property {(message: Message, answer: Message) => void} onAnswer a receipt or a final refusal
 * @property {() => number} [now]
 */

/** @param {Transport} transport */
export function createQuestionOutbox({ storage, send, post, onAnswer, now = () => performance.now() }) {
  /** The last attempt of this tab. @type {{message: Message, tries: number, nextAt: number}|null} */
  let attempt = null;

  /** @returns {Message[]} */
  const waiting = () => storage.get(KEY) ?? [];

  /** Sends the oldest message if it is due. */
  function flush() {
    const [message] = waiting();
    if (!message) return;
    const last = attempt?.message.id === message.id ? attempt : null,
      tries = last?.tries ?? 0;
    if (last && now() < last.nextAt) return;
    attempt = { message, tries: tries + 1, nextAt: now() + Math.max(ANSWER_MS, pauseAfter(tries + 2)) };
    if (!send(message) || tries > 0) void post(message).then(settle);
  }

  /** @param {Message|null} answer any message of the server */
  function settle(answer) {
    if (!answer || !attempt || answer.id !== attempt.message.id || answer.retry) return;
    const { message } = attempt;
    attempt = null;
    storage.set(
      KEY,
      waiting().filter(({ id }) => id !== message.id),
    );
    onAnswer(message, answer);
    flush();
  }

  return {
    waiting,
    flush,
    settle,
    /** @param {Message} message an `ask` or an `upvote`, without an id */
    add(message) {
      storage.set(KEY, [...waiting(), { ...message, id: randomId() }]);
      flush();
    },
  };
}
