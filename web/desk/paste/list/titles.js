// Finds the lines that begin an option although they have no bullet or number: Markdown headings, titles above bullets, and a first
// line whose number the selection missed. Pure.

import { endsWithColon, introduces, isTitle, most } from './line.js';
import { isCourtesy, isListName, mentionsList } from './vocabulary.js';

/** @typedef {import('./line.js').Line} Line */

/** @param {Line} line @param {string} style @returns {Line} */
const asTitle = (line, style) => ({ ...line, mark: { style: `title ${style}`, length: 0 } });

/** @param {Line} line */
export const hasTitleMark = ({ mark }) => !!mark?.style.startsWith('title');

/** Headings of one level are titles if there are several, and bold lines if something longer follows each. @param {Line[]} lines @returns {Line[]} */
export function withEmphasisedTitles(lines) {
  /** @param {Line} line */
  function isAboveMore(line) {
    const next = lines[lines.indexOf(line) + 1];
    return next && (next.mark || (!next.emphasis && next.text.length > line.text.length));
  }
  const styles = [...new Set(lines.flatMap(({ emphasis }) => emphasis ?? []))].filter((style) => {
    const alike = lines.filter(({ emphasis, mark }) => emphasis === style && !mark);
    return alike.length > 1 && (style !== 'bold' || alike.slice(1).every(isAboveMore));
  });
  return lines.map((line) =>
    !line.mark && line.emphasis && styles.includes(line.emphasis) ? asTitle(line, line.emphasis) : line,
  );
}

/** The numbering begins at 2, so the line before is the first option. @param {Line[]} lines @returns {Line[]} */
export function withMissedFirstNumber(lines) {
  const second = lines.findIndex(({ mark }) => mark?.value !== undefined),
    mark = lines[second]?.mark;
  if (mark?.value !== 2 || second === 0) return lines;
  const [{ text, mark: own }] = lines;
  const first = own || introduces(text) || isListName(text) ? second - 1 : 0;
  if (lines[first].mark || introduces(lines[first].text) || isListName(lines[first].text)) return lines;
  return lines.map((line, at) =>
    at === first ? { ...line, indent: lines[second].indent, mark: { ...mark, value: 1 } } : line,
  );
}

/** @param {Line[]} lines of a list with marks @returns {Line[]} */
export function withTitlesAboveMarks(lines) {
  const first = lines.findIndex(({ mark }) => mark),
    top = lines.filter(({ mark }) => mark?.style === lines[first].mark?.style);
  const are_described = top.every((line) => lines[lines.indexOf(line) + 1] && !lines[lines.indexOf(line) + 1].mark);
  if (are_described || hasTitleMark(lines[first])) return lines;
  const isRepeated = (/** @type {Line} */ line) => lines.some((other) => other !== line && other.text === line.text);
  const titles = lines.filter(
    (line) => !line.mark && isTitle(line.text) && !isCourtesy(line.text) && !isRepeated(line),
  );
  const parents = titles.filter((line) =>
    top.includes(lines.slice(lines.indexOf(line) + 1).find((next) => next.mark || titles.includes(next)) ?? line),
  );
  const [parent, ...others] = parents;
  if (!parent || parent.at > lines[first].at) return lines;
  const heads = (/** @type {Line} */ { text }) => endsWithColon(text) || mentionsList(text);
  const are_parallel = others.length > 0 && (!heads(parent) || others.some(heads)),
    are_most = titles.length > top.length && !titles.slice(0, titles.indexOf(parent) + 1).some(heads);
  if (!are_parallel && !are_most) return lines;
  // A title above the first parent heads the whole list if all later ones are parents.
  const is_regular =
    others.length > 0 &&
    most(titles, (line) => parents.includes(line)) &&
    titles.slice(titles.indexOf(parent)).every((line) => parents.includes(line));
  const options = titles.filter((line) => line.at >= parent.at || !(is_regular || heads(line)));
  return lines.map((line) => (options.includes(line) ? asTitle(line, 'plain') : line));
}
