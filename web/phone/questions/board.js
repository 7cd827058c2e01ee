// What this phone knows of the audience questions: the server's last snapshot, together with its own questions and upvotes that the
// snapshot does not have yet. No DOM.

import { ASK, ASKED, RECEIPT, UPVOTE, WELCOME } from '../../shared/wire.js';
import { createQuestionOutbox } from './question_outbox.js';

export const LENGTH_MAX = 280;
const DRAFT = 'question_draft';

/** @typedef {import('../../shared/wire.js').Message} Message */
/** @typedef {ReturnType<typeof createBoard>} Board */
/** @typedef {import('../../shared/wire.js').Question & {upvoted: boolean}} Row */

/** @param {string} typed @returns {string} as it is sent, on one line */
export const tidied = (typed) => typed.replace(/\s+/gu, ' ').trim();

/** @param {string} typed @returns {number} in code points, as the server counts */
export const lengthOf = (typed) => [...tidied(typed)].length;

/**
 * @param {Pick<import('../session.js').Session, 'state'|'storage'|'send'|'post'>} session
 * @param {(message: Message, answer: Message) => void} answered
 */
export function createBoard(session, answered) {
  const { storage, send, post } = session;
  /** This tab's messages that have a receipt, with their log entry. @type {Message[]} */
  const recorded = [];
  /** The voter's upvotes as of a log entry. */
  let known = { entry: 0, upvoted: /** @type {number[]} */ ([]) },
    asked = /** @type {import('../../shared/wire.js').OwnQuestion[]} */ ([]);

  const outbox = createQuestionOutbox({
    storage,
    send,
    post,
    onAnswer(message, answer) {
      const state = session.state.stage.questions === 'open' ? 'approved' : 'pending';
      if (answer.type === RECEIPT) recorded.push({ ...message, entry: answer.entry, state });
      // A refused question goes back into the field, before whatever was typed since.
      else if (message.type === ASK) storage.set(DRAFT, `${message.text} ${storage.get(DRAFT) ?? ''}`.trim());
      answered(message, answer);
    },
  });

  /** @param {number} question @param {number} entry @returns {Message[]} this phone's changes that came after it */
  const upvotesAfter = (question, entry) =>
    [...recorded.filter((one) => one.entry > entry), ...outbox.waiting()].filter(
      (one) => one.type === UPVOTE && one.question === question,
    );

  /** @param {number} question @returns {boolean} */
  const isUpvoted = (question) => upvotesAfter(question, known.entry).pop()?.on ?? known.upvoted.includes(question);

  return {
    flush: outbox.flush,
    /** @param {Message} message of the server */
    receive(message) {
      if (message.type === WELCOME && message.questions)
        known = { entry: message.entry, upvoted: message.upvoted ?? [] };
      if (message.type === WELCOME || message.type === ASKED) asked = message.asked ?? asked;
      outbox.settle(message);
    },
    /** @returns {string} */
    get draft() {
      return storage.get(DRAFT) ?? '';
    },
    set draft(text) {
      storage.set(DRAFT, text);
    },
    /** Sends the draft. */
    ask() {
      outbox.add({ type: ASK, text: tidied(this.draft) });
      this.draft = '';
    },
    /** @param {number} question */
    toggleUpvote: (question) => outbox.add({ type: UPVOTE, question, on: !isUpvoted(question) }),
    /** @returns {Row[]|null} null until there is a snapshot */
    rows() {
      const snapshot = session.state.questions;
      if (!snapshot) return null;
      return snapshot.list.map((row) => {
        const change = upvotesAfter(row.question, snapshot.entry).reduce((sum, { on }) => sum + (on ? 1 : -1), 0);
        return { ...row, votes: Math.max(0, row.votes + change), upvoted: isUpvoted(row.question) };
      });
    },
    /** @returns {{key: string, text: string, state: string}[]} the newest first; `sending` until the server has it */
    own() {
      const fresh = recorded.filter(({ type, entry }) => type === ASK && !asked.some((one) => one.question === entry));
      const sending = outbox.waiting().filter(({ type }) => type === ASK);
      return [
        ...asked.map(({ question, text, state }) => ({ key: String(question), text, state })),
        ...fresh.map(({ entry, text, state }) => ({ key: String(entry), text, state })),
        ...sending.map(({ id, text }) => ({ key: id, text, state: 'sending' })),
      ].reverse();
    },
  };
}
