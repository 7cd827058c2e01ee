// Which suggested ideas may be merged without a deliberate tick. A likeness score cannot decide that: "stop imports of shoes" and
// "ease imports of shoes" share most of their letters. Pure.

import { LANGS } from '../../shared/languages.js';
import { sameForm, sameFormIn } from '../../shared/same_form.js';
import { spellingRules } from '../../shared/spelling_rules.js';
import { stemsOf } from '../ideas/likeness.js';

// The patterns are spelled as `sameForm` returns words.
/** Words that an idea can lose without changing what it asks for. */
const FILLER = /^(?:an?|the|of|for|we|need|l|l[ae]s?|une?|d|de[sl]?|du|el|los|una|نحتاج|نريد|بدنا|انشاء|اقامه)$/u;
/** Words that can turn what stands before them into its opposite. */
const NEGATIONS = [
  /^(?:no|not|t|never|without|stop|stopped|ban|banned|against|less)$/u,
  /^(?:non|pas|sans|jamais|contre|moins|sin|nunca|contra|menos)$/u,
  /^و?(?:لا|ليست?|لن|لم|غير|ب?دون|بلا|عدم|ضد|مش|ممنوعه?|مرفوضه?|وقف|منع|اقل)$/u,
];
/** A single word names a subject, which a longer idea may be for or against. */
const SHARED_WORDS_MIN = 2;

/** @param {string} text */
const wordsOf = (text) =>
  sameForm(text)
    .split(' ')
    .filter((word) => !FILLER.test(word));

/** Arabic joins "for" to the next word. @param {string} one @param {string} other */
function isSameWord(one, other) {
  const [a, b] = [one, other].map((word) => stemsOf(word).join(' '));
  return a === b || a === `ل${b}` || b === `ل${a}`;
}

/**
 * Both have the same words in the same order, or one only adds detail at the end. The fillers and negations of other languages are not
 * known, so in a workshop with such a language only the spelling may differ.
 * @param {string} one @param {string} other @param {readonly string[]} [languages]
 */
export function isStrongMatch(one, other, languages = []) {
  if (languages.some((tag) => !LANGS.includes(tag.split('-')[0]))) {
    const rules = spellingRules(languages);
    return sameFormIn(one, rules) === sameFormIn(other, rules);
  }
  const [short, long] = [wordsOf(one), wordsOf(other)].sort((a, b) => a.length - b.length),
    added = long.slice(short.length);
  return (
    short.length >= (added.length > 0 ? SHARED_WORDS_MIN : 1) &&
    short.every((word, at) => isSameWord(word, long[at])) &&
    !added.some((word) => NEGATIONS.some((pattern) => pattern.test(word)))
  );
}

/**
 * @param {readonly string[]} terms of a suggested group @param {(term: string) => string} textOf @param {readonly string[]} [languages]
 * @returns {string[]} as many as can be found that all match each other strongly; none if no two do
 */
export function strongMatchesIn(terms, textOf, languages) {
  const [largest] = terms
    .map((first) => {
      const found = [first];
      for (const term of terms)
        if (term !== first && found.every((each) => isStrongMatch(textOf(each), textOf(term), languages)))
          found.push(term);
      return found;
    })
    .sort((a, b) => b.length - a.length);
  return largest.length > 1 ? largest : [];
}
