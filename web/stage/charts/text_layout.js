// Measures and wraps text for the charts, which are laid out by arithmetic and never by asking the page.

import { unspacedWords } from '../../shared/word_breaks.js';

/** @typedef {(text: string, size: number, weight?: number) => number} Measure the width of one line */

export const FONT = 'cairo, "Noto Sans Arabic", system-ui, sans-serif';
export const LINE_HEIGHT = 1.3;
export const WEIGHT = { regular: 400, medium: 600, bold: 700 };

const MEASURED_SIZE = 100;
const CACHE_MAX = 5000;

/** @param {number} weight @returns {(text: string) => number} the width at `MEASURED_SIZE` */
function measureInWeight(weight) {
  const context = /** @type {CanvasRenderingContext2D} */ (document.createElement('canvas').getContext('2d'));
  context.font = `${weight} ${MEASURED_SIZE}px ${FONT}`;
  /** @type {Map<string, number>} */
  const widths = new Map();
  return (text) => {
    let width = widths.get(text);
    if (width === undefined) {
      if (widths.size >= CACHE_MAX) widths.clear();
      widths.set(text, (width = context.measureText(text).width));
    }
    return width;
  };
}

/** Widths are cached, so make a new one when a font has loaded. @returns {Measure} */
export function createMeasure() {
  /** @type {Record<number, (text: string) => number>} */
  const by_weight = {};
  return (text, size, weight = WEIGHT.regular) => {
    by_weight[weight] ??= measureInWeight(weight);
    return (by_weight[weight](text) * size) / MEASURED_SIZE;
  };
}

/** @param {string} text @returns {string[]} each with the spaces after it */
const wordsIn = (text) => (text.replace(/[\t\n\r ]+/g, ' ').match(/[^ ]+ ?/g) ?? []).flatMap(unspacedWords);

/** @param {string} text @param {(text: string) => number} widthOf */
export const longestWord = (text, widthOf) => Math.max(0, ...wordsIn(text).map((word) => widthOf(word.trimEnd())));

/** Cuts a word that is wider than a line, keeping combining marks with their letter. @param {string} word @param {(text: string) => boolean} fits */
function cut(word, fits) {
  const pieces = [''];
  for (const letter of word.match(/\P{M}\p{M}*|\p{M}+/gu) ?? []) {
    if (pieces[pieces.length - 1] !== '' && !fits(pieces[pieces.length - 1] + letter)) pieces.push('');
    pieces[pieces.length - 1] += letter;
  }
  return pieces;
}

/**
 * Breaks a text into lines. Each keeps its final space, so that the lines add up to the text.
 * @param {string} text @param {number} width @param {(text: string) => number} widthOf
 * @param {number} [most] lines; a longer text ends with an ellipsis
 * @returns {string[]} at least one
 */
export function wrap(text, width, widthOf, most = Infinity) {
  const fits = (/** @type {string} */ line) => widthOf(line.trimEnd()) <= width + 0.5;
  if (fits(text)) return [text];
  /** @type {string[]} */
  const lines = [];
  for (const word of wordsIn(text)) {
    const last = lines.length - 1;
    if (last >= 0 && fits(lines[last] + word)) lines[last] += word;
    else lines.push(...(fits(word) ? [word] : cut(word, fits)));
  }
  if (lines.length <= most) return lines.length > 0 ? lines : [''];
  const [end] = cut(lines[most - 1].trimEnd(), (line) => fits(`${line}…`));
  return [...lines.slice(0, most - 1), `${end}…`];
}

/** The direction of a text's first letter. @param {string} text @returns {'ltr' | 'rtl' | null} null if it has none */
export function directionOf(text) {
  const letter = /\p{L}/u.exec(text)?.[0];
  if (letter === undefined) return null;
  return /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/.test(letter) ? 'rtl' : 'ltr';
}
