// How alike short texts are. Letters find a twin in four cases of five at best, so a person decides. Pure.

import { sameForm, sameFormIn } from '../../shared/same_form.js';
import { spellingRules } from '../../shared/spelling_rules.js';
import { isUnspaced } from '../../shared/word_breaks.js';

// What a word can lose and still be the same to a reader: the article with what is written before it, and endings of number, gender and
// possession. A stem keeps three letters.
const BEFORE = /^(?:وال|بال|كال|فال|لل|ال)(?=.{3})/u;
const AFTER = /^(.{3,}?)(?:يات|ات|ين|ون|ان|ها|هم|نا|يه|ي|ه|ا|es|e|s|x)$/u;
/** @param {string} text @returns {string[]} its words as they are compared */
export const stemsOf = (text) =>
  sameForm(text)
    .split(/[\s'’]+/u)
    .filter((word) => word !== '')
    .map((word) => word.replace(BEFORE, '').replace(AFTER, '$1'));

/**
 * Three letters in a row, with the edges of words; two in scripts without spaces, where most words have two.
 * @param {string} text @returns {Set<string>}
 */
function trigramsOf(text) {
  const found = new Set();
  for (const stem of stemsOf(text)) {
    const [size, letters] = isUnspaced(stem) && stem.length > 1 ? [2, [...stem]] : [3, [...` ${stem} `]];
    for (let at = 0; at + size <= letters.length; at += 1) found.add(letters.slice(at, at + size).join(''));
  }
  return found;
}

/**
 * @param {readonly string[]} texts of the whole room: what many of them share says little
 * @param {readonly string[]} [languages] whose spelling rules apply
 * @returns {(one: string, other: string) => number} from 0, nothing in common, to 1
 */
export function likenessAmong(texts, languages) {
  // Trigrams need the spaces between words, which the last step removes in Persian.
  const rules = spellingRules(languages),
    formOf = (/** @type {string} */ text) =>
      text
        .split(/[\s\u200c]+/u)
        .map((word) => sameFormIn(word, rules))
        .join(' ');
  const trigrams = new Map(texts.map((text) => [text, trigramsOf(languages ? formOf(text) : text)]));
  /** @type {Map<string, number>} */
  const common = new Map();
  for (const set of trigrams.values()) for (const each of set) common.set(each, (common.get(each) ?? 0) + 1);
  const weight = (/** @type {string} */ each) => Math.log(1 + texts.length / (common.get(each) ?? 1)) ** 2;
  const length = new Map(
    [...trigrams].map(([text, set]) => [text, Math.sqrt([...set].reduce((all, each) => all + weight(each), 0))]),
  );
  return (one, other) => {
    const [a, b] = [trigrams.get(one) ?? new Set(), trigrams.get(other) ?? new Set()];
    let shared = 0;
    for (const each of a) if (b.has(each)) shared += weight(each);
    return shared === 0 ? 0 : shared / ((length.get(one) ?? 1) * (length.get(other) ?? 1));
  };
}
