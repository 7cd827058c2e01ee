// Reads and writes one language of a text that may have several. Pure.

import { languageOf } from '../translations/languages.js';

/** @typedef {import('../../shared/wire.js').Lang} Lang */
/**
 * @typedef {object} Languages
 * @property {Lang} lang the one being edited
 * @property {readonly Lang[]} all the workshop's
 * @property {readonly Lang[]} [near] those of the item's title
 * @property {boolean} [follows_title] the facilitator has chosen none, so `lang` is the title's original
 */

/** Neither the facilitator nor a title has chosen the language yet. @param {Languages} languages */
const isUndecided = ({ follows_title, near = [] }) => !!follows_title && near.length === 0;

/** @param {T | undefined} text @param {Languages} languages @returns {string} empty if the text lacks the edited language */
export function ownText(text = '', languages) {
  const { lang, all, near } = languages;
  if (typeof text !== 'string') return text[lang] ?? '';
  return isUndecided(languages) || languageOf(text, all, near) === lang ? text : '';
}

/** It stays a plain string only while its script tells its language. @param {T | undefined} text @param {string} typed @param {Languages} languages @returns {T} */
export function withText(text = '', typed, languages) {
  const { lang, all, near } = languages;
  if (typeof text !== 'string') return { ...text, [lang]: typed };
  if (isUndecided(languages)) return typed;
  const owner = text === '' ? lang : languageOf(text, all, near);
  if (owner !== lang) return { [owner]: text, [lang]: typed };
  const is_clear = languageOf(typed, all, near) === lang && (text !== '' || languageOf(typed, all) === lang);
  return typed === '' || is_clear ? typed : { [lang]: typed };
}

/** A title's script chooses the item's language, unless the facilitator has. @param {T | undefined} title @param {string} typed @param {Languages} languages @returns {T} */
export const withTitle = (title, typed, languages) => withText(title, typed, { ...languages, near: [] });

/** @param {T | undefined} title @param {Languages} languages */
export const ownTitle = (title, languages) => ownText(title, { ...languages, near: [] });

/** Without outer spaces and empty languages. @param {T | undefined} text @returns {T | undefined} */
export function tidy(text = '') {
  if (typeof text === 'string') return text.trim() || undefined;
  const kept = Object.entries(text).flatMap(([lang, words]) => (words.trim() ? [[lang, words.trim()]] : []));
  return kept.length > 0 ? Object.fromEntries(kept) : undefined;
}
