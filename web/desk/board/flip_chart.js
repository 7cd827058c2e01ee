// Reads ideas that were typed or pasted from a flip chart. Pure.

import { bareForm } from '../../shared/same_form.js';
import { numberingOf } from '../paste/numbering.js';

/** One idea for each line, without its bullet or number. A line that is repeated counts again. @param {string} text */
export function readFlipChart(text) {
  const lines = text
    .split(/[\n\r\v\f\u0085\u2028\u2029]/u)
    .map((line) =>
      line
        .replace(/[\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu, '')
        .replace(/\s+/gu, ' ')
        .trim(),
    )
    .filter((line) => bareForm(line) !== '');
  const cuts = numberingOf(lines);
  return lines
    .map((line, at) =>
      line.slice(cuts?.[at] ?? 0).replace(/^(?:[-–—*] |\p{Nd}{1,2}[.)-] (?=\p{L})|[•◦▪●\uf0b7] ?)/u, ''),
    )
    .filter((line) => bareForm(line.replace(/\p{M}|\u0640/gu, '')) !== '');
}
