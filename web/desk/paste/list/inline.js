// Splits a list that was written as one paragraph: "We will (1) repair the road, (2) replace the roof and (3) …". Pure.

import { westernDigits } from '../../../shared/numbers.js';

/** @typedef {import('./line.js').Line} Line */

const MARK = /(^|\s)(?:\(?(\p{Nd}{1,2})[.)-]|•)\s(?=\p{L})/gu;
const OPTIONS_MIN = 3;

/** @param {Line[]} lines @returns {Line[]} the same lines, unless the last holds a list and at most a heading comes before it */
export function withInlineListSplit(lines) {
  if (lines.length === 0 || lines.length > 2) return lines;
  const [line] = lines.slice(-1),
    marks = [...line.text.matchAll(MARK)];
  const counts = marks.every(([, , number], at) => !number || Number(westernDigits(number)) === at + 1);
  if (marks.length < OPTIONS_MIN || !counts) return lines;
  const starts = [...new Set([0, ...marks.map((mark) => mark.index + mark[1].length)])];
  const parts = starts.map((start, at) => ({
    ...line,
    at: line.at + at,
    text: line.text.slice(start, starts[at + 1]).trim(),
  }));
  return [...lines.slice(0, -1), ...parts];
}
