// The term under which a written response is counted, by the method words of counting-rules.txt. Pure.

import { spellingRules } from './spelling_rules.js';

const arabicMarks = /[\u064B-\u065F\u0670\u0640]/gu;
const invisible = /[\u200B-\u200F\u202A-\u202E\u2066-\u2069\uFEFF\u00AD]/gu;
const alike = new Map(
  Object.entries({
    '\u0622': '\u0627',
    '\u0623': '\u0627',
    '\u0625': '\u0627',
    '\u0671': '\u0627',
    '\u0649': '\u064A',
    '\u06CC': '\u064A',
    '\u06A9': '\u0643',
    '\u2018': "'",
    '\u2019': "'",
    '\u02BC': "'",
  }),
);
for (let digit = 0; digit <= 9; ++digit)
  for (const first of [0x0660, 0x06f0]) alike.set(String.fromCharCode(first + digit), String(digit));

const spaces = '\\p{Z}\\u0009-\\u000D\\u0085';
const runs = new RegExp(`[${spaces}]+`, 'gu');
const ends = new RegExp(`^[${spaces}\\p{P}]+|[${spaces}\\p{P}]+$`, 'gu');

/** Steps 5 and 6. @param {string} text */
const tidy = (text) => text.replace(runs, ' ').replace(ends, '');

/**
 * JavaScript has no case folding. What folds alike has the same capitals, and folds to their small letters; but Cherokee
 * folds to capitals, and the dotless i to itself.
 * @param {string} letter
 */
function foldedLetter(letter) {
  if (letter === '\u0131') return letter;
  if (/[\u13A0-\u13FF\uAB70-\uABBF]/u.test(letter)) return letter.toUpperCase();
  return Array.from(letter.toLowerCase().toUpperCase(), (capital) => capital.toLowerCase()).join('');
}
/** @param {string} text */
const folded = (text) => Array.from(text, foldedLetter).join('');

/** @param {string} text @param {readonly string[]} [languages] @param {boolean} [merge_ta_marbuta] */
export function termOf(text, languages, merge_ta_marbuta) {
  const rules = spellingRules(languages, merge_ta_marbuta);
  const letters = text.normalize('NFKC').replace(arabicMarks, '').replace(invisible, '');
  const unified = Array.from(letters, (letter) =>
    letter === '\u0622' && rules.keeps_madda ? letter : (alike.get(letter) ?? letter),
  );
  return rules.last(tidy(folded(rules.beforeFolding(unified.join(''))).normalize('NFC')));
}

/** 32-bit FNV-1a of its UTF-8, as a topic's `omitted` has it. @param {string} term */
export function termHash(term) {
  const hash = new TextEncoder().encode(term).reduce((sum, byte) => Math.imul(sum ^ byte, 0x01000193), 0x811c9dc5);
  return (hash >>> 0).toString(16).padStart(8, '0');
}
