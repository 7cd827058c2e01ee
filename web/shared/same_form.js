// When two texts count as the same to a reader. Pure.

import { spellingRules } from './spelling_rules.js';

// Marks over and under Arabic and Hebrew letters, and what only chooses between a sign's picture and its letter form.
const MARKS = /\u0640|\uFE0E|\uFE0F|[\u0591-\u05C7\u0610-\u061A\u064B-\u065F\u0670\u06D6-\u06ED]/gu;
const NO_RULES = spellingRules();
const ALL_RULES = spellingRules('ar es fr it pt tr fa hi'.split(' '));
/** Signs that say something: C# is not C, and A/B is not AB. */
const SAYING = /[%\u066A\u2030#&@*/\\]/u;

/**
 * The form in which two texts are compared: without case, Arabic marks and tatweel, with one alef, one ya and one ha, as a
 * reader would hear them. Emoji, the signs of numbers, and a sign between two digits stay: +10% is not -10%, nor 3/5 3.5.
 * @param {string} text
 */
export const sameForm = (text) => sameFormIn(text, NO_RULES);

/** The same by the spelling of some languages. @param {string} text @param {import('./spelling_rules.js').SpellingRules} rules */
export function sameFormIn(text, rules) {
  const heard = rules
    .beforeFolding(text.normalize('NFKC'))
    .toLowerCase()
    .replace(MARKS, '')
    .replace(rules.keeps_madda ? /[\u0623\u0625\u0671]/gu : /[\u0622\u0623\u0625\u0671]/gu, '\u0627')
    .replace(/[\u0649\u06CC]/gu, '\u064A')
    .replace(/\u0629/gu, '\u0647')
    .replace(/\u06A9/gu, '\u0643')
    .replace(/[\u0660-\u0669\u06F0-\u06F9]/gu, (digit) => String(digit.charCodeAt(0) & 15))
    .replace(/[\p{P}\s]/gu, (sign, /** @type {number} */ at, /** @type {string} */ all) => {
      const before = all[at - 1] ?? ' ',
        after = all[at + 1] ?? ' ';
      const is_minus = /\p{Pd}/u.test(sign) && /\s/u.test(before);
      return SAYING.test(sign) || (/\d/u.test(after) && (is_minus || /\d/u.test(before))) ? sign : ' ';
    })
    .replace(/\s+/gu, ' ')
    .trim();
  return rules.last(heard) || text.trim();
}

/**
 * The form by which a text is found again among those that the server tells: whatever it counts as one term (server/record/counting/
 * word_terms.hpp) is one here, and a little more, since no sign parts two texts. Empty where nothing but signs was written.
 * @param {string} text
 */
export const bareForm = (text) =>
  sameFormIn(text.normalize('NFKC').toUpperCase(), ALL_RULES).replace(/[\p{P}\p{Cf}\s\u02BC]/gu, ''); // capitals first: then \u00DF is ss
