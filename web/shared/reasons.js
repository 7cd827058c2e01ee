// Reasons for and against the options of a vote, as include/sawt/reasons.hpp describes them. Pure.

/** @typedef {import('./wire.js').Item} Item */

export const SIDES = /** @type {const} */ (['for', 'against']);

/** @param {Pick<Item, 'params'> | null | undefined} item */
export const asksForReasons = (item) => item?.params?.reasons !== undefined;

/** @param {string} [category] such as "for:laboratory" */
export function readCategory(category = '') {
  const [side = '', option = ''] = category.split(':');
  return { side, option };
}

/** Those that the projector steps through. @param {Item | null | undefined} item */
export const optionsWithReasons = (item) => (item?.reasons ?? []).filter((about) => about.for || about.against);

/** The option that the projector shows: the chosen one, else the first. @param {Item} item @param {string | undefined} chosen */
export function projectedReasons(item, chosen) {
  const all = optionsWithReasons(item);
  return all.find(({ id }) => id === chosen) ?? all[0];
}
