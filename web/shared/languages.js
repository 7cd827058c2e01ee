// What a page knows about languages: those it was built with, and those that a workshop's `locales` describe.

import { words } from '#words/language';

/** @typedef {import('./wire.js').Lang} Lang */
/**
 * @typedef {object} Language from CLDR
 * @property {string} name in the language itself
 * @property {'ltr' | 'rtl'} direction
 * @property {string} script such as "Arab"
 * @property {string} digits the numbering system
 * @property {string} thousands
 * @property {string} point
 * @property {string} percent after the number
 * @property {string} [percent_before]
 * @property {boolean} [is_lakh] above a thousand, digits are grouped in twos
 * @property {string} [catalogue] whose messages it uses, or "" for none; its own if absent
 * @property {boolean} [is_partial] that catalogue lacks some messages
 */

/** @type {Record<Lang, Language>} */
export const LANGUAGES = /** @type {any} */ (words);

/** The languages with complete catalogues. The first is for readers of none of them. @type {readonly Lang[]} */
export const LANGS = ['ar', 'en', 'fr', 'es'];

/** @param {string} lang */
export const direction = (lang) => LANGUAGES[lang]?.direction ?? 'auto';

/** @param {Lang} lang */
export const catalogueOf = (lang) => LANGUAGES[lang]?.catalogue ?? lang;

/** Where to look for a message: the language's catalogue, those of the workshop's others if it is partial, and English. @param {Lang} lang @param {readonly Lang[]} languages */
export function cataloguesFor(lang, languages) {
  const all = [lang, ...languages].map(catalogueOf).filter(Boolean);
  return [...all.slice(0, all.findIndex((one) => !LANGUAGES[one]?.is_partial) + 1 || all.length), 'en'];
}
