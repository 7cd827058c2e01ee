// With `item_deltas`, an item of a welcome omits what it shares with an earlier item.

/** @typedef {import('../../shared/wire.js').Item} Item */

/** @param {(Item & {base?: number})[]} items @returns {Item[]} complete, and without objects in common */
export const restoreItems = (items) =>
  items.map(({ base, ...own }) => (base === undefined ? own : { ...JSON.parse(JSON.stringify(items[base])), ...own }));
