// The numbering and bullets of a list, found by reading all its lines together: 1. 2. 3. count, 24/2 25/2 3/3 do not, and a sign
// before one line alone belongs to that line. Pure.

import { words } from '#words/pasted';
import { LANGS } from '../../shared/languages.js';
import { westernDigits } from '../../shared/numbers.js';
import { sameForm } from '../../shared/same_form.js';

/** @typedef {'sure'|'dash'|'weak'} Sign how plainly the sign after a number is one of numbering */
/** @typedef {{value: number, sign: Sign, joined: boolean, length: number}} Counted a number in front; `joined`: the text follows without a space */

const SPACE = '[\\s\\u061C\\u200B\\u200E\\u200F\\u2060]';
const DIGIT = '[0-9\\u0660-\\u0669\\u06F0-\\u06F9\\u0966-\\u096F\\u09E6-\\u09EF\\uFF10-\\uFF19]';
const NUMBER = `(${DIGIT}{1,3})`;
const at_start = (/** @type {string} */ pattern) => new RegExp(`^${pattern}`, 'u');

/** A digit after the sign means that it was a number: 3.5, 10:30, 2-3. @type {[Sign, RegExp][]} */
const NUMBERINGS = [
  ['sure', at_start(`[([]${SPACE}?${NUMBER}${SPACE}?[)\\]][.:\\-–—]?`)],
  ['sure', at_start(`${NUMBER}${SPACE}?[.\\u06D4]?[-–—]?[)\\]][.:\\-–—]?`)],
  ['sure', at_start(`${NUMBER}${SPACE}?[.\\u06D4][-–—]?(?!${DIGIT})`)],
  ['sure', at_start(`${NUMBER}(?=\\t)`)],
  ['sure', at_start(`${NUMBER}[\\u3001\\uFF0E](?!${DIGIT})`)], // Chinese and Japanese
  ['dash', at_start(`${NUMBER}${SPACE}?[-–—_\\u0640](?!${DIGIT})`)],
  ['weak', at_start(`${NUMBER}${SPACE}?[:/,،](?!${DIGIT})`)],
  ['weak', at_start(`${NUMBER}[°º](?=${SPACE})`)],
  // Lists copied out of a page that runs to the left have the sign of "1-" before the number.
  ['weak', at_start(`[-–.]${NUMBER}(?=${SPACE}+\\p{Script=Arabic})`)],
];
const KEYCAPS = /^(?:(?:\d\uFE0F?\u20E3)+|🔟)/u;
const CIRCLED = /^[\u2460-\u2473\u2776-\u277F]/u;

// Tatweel stands here because Arabic lists are often typed with it as their dash; o and § are a word processor's inner bullets.
const BULLET = at_start(
  `(?:[•‣⁃▪▫●○◦◉■□▸▹►▶➢➤❖·∙\\uF0B7\\uF0A7]|[-–—―−](?!${DIGIT})|\\*(?=${SPACE})|\\u0640+|\\[[ xX]?\\]|[o§](?=\\t))${SPACE}*`,
);
/** Signs that may say something, so that they are bullets only where each line has the same one. */
const PICTURE = at_start(`([+✓✔✗✘☐☑✅★☆⭐→⇒➡🔹🔸🔷🔶👉📌📍◾◽])\\uFE0F?(?:${SPACE}+|(?=\\p{L}))`);

// a) أ- i. firstly: a word or letter with a sign after it.
const WORD = at_start(
  `[([]?(\\p{L}[\\p{L}\\p{M}]{0,15}?)(?:${SPACE}?[)\\]][.:\\-–—]?|\\u0640*${SPACE}?[.\\-–—:/،\\u0640](?=${SPACE}|\\p{Script=Arabic}))`,
);
const SEQUENCES = [
  'i ii iii iv v vi vii viii ix x xi xii',
  'א ב ג ד ה ו ז ח ט י',
  ...LANGS.flatMap((lang) => String(words[lang].numbering).split('|')),
].map((sequence) => sequence.trim().split(' ').map(sameForm));

/** English joins a number to these: a 2-day course. */
const JOINED =
  /^(?:minute|hour|day|week|month|year|star|point|person|people|bed|storey|story|floor|way|part|lane|seat)/iu;
/** 24/شباط is a day: how the months are called in the languages of the books and around the Mediterranean. */
const MONTHS = new Set(
  [...LANGS, 'ar-PS', 'ar-EG', 'ar-DZ', 'ar-MA', 'es', 'tr', 'he', 'de'].flatMap((lang) =>
    ['long', 'short'].flatMap((month) => {
      const format = new Intl.DateTimeFormat(lang, { month: /** @type {'long'} */ (month), timeZone: 'UTC' });
      return Array.from({ length: 12 }, (_, at) => sameForm(format.format(Date.UTC(2026, at, 15))));
    }),
  ),
);
const is_month = (/** @type {string} */ text) => MONTHS.has(sameForm(text).split(' ')[0]);

/**
 * How many characters of each line are numbering or a bullet.
 * @param {string[]} lines trimmed @returns {number[] | null} null where the list as a whole has neither
 */
export function numberingOf(lines) {
  if (lines.length < 2) return null;
  const bullets = lines.map((line) => BULLET.exec(line)?.[0].length ?? 0);
  const found = counting(lines, bullets) ?? lettering(lines, bullets) ?? pictures(lines);
  if (found) return found.map((cut, index) => cut + spaceAt(lines[index], cut));
  return bullets.every((cut) => cut > 0) && bullets.some((cut, index) => cut < lines[index].length) ? bullets : null;
}

/** Numbers that count; lines between them may have a bullet instead, as inner lists do. @param {string[]} lines @param {number[]} bullets */
function counting(lines, bullets) {
  const numbers = lines.map((line, index) => numberAt(line.slice(bullets[index])) ?? numberAt(line));
  const found = /** @type {Counted[]} */ (numbers.filter((number) => number !== null));
  if (found.length === 0 || numbers.some((number, index) => number === null && bullets[index] === 0)) return null;
  const cuts = numbers.map((number, index) => {
    const after_bullet = number !== null && numberAt(lines[index].slice(bullets[index])) !== null;
    return (number?.length ?? 0) + (number === null || after_bullet ? bullets[index] : 0);
  });
  const rests = lines.map((line, index) => line.slice(cuts[index]).trim());
  const is_date = numbers.some((number, index) => number?.joined && is_month(rests[index])) || rests.every(is_month);
  const is_compound = numbers.some(
    (number, index) => number?.joined && number.sign === 'dash' && JOINED.test(rests[index]),
  );
  // 1 - 2 days, 3 - 4 days: from and to.
  const are_ranges = numbers.every((number, index) => number?.sign === 'dash' && /^\p{N}/u.test(rests[index]));
  return isCounting(found) && !are_ranges && !is_date && !is_compound && tellApart(rests) ? cuts : null;
}

/** @param {string} line @returns {Counted | null} */
function numberAt(line) {
  const picture = KEYCAPS.exec(line)?.[0] ?? CIRCLED.exec(line)?.[0];
  if (picture) {
    const value = Number(picture === '🔟' ? 10 : circledValue(picture) || picture.replace(/\D/gu, ''));
    return { value, sign: 'sure', joined: false, length: picture.length };
  }
  for (const [sign, pattern] of NUMBERINGS) {
    const found = pattern.exec(line);
    if (!found) continue;
    const { length } = found[0];
    return { value: Number(westernDigits(found[1])), sign, joined: /\p{L}/u.test(line[length] ?? ''), length };
  }
  return null;
}

/** @param {string} sign ① to ⑳ and ❶ to ❿; 0 for any other */
function circledValue(sign) {
  const code = sign.charCodeAt(0);
  return code >= 0x2776 && code <= 0x277f ? code - 0x2775 : code >= 0x2460 && code <= 0x2473 ? code - 0x245f : 0;
}

/**
 * One by one, and from 1 again in inner lists. From 1 on, lines may have been taken out; what begins elsewhere, as part of a longer
 * list does, must have plain signs.
 * @param {Counted[]} numbers
 */
function isCounting(numbers) {
  const is_sure = numbers.every(({ sign }) => sign === 'sure'),
    is_weak = numbers.some(({ sign }) => sign === 'weak');
  const [{ value: first }] = numbers;
  const steps = numbers.slice(1).map(({ value }, index) => ({ value, before: numbers[index].value }));
  if (first > 1) return is_sure && steps.length > 0 && steps.every(({ value, before }) => value === before + 1);
  return (
    steps.every(({ value, before }) => value === before + 1 || (value === 1 && (is_sure || before > 1))) ||
    (!is_weak && steps.every(({ value, before }) => value > before))
  );
}

/** a) b) c), أ- ب- ج-, i. ii. iii., in their order: "A. Nasser" alone keeps its name. @param {string[]} lines @param {number[]} bullets */
function lettering(lines, bullets) {
  const found = lines.map((line, index) => WORD.exec(line.slice(bullets[index])));
  if (found.some((mark) => mark === null)) return null;
  const marks = found.map((mark) => sameForm(mark?.[1] ?? ''));
  const rests = lines.map((line, index) => line.slice(bullets[index] + (found[index]?.[0].length ?? 0)).trim());
  return SEQUENCES.some((sequence) => marks.every((mark, index) => mark === sequence[index])) && tellApart(rests)
    ? found.map((mark, index) => bullets[index] + (mark?.[0].length ?? 0))
    : null;
}

/** The same picture before each line. @param {string[]} lines */
function pictures(lines) {
  const found = lines.map((line) => PICTURE.exec(line));
  return found.every((mark) => mark !== null && mark[1] === found[0]?.[1])
    ? found.map((mark) => mark?.[0].length ?? 0)
    : null;
}

/** Numbers that alone tell lines apart are what the lines say: 1. shift, 2. shift. @param {string[]} rests */
function tellApart(rests) {
  return new Set(rests.map(sameForm)).size * 2 > rests.length;
}

/** @param {string} line @param {number} from @returns {number} how much space, and a bullet after the number, follows */
function spaceAt(line, from) {
  return at_space.exec(line.slice(from))?.[0].length ?? 0;
}
const at_space = at_start(`${SPACE}*(?:[-–—•](?=${SPACE})${SPACE}*)?`);
