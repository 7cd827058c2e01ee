// Where a line may break in scripts that are written without spaces. Pure.

/// <reference lib="es2022.intl" />

const UNSPACED = /[\p{sc=Han}\p{sc=Hira}\p{sc=Kana}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}\p{sc=Tibetan}]/u;

/** @type {Intl.Segmenter | undefined} */
let segmenter;

/** @param {string} text */
export const isUnspaced = (text) => UNSPACED.test(text);

/**
 * Splits a run without spaces into words. Closing punctuation stays with the word before it, and opening punctuation with the next.
 * @param {string} run @returns {string[]} the run itself in other scripts, and in a browser without a dictionary
 */
export function unspacedWords(run) {
  if (!isUnspaced(run) || !Intl.Segmenter) return [run];
  segmenter ??= new Intl.Segmenter(undefined, { granularity: 'word' });
  /** @type {string[]} */
  const words = [];
  for (const { segment } of segmenter.segment(run)) {
    const before = words[words.length - 1];
    const may_break =
      before === undefined ||
      (/^[\p{L}\p{N}\p{Ps}\p{Pi}]/u.test(segment) && !/[\p{Ps}\p{Pi}]$/u.test(before) && isUnspaced(before + segment));
    if (may_break) words.push(segment);
    else words[words.length - 1] += segment;
  }
  return words;
}
