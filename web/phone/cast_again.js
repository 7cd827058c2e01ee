// A ballot counts with the group and the name that it was cast with. After either is corrected, those in open votes are cast again.

import { openVotes } from '../shared/store.js';

/** @param {import('./session.js').Session} session @param {(item: import('../shared/wire.js').Item) => boolean} isAffected */
export function castAgain({ state, voting }, isAffected) {
  for (const item of openVotes(state).filter(isAffected)) {
    const { name, mine, pending } = voting.standing(item, item.round, state.mine[item.id]);
    // A working group's sheet belongs to its table, and an unsent change stays on the form.
    if (mine && !pending && !mine.ballot.sheets) voting.cast(item, mine.ballot, name === 'draft');
  }
}
