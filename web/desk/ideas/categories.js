// The categories of an ideas vote as the console names them. Pure.

import { byCategory, categoriesOf } from '../../shared/categories.js';
import { SIDES, asksForReasons, readCategory } from '../../shared/reasons.js';
import { stockText } from '../editor/stock_texts.js';

/** @typedef {import('../../shared/wire.js').Category} Category */

const SIDE_NAMES = { for: stockText('reasons_for'), against: stockText('reasons_against') };
const REMOVED = stockText('reasons_removed');

/**
 * Those of reasons are the two sides of each option, also of one that was removed since.
 * @param {Item | undefined} item @param {import('../../shared/wire.js').Result['categories']} [placed] @returns {Category[]}
 */
export function categoriesFor(item, placed = {}) {
  if (!asksForReasons(item)) return categoriesOf(item);
  const options = new Map(item?.reasons?.map(({ id, text }) => [id, text]));
  for (const [category] of Object.values(placed))
    if (!options.has(readCategory(category).option)) options.set(readCategory(category).option, REMOVED);
  return [...options].flatMap(([id, name]) =>
    SIDES.map((side) => ({ id: `${side}:${id}`, name: categoryLabel([{ name }, { name: SIDE_NAMES[side] }]) })),
  );
}

/**
 * The categories that an idea is shown under.
 * @param {Item | undefined} item
 * @param {import('../../shared/wire.js').Result | undefined} result
 * @param {string} term of the idea, or of the first idea of a merged group
 * @returns {Category[]}
 */
export function categoriesOfTerm(item, result, term) {
  const placed = result?.categories ?? {};
  const own = Object.prototype.hasOwnProperty.call(placed, term) ? { [term]: placed[term] } : {};
  return byCategory(categoriesFor(item, own), [{ term }], own).filter(({ stacks }) => stacks.length > 0);
}

/**
 * The names of one or more categories as one text, in every language that any of them has.
 * @param {Pick<Category, 'name'>[]} categories
 * @returns {T}
 */
export function categoryLabel(categories) {
  const names = categories.map(({ name }) => name);
  const langs = new Set(names.flatMap((name) => (typeof name === 'string' ? [] : Object.keys(name))));
  const joined = (/** @type {string} */ lang) =>
    names.map((name) => (typeof name === 'string' ? name : (name[lang] ?? Object.values(name)[0]))).join(' · ');
  return langs.size === 0 ? joined('') : Object.fromEntries([...langs].map((lang) => [lang, joined(lang)]));
}
