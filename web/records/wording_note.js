// Says in which language a document's own wording is, when that is not the document's language.

import { bestMatch, nameIn } from '../shared/language_choice.js';
import { LANGS } from '../shared/languages.js';

/**
 * @param {import('../shared/i18n.js').I18n} i18n @param {readonly string[]} languages of the workshop @param {string} lang of the document
 * @returns {string} empty if that language has a complete catalogue
 */
export function wordingNote(i18n, languages, lang) {
  if (bestMatch([lang], LANGS)) return '';
  const wording = bestMatch(languages, LANGS) ?? 'en';
  return i18n.t('file_wording', { language: nameIn(wording, i18n.lang) ?? wording });
}
