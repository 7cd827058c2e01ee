// "words: what people write" of counting-rules.txt.
import { sum, zero } from './fraction.mjs';
import { byScore } from './places.mjs';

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

export function termOf(text) {
  const letters = text.normalize('NFKC').replace(arabicMarks, '').replace(invisible, '');
  return tidy(folded(Array.from(letters, (letter) => alike.get(letter) ?? letter).join('')).normalize('NFC'));
}

const spellingOf = (text) =>
  text
    .normalize('NFC')
    .replace(/(?![\s\u0085])\p{Cc}/gu, '')
    .replace(invisibleButJoiners, '')
    .replace(/[\s\u0085]+/gu, ' ')
    .trim();

/** The terms of a ballot, each with its spelling. */
export function termsOf(ballot, { max_words }, need) {
  const list = ballot.words ?? [];
  need(Array.isArray(list) && ballot.words !== null && list.length <= 500);
  const terms = new Map();
  for (const text of list) {
    need(typeof text === 'string' && Buffer.byteLength(text) <= 1000);
    const term = termOf(text);
    if (term !== '' && !terms.has(term)) terms.set(term, spellingOf(text) || term);
  }
  need(terms.size <= (max_words ?? Infinity));
  return terms;
}

const byCodePoints = (a, b) => Buffer.compare(Buffer.from(a), Buffer.from(b));

export function words({ counted, params }) {
  const found = new Map();
  for (const { says, weight } of counted)
    for (const [term, spelling] of says) {
      if (!found.has(term)) found.set(term, new Map());
      const spellings = found.get(term);
      spellings.set(spelling, (spellings.get(spelling) ?? zero).plus(weight));
    }
  const terms = [...found.keys()].sort(byCodePoints);
  const scores = new Map(terms.map((term) => [term, sum([...found.get(term).values()])]));
  const spellings = terms.map((term) => [
    term,
    [...found.get(term)].sort(([a, ofA], [b, ofB]) => ofB.compare(ofA) || byCodePoints(b, a))[0][0],
  ]);
  return { ...byScore(scores, params, counted.length > 0), spellings: Object.fromEntries(spellings) };
}
