// Reads and writes one language of a text that may have several. Pure.

/** @typedef {import('../../shared/wire.js').Lang} Lang */
/** @typedef {{lang: Lang, usual: Lang, all: readonly Lang[]}} Languages the one being edited, the one this facilitator writes in, and the workshop's */

/** A plain string has no language. It is the facilitator's own, unless its script says otherwise. @param {string} text @param {Languages} languages */
function languageOf(text, { lang, usual, all }) {
  if (lang === usual) return usual;
  const is_arabic = /\p{Script=Arabic}/u.test(text);
  return [usual, ...all].find((each) => (each === 'ar') === is_arabic) ?? usual;
}

/** @param {T | undefined} text @param {Languages} languages @returns {string} empty if the text lacks the edited language */
export function ownText(text = '', languages) {
  if (typeof text !== 'string') return text[languages.lang] ?? '';
  return languageOf(text, languages) === languages.lang ? text : '';
}

/** @param {T | undefined} text @param {string} typed @param {Languages} languages @returns {T} */
export function withText(text = '', typed, languages) {
  const { lang, usual } = languages;
  if (typeof text !== 'string') return { ...text, [lang]: typed };
  if (text === '') return lang === usual ? typed : { [lang]: typed };
  const owner = languageOf(text, languages);
  if (owner !== lang) return { [owner]: text, [lang]: typed };
  return languageOf(typed, languages) === lang ? typed : { [lang]: typed };
}

/** Without outer spaces and empty languages. @param {T | undefined} text @returns {T | undefined} */
export function tidy(text = '') {
  if (typeof text === 'string') return text.trim() || undefined;
  const kept = Object.entries(text).flatMap(([lang, words]) => (words.trim() ? [[lang, words.trim()]] : []));
  return kept.length > 0 ? Object.fromEntries(kept) : undefined;
}
