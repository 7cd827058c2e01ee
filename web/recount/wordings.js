// Edits of a question or an option after people have voted, and whether each only corrects the spelling. Pure.

import { termOf } from './methods/count.js';

/** @typedef {import('../shared/wire.js').T} T */
/**
 * @typedef {object} Edit
 * @property {string} [option] absent for the question
 * @property {T} before
 * @property {T} after
 * @property {number} round the last round that had ballots
 * @property {number} ballots in that round at the time
 * @property {boolean} changes_meaning the facilitator said so
 * @property {boolean} is_after_close the vote was not open
 * @property {boolean} [is_before_hidden] readers are not shown that wording
 * @property {boolean} [is_after_hidden]
 */
/** @typedef {{kind: 'earlier-wording' | 'earlier-translation' | 'spelling', before: string, after: string}} Replacement */

const TYPO_LETTERS_MIN = 4;

/** The language of a plain string is ''. @param {T} text @returns {[string, string][]} */
const byLanguage = (text) => Object.entries(typeof text === 'string' ? { '': text } : Object(text));

/** A word with a digit is kept as it is, because signs such as % belong to the number. @param {string} text */
const comparableWords = (text) =>
  text
    .split(/[ \n]/)
    .map((word) => (/\d/.test(termOf(word)) ? `0${word}` : termOf(word)))
    .filter(Boolean);

/** One letter is added, removed or changed, or two are swapped. Numbers and ideographs have no typos. @param {string} before @param {string} after */
function isTypo(before, after) {
  let [a, b] = [[...before], [...after]];
  if (Math.max(a.length, b.length) < TYPO_LETTERS_MIN || /[\d\u2e80-\u{10ffff}]/u.test(before + after)) return false;
  while (a.length > 0 && a[0] === b[0]) [a, b] = [a.slice(1), b.slice(1)];
  while (a.length > 0 && a[a.length - 1] === b[b.length - 1]) [a, b] = [a.slice(0, -1), b.slice(0, -1)];
  return (a.length <= 1 && b.length <= 1) || (a.length === 2 && b.length === 2 && a[0] === b[1] && a[1] === b[0]);
}

/** @param {string} before @param {string} after */
export function differsOnlyInSpelling(before, after) {
  const [a, b] = [before, after].map(comparableWords);
  if (a.length === 0) return before === after;
  return a.length === b.length && a.every((word, at) => word === b[at] || isTypo(word, b[at]));
}

/**
 * A translation that is only added or removed replaces nothing.
 * @param {Edit} edit @param {string} first_language of the workshop @returns {Replacement[]}
 */
export function replacementsIn(edit, first_language) {
  const old = new Map(byLanguage(edit.before)),
    now = new Map(byLanguage(edit.after)),
    texts = [...now.values()];
  return [...old]
    .filter(([language, before]) => !texts.includes(before) && (language === '' || now.has(language) || now.has('')))
    .map(([language, before]) => {
      const corrected = language === '' ? texts.find((text) => differsOnlyInSpelling(before, text)) : undefined,
        after = corrected ?? now.get(language) ?? texts[0] ?? '',
        is_translation = old.has(first_language) && language !== first_language;
      if (edit.changes_meaning) return { kind: 'earlier-wording', before, after };
      if (differsOnlyInSpelling(before, after)) return { kind: 'spelling', before, after };
      return { kind: is_translation ? 'earlier-translation' : 'earlier-wording', before, after };
    });
}

/**
 * Whether an earlier edit introduced the wording, with voting closed from then until this edit.
 * @param {string} wording @param {Edit} edit @param {Edit[]} all the item's edits
 */
export function isUnseenByVoters(wording, edit, all) {
  const has = (/** @type {T} */ text) => byLanguage(text).some(([, one]) => one === wording),
    first = all.find((one) => one.option === edit.option && (has(one.before) || has(one.after)));
  if (!first || has(first.before)) return false;
  return first.is_after_close && edit.is_after_close && first.round === edit.round && first.ballots === edit.ballots;
}
