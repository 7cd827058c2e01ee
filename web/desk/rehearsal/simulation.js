// Runs the simulated participants of a rehearsal or the sample from the console. They use the public protocol like any phone: ballots go
// by HTTP, and a socket that only says hello makes them count as connected.

import { fetchEncrypted, openSocketChannel } from '../../shared/channel.js';
import { randomId } from '../../shared/random_id.js';
import { openVotes } from '../../shared/store.js';
import { openStorage } from '../../shared/storage.js';
import { HELLO, KEY, REST, SUBPROTOCOL } from '../../shared/wire.js';
import { isStory, sampleBallot, sampleGroup } from '../sample/story.js';
import { answersOf, surveyAnswers } from './answers.js';
import { fraction, groupOf } from './ballots.js';
import { questionMessages } from './questions.js';

/** @typedef {import('./answers.js').Participant} Participant */
/** @typedef {ReturnType<typeof createSimulation>} Simulation */

export const SIMULATED_MAX = 200;
/** Firefox allows 200 sockets in all, and the real pages need some. The others vote without being shown as connected. */
const SOCKETS_MAX = 180;
/** A browser has six connections to a host, and downloads need some. */
const REQUESTS_MAX = 4;
/** A timer, not an animation frame: the console's tab is often behind the projector's. */
const TICK_MS = 200;
const RETRY_MS = 2000;
/** Answers are spread over a few seconds, so that the facilitator sees the result grow. */
const THINKING_MS = { least: 500, spread: 6000 };
/** Someone who tries the sample presses Space again soon. */
const SAMPLE_THINKING_MS = { least: 0, spread: 1500 };

/**
 * The count and the participants' identities are kept in the browser, so a reload continues with the same people.
 * @param {string} code @param {I18n} i18n @param {() => State} getState
 */
export function createSimulation(code, i18n, getState) {
  const storage = openStorage(`sawt.rehearsal.${code}.`);
  /** @type {string} */
  const seed = storage.get('seed') ?? randomId();
  storage.set('seed', seed);
  let count = Number(storage.get('count'));
  /** @type {Map<number, WebSocket>} by participant */
  const sockets = new Map();
  /** When each piece of work is due; Infinity while it runs and once it is done. @type {Map<string, number>} */
  const due = new Map();
  let requests = 0;

  /** @param {string} work @param {number} delay_ms from the first time it is asked for */
  function isDue(work, delay_ms) {
    if (!due.has(work)) due.set(work, Date.now() + delay_ms);
    return Date.now() >= (due.get(work) ?? 0);
  }

  /** The long code, if the workshop has one. */
  const query = () => new URL(getState().join?.url ?? location.origin).search;

  /** @param {number} index @returns {Participant} */
  function participant(index) {
    const token = seed + index.toString(16).padStart(8, '0');
    const name = i18n.t('simulated_name', { number: index + 1 });
    const { workshop, order } = getState(),
      groups = workshop?.groups ?? [],
      has_sample_group = isStory(workshop, order) && groups.some(({ id }) => id === sampleGroup(index));
    return { index, token, name, group: has_sample_group ? sampleGroup(index) : groupOf(token, groups) };
  }

  /** @param {string} work @param {Participant} who @param {string} route @param {object} message */
  async function post(work, { token, name, group }, route, message) {
    due.set(work, Infinity);
    requests += 1;
    try {
      const answer = await fetchEncrypted(token, `/api/workshops/${code}/${route}${query()}`, {
        method: 'POST',
        body: JSON.stringify({ ...message, name, group: group ?? undefined }),
      });
      const { retry, reason } = await answer.json();
      // A closed vote or a locked room may be opened again.
      if (!answer.ok || retry || ['closed', 'questions-closed', 'door-locked'].includes(reason))
        due.set(work, Date.now() + RETRY_MS);
    } catch {
      due.set(work, Date.now() + RETRY_MS);
    }
    requests -= 1;
    tick();
  }

  /** @param {Participant} who */
  function join(who) {
    const work = `join/${who.index}`;
    if (!isDue(work, 0)) return;
    if (who.index >= SOCKETS_MAX) return void post(work, who, 'hello', { type: HELLO, role: 'voter' });
    due.set(work, Infinity);
    const url = `${location.origin.replace(/^http/, 'ws')}/ws/${code}?box&${query().slice(1)}`,
      socket = new WebSocket(url, SUBPROTOCOL);
    socket.onmessage = ({ data }) => {
      socket.onmessage = null;
      const first = JSON.parse(data);
      if (first.type !== KEY) return;
      const { token, name, group } = who,
        channel = openSocketChannel(first.public);
      socket.send(
        channel.encrypt(JSON.stringify({ type: HELLO, role: 'voter', token, name, group: group ?? undefined })),
      );
      socket.send(channel.encrypt(JSON.stringify({ type: REST })));
    };
    socket.onclose = () => due.set(work, Date.now() + RETRY_MS);
    sockets.set(who.index, socket);
  }

  /** @param {Participant} who @param {Item} item */
  function answer(who, item) {
    const work = `${item.id}/${item.round}/${who.index}`;
    const { order, workshop } = getState(),
      is_story = isStory(workshop, order),
      thinking = is_story ? SAMPLE_THINKING_MS : THINKING_MS;
    if (!isDue(work, thinking.least + thinking.spread * fraction(who.token, work))) return;
    due.set(work, Infinity);
    const year = new Date().getFullYear(),
      prepared = is_story && sampleBallot(who.index, item, i18n.lang, year);
    const all = prepared ? [prepared] : answersOf(who, count, item, sampleTexts(i18n), year);
    const answers = workshop?.self_paced ? surveyAnswers(who, order.indexOf(item.id) / order.length, item, all) : all;
    for (const [n, ballot] of answers.entries()) {
      // The same id after a retry or a reload, so that the ballot is counted once.
      const id = `${who.token}-${item.round}-${n}-${Math.floor(fraction(item.id) * 2 ** 32)}`;
      void post(work, who, 'cast', { type: 'cast', id, item: item.id, round: item.round, ballot });
    }
  }

  /** @param {Participant} who @param {string[]} samples */
  function takePartInQuestions(who, samples) {
    for (const message of questionMessages(who, getState(), samples)) {
      const delay_ms = THINKING_MS.least + THINKING_MS.spread * fraction(message.id);
      if (requests < REQUESTS_MAX && isDue(message.id, delay_ms)) void post(message.id, who, 'questions', message);
    }
  }

  function tick() {
    const state = getState();
    if (!(state.workshop?.rehearsal || isStory(state.workshop, state.order)) || state.workshop?.archived) return;
    const open = openVotes(state);
    const questions = sampleTexts(i18n)('questions');
    for (let index = 0; index < count && requests < REQUESTS_MAX; index += 1) {
      const who = participant(index);
      join(who);
      for (const item of open) if (requests < REQUESTS_MAX) answer(who, item);
      takePartInQuestions(who, questions);
    }
  }

  /** @param {number} wanted 0 to SIMULATED_MAX; those who leave keep their votes */
  function setCount(wanted) {
    count = wanted;
    storage.set('count', count);
    for (const [index, socket] of sockets) if (index >= count) socket.close();
  }

  const timer = setInterval(tick, TICK_MS);
  return {
    get count() {
      return count;
    },
    setCount,
    /** For good: the console has lost its workshop. */
    stop() {
      clearInterval(timer);
      count = 0;
      for (const socket of sockets.values()) socket.close();
    },
  };
}

/** @param {I18n} i18n @returns {import('./answers.js').SampleTexts} */
function sampleTexts(i18n) {
  return (kind) => i18n.t(`simulated_${kind}`).split('|');
}
