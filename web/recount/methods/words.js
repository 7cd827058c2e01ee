// The method words of counting-rules.txt.
import { spellingRules } from '../../shared/spelling_rules.js';
import { sum, zero } from './fraction.js';
import { byCodePoints, byteLength } from './lists.js';
import { byScore } from './places.js';

const arabicMarks = /[\u064B-\u065F\u0670\u0640]/gu;
const invisible = /[\u200B-\u200F\u202A-\u202E\u2066-\u2069\uFEFF\u00AD]/gu;
const invisibleButJoiners = /[\u200B\u200E\u200F\u202A-\u202E\u2066-\u2069\uFEFF\u00AD]/gu;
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

/** Steps 5 and 6. */
const tidy = (text) => text.replace(runs, ' ').replace(ends, '');

/**
 * JavaScript has no case folding. What folds alike has the same capitals, and folds to their small letters; but Cherokee
 * folds to capitals, and the dotless i to itself.
 */
function foldedLetter(letter) {
  if (letter === '\u0131') return letter;
  if (/[\u13A0-\u13FF\uAB70-\uABBF]/u.test(letter)) return letter.toUpperCase();
  return Array.from(letter.toLowerCase().toUpperCase(), (capital) => capital.toLowerCase()).join('');
}
const folded = (text) => Array.from(text, foldedLetter).join('');

export function termOf(text, languages, merge_ta_marbuta) {
  const rules = spellingRules(languages, merge_ta_marbuta);
  const letters = text.normalize('NFKC').replace(arabicMarks, '').replace(invisible, '');
  const unified = Array.from(letters, (letter) =>
    letter === '\u0622' && rules.keeps_madda ? letter : (alike.get(letter) ?? letter),
  );
  return rules.last(tidy(folded(rules.beforeFolding(unified.join(''))).normalize('NFC')));
}

const spellingOf = (text) =>
  text
    .normalize('NFC')
    .replace(/(?![\s\u0085])\p{Cc}/gu, '')
    .replace(invisibleButJoiners, '')
    .replace(/[\s\u0085]+/gu, ' ')
    .trim();

export const isReasonCategory = (text) => typeof text === 'string' && /^(for|against):[\w-]{1,64}$/.test(text);

/** The terms of a ballot, each with its spelling and category. */
export function termsOf(ballot, { max_words, categories, reasons, languages, merge_ta_marbuta }, need) {
  const list = ballot.words ?? [];
  need(Array.isArray(list) && ballot.words !== null && list.length <= 500);
  if (categories && list.length > 0) {
    need(Array.isArray(ballot.categories) && ballot.categories.length === list.length);
    need(ballot.categories.every((given) => categories.some(({ id }) => id === given)));
  }
  if (reasons && list.length > 0) {
    need(Array.isArray(ballot.categories) && ballot.categories.length === list.length);
    need(ballot.categories.every(isReasonCategory));
  }
  const terms = new Map();
  list.forEach((text, at) => {
    need(typeof text === 'string' && byteLength(text) <= 1000);
    const bare = termOf(text, languages, merge_ta_marbuta);
    if (bare === '') return;
    const term = reasons ? `${ballot.categories[at]} ${bare}` : bare;
    if (!terms.has(term)) terms.set(term, { spelling: spellingOf(text) || term, categories: new Set() });
    if (categories) terms.get(term).categories.add(ballot.categories[at]);
  });
  need(terms.size <= (max_words ?? Infinity));
  return terms;
}

const addTo = (weights, key, weight) => weights.set(key, (weights.get(key) ?? zero).plus(weight));

/** Hidden terms (`params.hidden`) are left out. Each list in `params.merged` counts as its first term. */
export function words({ counted, params }) {
  const found = new Map();
  for (const { says, weight } of counted)
    for (const [term, { spelling, categories }] of says) {
      if (params.hidden?.has(term)) continue;
      if (!found.has(term)) found.set(term, { spellings: new Map(), categories: new Map() });
      addTo(found.get(term).spellings, spelling, weight);
      for (const category of categories) addTo(found.get(term).categories, category, weight);
    }
  const terms = [...found.keys()].sort(byCodePoints);
  const scores = new Map(terms.map((term) => [term, sum([...found.get(term).spellings.values()])]));
  for (const [first, ...others] of params.merged ?? [])
    for (const term of others) {
      addTo(scores, first, scores.get(term));
      scores.delete(term);
    }
  const spellingFor = (term) =>
    [...found.get(term).spellings].sort(([a, ofA], [b, ofB]) => ofB.compare(ofA) || byCodePoints(b, a))[0][0];
  const categoriesFor = (term) => {
    if (params.reasons) return [term.split(' ')[0]];
    const weights = found.get(term).categories;
    const used = params.categories.map(({ id }) => id).filter((id) => weights.has(id));
    return used.sort((a, b) => weights.get(b).compare(weights.get(a)));
  };
  const byTerm = (value) => new Map(terms.map((term) => [term, value(term)]));
  return {
    ...byScore(scores, params, counted.length > 0),
    spellings: byTerm(spellingFor),
    ...((params.categories || params.reasons) && { categories: byTerm(categoriesFor) }),
  };
}
