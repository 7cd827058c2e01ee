// Compares people's names, which lists and typists write in several ways. Pure.

import { sameForm } from '../../shared/same_form.js';

/** Latin letters that have no accent to remove. @type {Record<string, string>} */
const PLAIN_LETTERS = { ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', ł: 'l', đ: 'd', ı: 'i' };

/** Without case, accents, hamzas and punctuation. @param {string} text @returns {string[]} */
export const nameWords = (text) =>
  sameForm(text)
    .normalize('NFD')
    .replace(/[\p{M}\p{Cf}\u02bb-\u02bf\u0621]/gu, '')
    .replace(/[ßæœøłđı]/gu, (letter) => PLAIN_LETTERS[letter])
    .split(' ')
    .filter(Boolean);

/** Two names may be one person's if they share a key: one ignores spaces, the other the order of words. @param {string} name */
export function nameKeys(name) {
  const words = nameWords(name);
  return [words.join(''), words.sort().join(' ')];
}

/** Whether each of the search's words is in one of the texts. @param {(string | undefined)[]} texts @param {string[]} words from nameWords */
export function containsWords(texts, words) {
  const all = texts.map((text) => nameWords(text ?? '').join('')).join(' ');
  return words.every((word) => all.includes(word));
}
