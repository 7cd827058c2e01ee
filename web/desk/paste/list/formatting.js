// Removes what Markdown, chats and PDF files add to a list's text: emphasis, heading signs, links and ligatures. Pure.

import { westernDigits } from '../../../shared/numbers.js';

/** @typedef {import('./line.js').Line} Line */

/** A sign inside a word, or beside a space, is no emphasis: 2*3*4, file_name. */
const EMPHASIS = /(^|[^\p{L}\p{N}*_])(\*{1,3}|_{1,3}|`)(?![\s*_`])(.{0,499}?[^\s*_])\2(?![\p{L}\p{N}*_])/gu;
const LINK = /\[([^[\]]+)\]\((?:https?:|[/#.])[^\s)]*\)/gu;
/** Before a quantity, the sign means "more than". */
const QUOTE_SIGNS = /^(?:> ?)+(?=[^\s\p{Nd}=>]|\p{Nd}+[.)] )/u;
const HEADING = /^(#{1,6}) +(?=\S)(.*?)(?:\s#+)?$/u;
/** The shaped letters of Arabic, and Latin ligatures. */
const GLYPHS = /[\uFB00-\uFB06\uFB50-\uFDEF\uFE70-\uFEFC]+/gu;
/** Web pages may have these between all words, and a phone could not wrap such a line. French punctuation and units keep theirs. */
const FIXED_SPACE = /(^|[^«\p{N}])\u00A0(?=\p{L})/gu;
/** A PDF that runs from right to left may give a line's mark last. */
const TRAILING_MARK = /^(\p{Script=Arabic}.*?)\s+(?:([.-])\s?(\p{Nd}{1,2})|([•▪●\uF0B7]))$/u;

/** @param {string} text */
export const withoutEmphasis = (text) =>
  text
    .replace(LINK, '$1')
    .replace(EMPHASIS, '$1$3')
    .replace(EMPHASIS, '$1$3')
    .replace(/\\([.*_#-])/gu, '$1');

/** @param {Line[]} lines @returns {Line[]} */
export function withoutFormatting(lines) {
  const plain = lines.map((line) => {
    const unquoted = line.text
        .replace(FIXED_SPACE, '$1 ')
        .replace(QUOTE_SIGNS, '')
        .replace(GLYPHS, (run) => run.normalize('NFKC')),
      [, signs, text = unquoted] = HEADING.exec(unquoted) ?? [],
      is_bold = /^(\*{1,3}|__)[^*_\s][^*_]*\1:?$/u.test(text);
    return { ...line, text: withoutEmphasis(text), emphasis: signs ?? (is_bold ? 'bold' : undefined) };
  });
  const trailing = plain.map(({ text }) => TRAILING_MARK.exec(text)).filter((found) => found !== null);
  const counts = trailing.every(([, , , number], at) => !number || Number(westernDigits(number)) === at + 1);
  if (trailing.length < 3 || !counts) return plain;
  return plain.map((line) => ({ ...line, text: line.text.replace(TRAILING_MARK, '$3$2$4 $1') }));
}
