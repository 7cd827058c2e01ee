// Who is present when the phones have lost the network, and what people then write on paper. Pure.

import { hasPaperBallot } from './awaited_papers.js';
import { isPaperOnly } from './paper.js';
import { isByTables } from './projects.js';

/** @typedef {import('./store.js').State} State */
/** @typedef {import('./wire.js').Item} Item */

/** A few connections may outlast the Wi-Fi, such as a tab on this computer. @param {State} state */
export function hasLostPhones({ room }) {
  const people = room.people ?? room.voters;
  return people >= 3 && room.connected <= people / 5;
}

/** When all phones drop out at once, their owners are still in the room. @param {State} state @param {Item | null} item */
export const countsEveryone = (state, item) => hasLostPhones(state) && !isByTables(item) && !state.room.cut_off;

/** In a paper-only round, `here` already includes everyone. @param {State} state @param {Item} item @param {{voters: number, here: number}} group */
export const presentInGroup = (state, item, { voters, here }) =>
  state.workshop?.self_paced || (countsEveryone(state, item) && !isPaperOnly(item)) ? voters : here;

/** The tablet's form needs a required group even in a secret vote. @param {State} state @param {Item} item */
export function writesGroup({ workshop }, item) {
  if (!workshop?.groups?.length || isByTables(item)) return false;
  return item.secrecy !== 'secret' || (!hasPaperBallot(item) && workshop.group_required !== false);
}
