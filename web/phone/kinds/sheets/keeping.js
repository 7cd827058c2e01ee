// What is typed for a table is kept on the phone at once, letter by letter, and sent within two seconds. A phone that was overtaken
// rebases its draft and sends it again. One ballot at a time is on its way, and all that is known is in the phone's storage, so it does not
// matter which page was open when an answer came.

import { questionsOf } from '../../../shared/projects.js';
import {
  BLANK,
  idsOf,
  isHidden,
  isNewer,
  isUnsent,
  joined,
  placeOf,
  toSend,
  withAnswer,
  withoutOther,
  written,
} from './answers.js';

/** @typedef {import('./answers.js').Draft} Draft */
/** @typedef {ReturnType<typeof createKeeper>} Keeper */
/** @typedef {keyof import('../../../shared/wire.js').Project} Question */
/** @typedef {import('../../../shared/wire.js').Item} Item */
/** @typedef {import('../../session.js').Session} Session */

const SHELF = 'sheets';
const SAVE_MS = 1500; // drafts are checked twice a second

/** @param {Session} session @param {Item} item @param {string} table */
function draftOf({ storage }, { id, round }, table) {
  return /** @type {Draft} */ (storage.get(SHELF)?.[`${id}/${round}/${table}`] ?? BLANK);
}

/** @param {Session} session @param {Item} item @param {string} table @param {Draft} draft */
function keep({ storage }, { id, round }, table, draft) {
  storage.set(SHELF, { ...storage.get(SHELF), [`${id}/${round}/${table}`]: draft });
}

/** @param {Session} session @param {Item} item */
const standingOf = ({ voting, state }, item) => voting.standing(item, item.round, state.mine[item.id]);

/** Learns what the table has by now, and hands in what is due. @param {Session} session @param {Item} item @param {string} table @param {boolean} [at_once] */
function look(session, item, table, at_once) {
  const { mine, refusal, pending } = standingOf(session, item),
    news = /** @type {typeof mine} */ (refusal?.mine),
    overtaken = news?.ballot.table === table;
  if (pending) return; // its answer says what the draft is based on
  const before = draftOf(session, item, table);
  let draft = before;
  if (draft.sent && draft.sent === session.voting.receipts()[`${item.id}/${item.round}`]?.id)
    draft = { ...draft, base: draft.sending ?? draft.base, sent: undefined, sending: undefined };
  for (const told of [mine, news])
    if (told?.round === item.round && told.ballot.table === table && isNewer(draft, told)) draft = joined(draft, told);
  if (draft !== before) keep(session, item, table, draft);
  const is_due = at_once || overtaken || Date.now() - (draft.typed ?? 0) >= SAVE_MS;
  if (overtaken) session.voting.leave(item);
  if ((refusal && !overtaken) || !is_due || !isUnsent(draft)) return;
  session.voting.leave(item);
  session.voting.cast(
    item,
    { table, after: draft.after, seen: draft.edits?.seen ?? 0, ids: idsOf(draft), sheets: toSend(draft) },
    true,
  );
  const sent = standingOf(session, item).pending?.id;
  keep(session, item, table, { ...draft, late: undefined, typed: undefined, sent, sending: draft.sheets });
}

/** Every table that this phone wrote for. What was not handed in before the close can still be read and copied, as any choice that came too late. @param {Session} session @param {boolean} [at_once] */
export function lookAtAll(session, at_once) {
  for (const [key, draft] of Object.entries(/** @type {Record<string, Draft>} */ (session.storage.get(SHELF) ?? {}))) {
    const [id, round, table] = key.split('/'),
      item = session.state.items[id];
    if (item?.round !== Number(round)) continue;
    if (item.status === 'open') look(session, item, table, at_once);
    else if (isUnsent(draft) && !draft.late && !standingOf(session, item).pending) {
      keep(session, item, table, { ...draft, late: true });
      session.voting.change(item, { table, sheets: written(draft.sheets) });
    }
  }
}

/** The sheet of one table, for whoever writes. @param {Session} session @param {Item} item @param {string} table */
export function createKeeper(session, item, table) {
  const read = () => draftOf(session, item, table);
  keep(session, item, table, read()); // from now on this phone learns what the table has

  /** @param {Draft} draft */
  function change(draft) {
    keep(session, item, table, { ...draft, typed: isUnsent(read()) ? (draft.typed ?? Date.now()) : Date.now() });
    if (standingOf(session, item).refusal) session.voting.leave(item);
  }

  return {
    table,
    questions: questionsOf(item),
    /** What is typed, as it stands, gaps and all. */
    get sheets() {
      return read().sheets;
    },
    get projects() {
      return written(read().sheets);
    },
    get unsent() {
      return isUnsent(read());
    },
    get standing() {
      return standingOf(session, item);
    },
    /** @param {number} project @param {Question} name */
    isHidden: (project, name) => isHidden(read().edits, project, name),
    /** Text typed here that was set aside, because newer text came first. @param {number} project @param {string} name @returns {string|undefined} */
    other: (project, name) => read().others[placeOf(project, name)],
    /** @param {number} project @param {Question} name @param {string} text */
    write: (project, name, text) => change(withAnswer(read(), project, name, text)),
    /** The text that was set aside replaces the newer one, or is dropped. @param {number} project @param {Question} name @param {boolean} takes */
    settle(project, name, takes) {
      const place = placeOf(project, name),
        draft = read();
      change(withoutOther(takes ? withAnswer(draft, project, name, draft.others[place]) : draft, place));
    },
    /** @param {number} project */
    idOf: (project) => idsOf(read())[project],
    /** @param {number} project @param {number} id */
    setId: (project, id) => change({ ...read(), ids: idsOf(read()).map((old, at) => (at === project ? id : old)) }),
    handIn: () => look(session, item, table, true),
  };
}
