// What a page knows of the workshop: a state, and a pure function that folds each message of the server into it.
// A welcome replaces everything, a change replaces the items it carries, and old news never overwrites newer.

import { beginPending } from './pending.js';
import { ASKED, CHANGE, JOIN, PROJECTS, QUESTIONS, RECEIPT, ROOM, SHEET, TALLY, WELCOME } from './wire.js';

/** @typedef {import('./wire.js').Item} Item */
/** @typedef {import('./wire.js').Message} Message */
/** @typedef {import('./wire.js').Tally} Tally */
/**
 * @typedef {object} State
 * @property {boolean} welcomed
 * @property {number} entry the last entry that is in this state
 * @property {Omit<import('./wire.js').Workshop, 'items'|'stage'>|null} workshop
 * @property {Record<string, Item>} items
 * @property {string[]} order
 * @property {import('./wire.js').Stage} stage
 * @property {Record<string, Tally>} tallies by item and round, see `tallyOf`
 * @property {Record<string, Record<string, import('./wire.js').EditableProject>>} projects by "ITEM/ROUND", then by project; for facilitators and organisers
 * @property {import('./wire.js').Room} room
 * @property {import('./wire.js').You|null} you
 * @property {Record<string, import('./wire.js').Mine>} mine
 * @property {import('./wire.js').Join|null} join
 * @property {import('./wire.js').Pages|null} pages
 * @property {import('./wire.js').Questions|null} questions the latest snapshot; phones have one only while subscribed
 * @property {import('./wire.js').OwnQuestion[]} asked this voter's questions, in any state
 * @property {import('./wire.js').EarlierResult[]} [history] the earlier results, if a phone asked for them
 * @property {number[]} upvoted the questions that this voter had upvoted at the last welcome
 */

/** @type {State} */
export const empty = {
  welcomed: false,
  entry: 0,
  workshop: null,
  items: {},
  order: [],
  tallies: {},
  projects: {},
  you: null,
  mine: {},
  join: null,
  pages: null,
  questions: null,
  asked: [],
  upvoted: [],
  stage: { view: 'join', item: null, round: null, qr: false, frozen: false },
  room: { connected: 0, voters: 0, voted: 0, saving: true },
};

/** @param {State} state @param {Message} message @returns {State} the same object if nothing changed */
export function reduce(state, message) {
  switch (message.type) {
    case WELCOME:
      return welcome(message);
    case CHANGE:
      return change(state, message);
    case TALLY:
      return tally(state, /** @type {any} */ (message));
    case ROOM:
      return { ...state, room: /** @type {any} */ (message) };
    case JOIN:
      return { ...state, join: message.join, pages: message.pages ?? state.pages };
    case RECEIPT:
      return receipt(state, message);
    case PROJECTS:
      return { ...state, projects: { ...state.projects, [roundKey(message.item, message.round)]: message.projects } };
    case SHEET:
      return { ...state, mine: { ...state.mine, [message.item]: message.mine } };
    case QUESTIONS:
      return state.questions && state.questions.entry > message.entry
        ? state
        : { ...state, questions: /** @type {any} */ (message) };
    case ASKED:
      return { ...state, asked: message.asked };
    default:
      return state;
  }
}

/** @param {Message} message @returns {State} */
function welcome(message) {
  const { entry, workshop, you, mine, tallies, room, join, pages, also = [], projects = [] } = message;
  const { items: present, stage, ...rest } = workshop,
    items = [...also, ...present];
  return {
    welcomed: true,
    entry,
    workshop: rest,
    stage: stage ?? empty.stage,
    room: room ?? empty.room,
    items: Object.fromEntries(items.map((/** @type {Item} */ item) => [item.id, item])),
    order: items.map((/** @type {Item} */ item) => item.id),
    tallies: Object.fromEntries(
      (tallies ?? []).map((/** @type {Tally} */ one) => [roundKey(one.item, one.round), one]),
    ),
    projects: Object.fromEntries(
      projects.map((/** @type {Message} */ one) => [roundKey(one.item, one.round), one.projects]),
    ),
    you: you ?? null,
    mine: mine ?? {},
    join: join ?? null,
    pages: pages ?? null,
    questions: message.questions ?? null,
    asked: message.asked ?? [],
    upvoted: message.upvoted ?? [],
    ...(message.history && { history: message.history }),
  };
}

/** @param {State} state @param {Message} message @returns {State} */
function change(state, { entry, items = [], order, stage, workshop }) {
  if (!state.welcomed || entry < state.entry) return state;
  const known = { ...state.items };
  for (const item of items) {
    // Phones are not told the options again when a vote ends.
    if (item.options || !item.form) known[item.id] = item;
    else if (known[item.id]) known[item.id] = { ...item, options: known[item.id].options };
  }
  const kept = order ?? [...new Set([...state.order, ...items.map((/** @type {Item} */ item) => item.id)])];
  const still = kept.filter((/** @type {string} */ id) => known[id]);
  return {
    ...state,
    entry,
    order: still,
    stage: stage ?? state.stage,
    workshop: workshop ?? state.workshop,
    items: Object.fromEntries(still.map((/** @type {string} */ id) => [id, known[id]])),
  };
}

/** @param {State} state @param {Tally} next @returns {State} */
function tally(state, next) {
  const key = roundKey(next.item, next.round),
    last = state.tallies[key];
  return last && last.entry > next.entry ? state : { ...state, tallies: { ...state.tallies, [key]: next } };
}

/** The page adds the ballot, which the receipt does not repeat. @param {State} state @param {Message} message @returns {State} */
function receipt(state, { id, item, round, entry, code, ballot }) {
  if (!item || !round) return state;
  const last = state.mine[item];
  if (last && (last.round > round || (last.round === round && (last.entry ?? 0) > entry))) return state;
  const known = ballot ?? (last?.id === id ? last.ballot : {});
  if (last?.edits && last.id === id) return state;
  return { ...state, mine: { ...state.mine, [item]: { round, id, ballot: known, entry, code } } };
}

/** @param {string} item @param {number} round */
function roundKey(item, round) {
  return `${item}/${round}`;
}

/** @param {State} state @param {string} item @param {number} [round] the current one if absent @returns {Tally|null} */
export function tallyOf(state, item, round = state.items[item]?.round) {
  return state.tallies[roundKey(item, round)] ?? null;
}

/** @param {State} state @returns {Item|null} what the stage shows */
export function stageItem(state) {
  return state.items[state.stage.item ?? ''] ?? null;
}

/** @param {State} state @returns {Item[]} in the order of the agenda */
export function itemsInOrder(state) {
  return state.order.map((id) => state.items[id]).filter(Boolean);
}

/** @param {State} state @returns {Item[]} in the order of the agenda */
export function openVotes(state) {
  return itemsInOrder(state).filter(({ status }) => status === 'open');
}

/**
 * Holds the state and tells about it at most once a frame, however many messages came.
 * @param {(state: State) => void} show @param {(run: () => void) => void} [soon]
 */
export function createStore(show, soon = (run) => void requestAnimationFrame(run)) {
  let state = empty,
    due = false;
  const schedule = () => {
    if (due) return;
    due = true;
    const end = beginPending();
    soon(() => {
      due = false;
      end();
      show(state);
    });
  };
  return {
    get state() {
      return state;
    },
    /** @param {Message} message */
    dispatch(message) {
      const next = reduce(state, message);
      if (next === state) return;
      state = next;
      schedule();
    },
    schedule,
  };
}
