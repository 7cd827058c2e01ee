// The languages that documents can be downloaded in, and what to know about their wording.

import { words as wordings } from '#words/documents';
import { bestMatch, nameIn } from '../shared/language_choice.js';
import { LANGS } from '../shared/languages.js';

/** As `document_languages` in sawt/locales.hpp. @param {readonly string[]} languages of the workshop @returns {readonly string[]} */
export const offeredLanguages = (languages) =>
  languages.some((lang) => !bestMatch([lang], LANGS)) && !bestMatch(['en'], languages)
    ? [...languages, 'en']
    : languages;

/**
 * The language of a download: the chosen one, else the page's, else the workshop's first.
 * @param {readonly string[]} languages of the workshop @param {string} chosen '' until one is chosen @param {string} page_lang
 * @returns {string}
 */
export const documentLanguage = (languages, chosen, page_lang) =>
  offeredLanguages(languages).includes(chosen)
    ? chosen
    : (bestMatch([page_lang], languages) ?? languages[0] ?? page_lang);

/**
 * @param {import('../shared/i18n.js').I18n} i18n @param {readonly string[]} languages of the workshop @param {string} lang of the document
 * @returns {string} whether the wording is in another language, and whether it is a machine translation; empty if neither
 */
export function wordingNote(i18n, languages, lang) {
  const wording = bestMatch([lang, ...languages], Object.keys(wordings)) ?? 'en',
    language = nameIn(wording, i18n.lang) ?? wording;
  return [
    lang === 'en' &&
      !bestMatch([lang], languages) &&
      offeredLanguages(languages).includes(lang) &&
      i18n.t('file_own_texts'),
    !bestMatch([lang], [wording]) && i18n.t('file_wording', { language }),
    !LANGS.includes(wording) && i18n.t('file_machine_wording', { language }),
  ]
    .filter(Boolean)
    .join(' ');
}
