// Removes what PDF files, word processors and chats add unseen, so that no later rule has to allow for it. Pure.

/** Poppler embeds each number of an Arabic line, and gives the signs that follow it first, in reverse. */
const SIGNS_FIRST = /\u202A([ .,:()%،؛-]{1,6})([^\u202A-\u202E\n]{0,40})\u202C(?=[\p{Script=Arabic}\u202C])/gu;
/** It also aligns such lines with spaces, and takes a leading dash for a hyphen, which it drops with the line break. */
const LINE_START = /(?:^ *|(\u202C))\u202B( (?=\p{Script=Arabic}))?/gmu;
/** Direction marks, control characters and a terminal's colour codes. */
const UNSEEN = /[\u061C\u200E\u200F\u202A-\u202E\u2066-\u2069\uFEFF]|[^\P{Cc}\s\u0085](?:\[[\d;]*m)?/gu;
const SPACE_BEFORE_VOWEL = / (?=[\u064B-\u0652](?!\p{L}))/gu;
/** Inside a word or an emoji, these decide how it is drawn. */
const JOINERS = /[\u00AD\u200B-\u200D\u2060]+/gu;
/** Without the `+`, V8 14.6 misses a character of two code units. */
const WORD_END = /[\p{L}\p{M}\p{Extended_Pictographic}\p{Emoji_Modifier}]+$/u,
  WORD_START = /^[\p{L}\p{M}\p{Extended_Pictographic}]/u;
/** The shaped letters of Arabic, and Latin ligatures. */
const GLYPHS = /[\uFB00-\uFB06\uFB50-\uFDEF\uFE70-\uFEFC]+/gu;
/** Web pages may have these between all words, and a phone could not wrap such a line. French punctuation and units keep theirs. */
const FIXED_SPACE = /(^|[^«\p{N}])\u00A0(?=\p{L})/gu;

/** @param {string} joiner @param {number} at @param {string} text */
const keptInsideWord = (joiner, at, text) =>
  WORD_END.test(text.slice(Math.max(0, at - 2), at)) && WORD_START.test(text.slice(at + joiner.length)) ? joiner : '';

/** @param {string} text */
export const cleaned = (text) =>
  text
    .replace(GLYPHS, (run) => run.normalize('NFKC'))
    .replace(SIGNS_FIRST, (_, signs, number) => number + [...signs].reverse().join(''))
    .replace(LINE_START, (_, line_end, gap) => (line_end ? '\n' : '') + (gap ? '- ' : ''))
    .replace(UNSEEN, '')
    .replace(SPACE_BEFORE_VOWEL, '')
    .replace(JOINERS, keptInsideWord)
    .replace(FIXED_SPACE, '$1 ');
