// Which language the phone shows, and fetching that language's messages.

import { bestMatch, languageName, offeredIn } from '../shared/language_choice.js';
import { LANGS, cataloguesFor, direction } from '../shared/languages.js';
import { page_lang, settings } from './identity.js';
import { i18n } from './page.js';

/** @typedef {import('../shared/wire.js').Lang} Lang */
/** @typedef {{languages: readonly Lang[]} | null | undefined} Workshop */

/** The languages on offer. Before a workshop is known, the page's own is among them. @param {Workshop} workshop */
export const menuOf = (workshop) => offeredIn(workshop?.languages ?? [page_lang]);

/** Buttons take more room than a menu, so beside other languages only English of the built-in ones has one. @param {Workshop} workshop */
export function buttonsOf(workshop) {
  const menu = menuOf(workshop);
  if (menu === LANGS || !workshop) return menu;
  return menu.filter((lang) => workshop.languages.includes(lang) || lang === 'en' || lang === i18n.lang);
}

/** @param {Lang} lang @returns {import('../shared/dom.js').Words} */
export const wordsOfLanguage = (lang) => ({ text: languageName(lang), lang, dir: direction(lang) });

/** The language that the person chose, here or by the address. @param {Workshop} workshop */
export const chosenLang = (workshop) =>
  bestMatch([settings.get('lang'), new URLSearchParams(location.search).get('lang')], menuOf(workshop));

/** The page that asks for a code cannot know the workshop's languages, and they can change. @param {NonNullable<Workshop>} workshop */
export function wantedLang(workshop) {
  const offered = menuOf(workshop),
    best = bestMatch(navigator.languages, offered) ?? '';
  if (LANGS.includes(best) && LANGS.includes(i18n.lang) && offered.includes(i18n.lang))
    return chosenLang(workshop) ?? i18n.lang;
  return chosenLang(workshop) ?? (best || workshop.languages[0]);
}

/** A partial catalogue comes with the English messages that it lacks. @param {Lang} lang @param {Workshop} workshop @returns {string[]} */
export const cataloguesToFetch = (lang, workshop) =>
  cataloguesFor(lang, workshop?.languages ?? []).filter((one, at) => one !== page_lang && (one !== 'en' || at === 0));
