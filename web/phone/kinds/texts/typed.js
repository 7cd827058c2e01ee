// What is typed, as a ballot of words. Pure.

import { isCards } from '../../../shared/stacks.js';

/** @typedef {import('../../kinds.js').Item} Item */
/** @typedef {import('../../kinds.js').Ballot} Ballot */

const DEFAULT_FIELDS = 20;
const FIELDS_MAX = 100;
const SIGN_BYTES = 6; // the server's limit, on average: a letter with a mark; only pictures reach it

/** What a reader sees as one sign: a letter with its marks, a flag, a family. */
const SIGN = /(?:\p{RI}{2}|.)(?:[\p{M}\p{EMod}\u200C\u{E0020}-\u{E007F}]|\u200D.)*/gsu;

/** How long one answer may be: a word is read on the wall, an idea is a sentence. @param {Item} item */
export const lengthOf = (item) => (isCards(item) ? 120 : 80);

/** @param {string} text */
export const signsIn = (text) => text.match(SIGN) ?? [];

/** @param {string} text */
export const inOneLine = (text) => text.replace(/[\r\n]+/g, ' ');

/** How many more characters fit; negative if the text is too long. @param {Item} item @param {string} text */
export function spaceLeft(item, text) {
  const bytes = SIGN_BYTES * lengthOf(item) - new TextEncoder().encode(text).length;
  return Math.min(lengthOf(item) - signsIn(text).length, bytes < 0 ? Math.floor(bytes / SIGN_BYTES) : Infinity);
}

/** For a text that is sent automatically while too long: its first whole words, and an ellipsis. @param {Item} item @param {string} text */
export function shortened(item, text) {
  if (spaceLeft(item, text) >= 0) return text;
  const signs = signsIn(text).slice(0, lengthOf(item));
  while (spaceLeft(item, `${signs.join('')}…`) < 0) signs.pop();
  return `${signs.join('').replace(/\s\S*$/, '')}…`;
}

/** @param {Item} item */
export const most = ({ params }) => Math.min(params?.max_words ?? DEFAULT_FIELDS, FIELDS_MAX);

/** @param {Item} item @param {Ballot|null|undefined} ballot @returns {string[]} as typed, with gaps as empty texts */
export const drafted = (item, ballot) =>
  (ballot?.words ?? [])
    .filter((text) => typeof text === 'string')
    .slice(0, most(item))
    .map(inOneLine);

/** What is really there. @param {Ballot} ballot */
export const filled = (ballot) => (ballot.words ?? []).map((text) => text.replace(/\s+/gu, ' ').trim()).filter(Boolean);

/** One field more than is filled, up to the limit. @param {Item} item @param {Ballot} ballot */
export function fieldCount(item, ballot) {
  const written = drafted(item, ballot),
    last = written.reduce((at, text, i) => (text.trim() ? i + 1 : at), 0);
  return Math.min(most(item), last + 1);
}

/** @param {Item} item @param {Ballot} ballot @param {number} at @param {string} text @returns {Ballot} */
export function withText(item, ballot, at, text) {
  const words = drafted(item, ballot);
  while (words.length < at) words.push('');
  words[at] = inOneLine(text);
  while (words.length && !words[words.length - 1]) words.pop();
  return { words };
}
