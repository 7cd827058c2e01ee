// Applies what was typed in one language to texts and lists that hold more languages than the form shows. Pure.

import { isCorrection, spellingOf } from '../paste/spelling.js';

/** @typedef {(text: T | undefined) => string} Pick the text in the facilitator's language */
/** @typedef {ReturnType<typeof createReviser>} Reviser */

/** A text as one line of a list. @param {string} text */
export const oneLine = (text) => text.replace(/\s*[\t\r\n]\s*/gu, ' ').trim();

/** Changes only the language that `pick` shows. An empty text stays empty. @param {T | undefined} old @param {string} typed @param {Pick} pick @returns {T} */
export function reworded(old, typed, pick) {
  const text = typed.trim();
  if (old !== undefined && text === pick(old).trim()) return old;
  if (typeof old !== 'object' || text === '') return text;
  const lang = pick(Object.fromEntries(Object.keys(old).map((code) => [code, code])));
  return lang ? { ...old, [lang]: text } : text;
}

/**
 * A line that equals or corrects an old one keeps its translations. Any other line is a new text.
 * @param {readonly T[]} old @param {string[]} lines @param {Pick} pick @returns {T[]}
 */
function revisedLines(old, lines, pick) {
  const shown = old.map((text) => oneLine(pick(text))),
    free = new Set(old.keys());
  /** Each old line is matched once. @param {(before: string) => boolean} fits */
  function take(fits) {
    const from = [...free].find((index) => fits(shown[index])) ?? -1;
    return free.delete(from) ? old[from] : undefined;
  }
  const equal = lines.map((line) => take((before) => before === oneLine(line)));
  return lines.map((line, at) => {
    const same = equal[at];
    if (same !== undefined) return same;
    const corrected = take((before) => isCorrection(spellingOf(before), spellingOf(oneLine(line))));
    return corrected === undefined ? line : reworded(corrected, line, pick);
  });
}

/** @param {Pick} pick */
export const createReviser = (pick) => ({
  /** @param {T | undefined} old @param {string} typed */
  text: (old, typed) => reworded(old, typed, pick),
  /** @param {readonly T[]} old @param {string[]} lines */
  texts: (old, lines) => revisedLines(old, lines, pick),
});
