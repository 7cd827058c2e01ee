// Ideas sorted into the categories of their vote. Pure.

import { QUARTERS } from './quarters.js';

/** @typedef {import('./wire.js').Category} Category */

/**
 * @param {import('./wire.js').Item|null|undefined} item
 * @returns {Category[]} empty for a vote without categories
 */
export const categoriesOf = (item) => item?.params?.categories ?? [];

/**
 * @param {Category[]} categories
 * @returns {boolean} whether they are the SWOT preset, which is shown as quadrants
 */
export const isSwot = (categories) =>
  categories.length === 4 && categories.every(({ id }) => Object.keys(QUARTERS).includes(id));

/**
 * An idea appears under every category it was written in, and a merged group follows its first term. An idea without a known
 * category goes into the first one, so that it is never lost.
 * @template {{term: string, categories?: string[]}} Stack
 * @param {Category[]} categories
 * @param {Stack[]} stacks
 * @param {import('./wire.js').Result['categories']} placed
 * @returns {(Category & {stacks: Stack[]})[]}
 */
export function byCategory(categories, stacks, placed) {
  const byTerm = new Map(Object.entries(placed ?? {}));
  const columns = categories.map((category) => ({ ...category, stacks: /** @type {Stack[]} */ ([]) }));
  for (const stack of stacks) {
    const own = columns.filter(({ id }) => (stack.categories ?? byTerm.get(stack.term))?.includes(id));
    for (const column of own.length > 0 ? own : columns.slice(0, 1)) column.stacks.push(stack);
  }
  return columns;
}
