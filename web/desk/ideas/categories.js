// The categories of an ideas vote as the console names them. Pure.

import { byCategory, categoriesOf } from '../../shared/categories.js';

/** @typedef {import('../../shared/wire.js').Category} Category */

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
  return byCategory(categoriesOf(item), [{ term }], own).filter(({ stacks }) => stacks.length > 0);
}

/**
 * The names of one or more categories as one text, in every language that any of them has.
 * @param {Category[]} categories
 * @returns {T}
 */
export function categoryLabel(categories) {
  const names = categories.map(({ name }) => name);
  const langs = new Set(names.flatMap((name) => (typeof name === 'string' ? [] : Object.keys(name))));
  const joined = (/** @type {string} */ lang) =>
    names.map((name) => (typeof name === 'string' ? name : (name[lang] ?? Object.values(name)[0]))).join(' · ');
  return langs.size === 0 ? joined('') : Object.fromEntries([...langs].map((lang) => [lang, joined(lang)]));
}
