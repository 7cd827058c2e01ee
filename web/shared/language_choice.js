// Matching a reader's languages to those on offer, as the server does (include/sawt/locales.hpp), and naming them. Pure.

import { LANGS, LANGUAGES } from './languages.js';

/** @typedef {import('./wire.js').Lang} Lang */

/** A phone asks at every update. @type {Map<string, string>} */
const maximised = new Map();

/** The language with its likely script, so that "zh-CN" is "zh-Hans" and "zh-TW" is not. Both forms of Norwegian are "no". @param {string} tag */
function withScript(tag) {
  if (!maximised.has(tag))
    try {
      const { language, script } = new Intl.Locale(tag.replace(/^n[bn]\b/, 'no')).maximize();
      maximised.set(tag, `${language}-${script}`);
    } catch {
      maximised.set(tag, tag);
    }
  return maximised.get(tag);
}

/** @param {readonly (string | null)[] | undefined} wanted best first @param {readonly Lang[]} offered @returns {Lang | undefined} */
export function bestMatch(wanted, offered) {
  for (const tag of wanted ?? []) {
    const found =
      tag && [...offered.filter((one) => one === tag), ...offered].find((one) => withScript(one) === withScript(tag));
    if (found) return found;
  }
  return undefined;
}

/** The first of the reader's languages that has a complete catalogue, else English. @param {readonly string[] | undefined} wanted */
export const nearestLang = (wanted) => bestMatch(wanted, LANGS) ?? 'en';

/** What a workshop can be read in. One in "en-GB" does not also offer "en". @param {readonly Lang[]} languages */
export const offeredIn = (languages) =>
  languages.every((lang) => LANGS.includes(lang))
    ? LANGS
    : [...languages, ...LANGS.filter((lang) => !bestMatch([lang], languages))];

/** @param {string} tag @param {string} reader @returns {string | undefined} the name in the reader's language, if the browser knows it */
export function nameIn(tag, reader) {
  try {
    return new Intl.DisplayNames([reader, 'en'], { type: 'language', fallback: 'none' }).of(tag);
  } catch {
    return undefined;
  }
}

/** In the language itself, as far as it is known. @param {string} tag */
export const languageName = (tag) => LANGUAGES[tag]?.name ?? nameIn(tag, tag) ?? tag;
