// A ballot while it is made: kept in storage with each touch, for each item and round.

/** @typedef {import('../shared/wire.js').Ballot} Ballot */
/** @typedef {import('../shared/wire.js').Item} Item */

export const DRAFTS = 'drafts';

/** @param {{id: string}} item @param {number} round */
export const keyOf = ({ id }, round) => `${id}/${round}`;

/** @param {import('../shared/storage.js').Storage} storage @param {(item: Item) => import('./kinds.js').Kind|null} kindOf */
export function createDrafts(storage, kindOf) {
  /** A ballot is left as it is until the module of its kind is there. @param {Item} item @param {Ballot|null|undefined} ballot */
  const fitting = (item, ballot) => kindOf(item)?.fitting(item, ballot) ?? ballot ?? {};

  /** @param {Item} item @returns {Ballot} */
  const draftOf = (item) => fitting(item, storage.get(DRAFTS)?.[keyOf(item, item.round)]);

  return {
    fitting,
    draftOf,
    /** @param {Item} item @param {(ballot: Ballot, item: Item) => import('./kinds.js').Touched} change @returns what became of the touch */
    touch(item, change) {
      const touched = change(draftOf(item), item);
      if (!touched.limit) storage.set(DRAFTS, { ...storage.get(DRAFTS), [keyOf(item, item.round)]: touched.ballot });
      return touched;
    },
  };
}
