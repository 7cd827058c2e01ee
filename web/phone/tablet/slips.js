// Counts the ballots that this tablet has recorded.

import { openStorage } from '../../shared/storage.js';
import { openVotes } from '../../shared/store.js';
import { keyOf } from '../drafts.js';
import { addUsedCard } from './used_cards.js';

/** @typedef {import('../session.js').Session} Session */

const COUNTED = 'counted'; // the rounds in which the current person is included in the count

/** @type {Record<string, import('../../shared/storage.js').Storage>} */
const counters = {};

/** Outside the storage that is cleared after each person. @param {Session} session */
const counterOf = ({ code }) => (counters[code] ??= openStorage(`sawt.${code}.tablet.count.`));

/** @param {Session} session @returns {string[]} */
const countedFor = ({ storage }) => storage.get(COUNTED) ?? [];

/** @param {Session} session @param {string} key of the round */
export const markCounted = (session, key) => session.storage.set(COUNTED, [...countedFor(session), key]);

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
    markCounted(session, key);
  }
}

/** @param {Session} session @param {import('../../shared/wire.js').Item} [item] by default, the first open vote or else the last one answered @returns {number} */
export function ballotsRecorded(session, item = openVotes(session.state)[0]) {
  const counter = counterOf(session);
  return counter.get(item ? keyOf(item, item.round) : counter.get('last')) ?? 0;
}
