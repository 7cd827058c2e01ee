// Counts the ballots that this tablet has recorded, and lets a typist enter the last paper slip again. Typing it again as the same
// voter replaces its ballot. That voter's token is kept in memory only, and only if the slip was typed, so a participant who is
// handed the tablet cannot change the vote of the one before.

import { openStorage } from '../../shared/storage.js';
import { keyOf } from '../drafts.js';
import { openVotes } from '../view.js';
import { addUsedCard } from './used_cards.js';

/** @typedef {import('../session.js').Session} Session */

const COUNTED = 'counted'; // the rounds in which the current person is included in the count

/** @type {{token: string, counted: string[]} | null} */
let previous = null;
/** @type {Record<string, import('../../shared/storage.js').Storage>} */
const counters = {};

/** Outside the storage that is cleared after each person. @param {Session} session */
const counterOf = ({ code }) => (counters[code] ??= openStorage(`sawt.${code}.tablet.count.`));

/** @param {Session} session @returns {string[]} */
const countedFor = ({ storage }) => storage.get(COUNTED) ?? [];

/** Adds each ballot of the current person once. @param {Session} session */
export function countBallots(session) {
  const counter = counterOf(session);
  const { you, mine } = session.state;
  for (const [id, { round }] of Object.entries(mine)) {
    const key = keyOf({ id }, round);
    if (countedFor(session).includes(key) || session.state.items[id]?.form?.ballot === 'sheets') continue;
    const replaces = you?.card && !addUsedCard(session.code, key, you.card); // this card's ballot of an earlier turn
    if (!replaces) counter.set(key, counter.get(key) + 1);
    counter.set('last', key);
    session.storage.set(COUNTED, [...countedFor(session), key]);
  }
}

/** @param {Session} session @param {import('../../shared/wire.js').Item} [item] by default, the first open vote or else the last one answered @returns {number} */
export function ballotsRecorded(session, item = openVotes(session.state)[0]) {
  const counter = counterOf(session);
  return counter.get(item ? keyOf(item, item.round) : counter.get('last')) ?? 0;
}

/** Called before the tablet forgets the current person. @param {Session} session @param {boolean} typed */
export function rememberSlip(session, typed) {
  const counted = countedFor(session);
  if (counted.length > 0) previous = typed ? { token: session.storage.get('token'), counted } : null;
}

/** The last slip, if it was typed and its vote is still open. @param {Session} session @param {boolean} typing */
export function lastSlip(session, typing) {
  if (session.state.workshop?.admission === 'cards') return null; // a slip is corrected by entering its card again
  const counted = countedFor(session),
    own = typing ? { token: session.storage.get('token'), counted } : null,
    slip = counted.length > 0 ? own : previous;
  return openVotes(session.state).some((item) => slip?.counted.includes(keyOf(item, item.round))) ? slip : null;
}

/** Makes the slip's voter the current person again. @param {Session} session @param {NonNullable<typeof previous>} slip */
export function restoreSlip({ storage }, { token, counted }) {
  storage.set('token', token);
  storage.set(COUNTED, counted);
}
