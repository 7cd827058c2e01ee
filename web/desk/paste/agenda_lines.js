// Which lines of a pasted agenda are questions. Indentation, numbering and bullets decide if they differ between lines;
// otherwise empty lines and question marks do. Pure.

import { isQuestion, markOf } from './agenda_marks.js';
import { trimmed } from './cells.js';

/** @typedef {{text: string, rest: string, style: string, indent: number, gap: number}} Line `gap`: empty lines before it */
/** @typedef {(line: Line, at: number) => boolean} Test whether the line starts an item */

const RULE = /^([-–—_=*~.…·─━═ـ])(?:\s?\1){2,}$/u;

/** @param {string} text @returns {Line[]} */
function linesOf(text) {
  const all = text.split(/\r\n|[\n\v\f\r\u0085\u2028\u2029]/u),
    is_quoted = all.every((raw) => /^(?:".*")?$/u.test(trimmed(raw)));
  /** @type {Line[]} */
  const lines = [];
  let gap = 0;
  for (const raw of all) {
    const line = is_quoted ? trimmed(raw).slice(1, -1).replace(/""/gu, '"') : trimmed(raw),
      { style, rest } = markOf(line);
    // A stray space is no indentation.
    const indent = Math.floor(raw.replace(/[^ \t\u00a0][^]*/u, '').replace(/\t/gu, '    ').length / 2);
    if (line === '' || RULE.test(line)) gap += 1;
    else if (rest !== '' || /\p{L}|\p{N}/u.test(line)) {
      lines.push({ text: line, ...(rest === '' ? { style: '', rest: line } : { style, rest }), indent, gap });
      gap = 0;
    }
  }
  return lines;
}

/** @param {Line[]} lines @returns {Test | null} */
function byIndentation(lines) {
  const least = Math.min(...lines.map(({ indent }) => indent));
  if (!lines.some((line, at) => line.indent > least && lines[at + 1]?.indent === line.indent)) return null;
  return ({ indent }, at) => indent === least || lines[at + 1]?.indent > indent;
}

/** @param {Line[]} lines @returns {Test | null} */
function byMarks(lines) {
  /** @param {string} style */
  const inStyle = (style) => lines.filter((line) => line.style === style);
  /** @param {Line[]} some */
  const questions = (some) => some.filter(({ rest }) => isQuestion(rest)).length;
  // A mark that only one line has, after the first, is part of its text: "A. Nasser".
  const styles = [...new Set(lines.map(({ style }) => style))].filter(
    (style) =>
      style !== '' &&
      (inStyle(style).length > 1 || style === 'label' || questions(inStyle(style)) > 0 || style === lines[0].style),
  );
  if (styles.length === 0) return null;
  const plain = lines.filter(({ style }) => !styles.includes(style));
  /** Questions mostly end in a question mark, or stand alone between other lines. @param {Line[]} some */
  const areQuestions = (some) =>
    2 * questions(some) >= some.length ||
    2 * some.filter((line) => some.includes(lines[lines.indexOf(line) + 1])).length < some.length - 1 ||
    some.length === 1;
  const is_nested = lines.some(({ style }, at) => style === styles[0] && styles.indexOf(lines[at + 1]?.style) > 0);
  // Numbers of options begin again after each question.
  const counts_on = lines.some(
    ({ style, text }, at) =>
      style === 'number' && at > 0 && lines[at - 1].style !== style && !/^\(?0?[1١۱](?!\p{Nd})/u.test(text),
  );
  const outer = styles.filter(
    (style, at) =>
      style === 'label' || (at === 0 && is_nested) || (style === 'number' && counts_on) || areQuestions(inStyle(style)),
  );
  if (outer.length === 0 && plain.length === 0) return questions(lines) === 0 ? () => true : null;
  const inner = styles.filter((style) => !outer.includes(style));
  const first = lines.findIndex(({ style }) => outer.includes(style));
  return (line, at) => {
    if (outer.includes(line.style) || at < first) return true;
    // Questions and options may both be numbered.
    if (inner.includes(line.style)) return line.style === 'number' && isQuestion(line.rest);
    // Among unmarked options, a line is a heading only after an empty line and before a question.
    if (outer.length === 0 || inner.includes(lines[at + 1]?.style)) return outer.length === 0 || line.gap > 0;
    return line.gap > lines[at - 1].gap && !outer.includes(lines[at - 1].style);
  };
}

/** @param {Line[]} lines @returns {Test} */
function byGaps(lines) {
  // Word leaves an empty line after every paragraph in some documents.
  const usual = Math.min(...lines.slice(1).map(({ gap }) => gap));
  const startsBlock = (/** @type {number} */ at) => lines[at]?.gap > usual;
  const asks = (/** @type {number} */ at) =>
    at < lines.length && (isQuestion(lines[at].rest) || lines[at].rest.endsWith(':'));
  const has_blocks = lines.some((_, at) => at > 0 && startsBlock(at));
  const is_set_off = lines.every((_, at) => !asks(at) || at + 1 === lines.length || startsBlock(at + 1));
  /** "Other:" and "Not sure?" end a list of options. @param {number} at */
  const isLastOption = (at) =>
    at > 1 &&
    !asks(at - 1) &&
    (at + 1 === lines.length || (has_blocks ? startsBlock(at + 1) : asks(at + 1))) &&
    (has_blocks || !isQuestion(lines[at].rest));
  return (_, at) => (startsBlock(at) ? asks(at) || !(is_set_off && asks(at - 1)) : asks(at) && !isLastOption(at));
}

/** @param {string} text @returns {import('./agenda.js').Section[]} */
export function sectionsOfLines(text) {
  const lines = linesOf(text),
    startsItem = byIndentation(lines) ?? byMarks(lines) ?? byGaps(lines);
  /** @type {import('./agenda.js').Section[]} */
  const sections = [];
  for (const [at, line] of lines.entries()) {
    const title = (line.style === 'label' ? markOf(line.rest).rest || line.rest : line.rest).replace(
      /^\*\*(.+)\*\*$/u,
      '$1',
    );
    if (at === 0 || startsItem(line, at)) sections.push({ title, lines: [] });
    else sections[sections.length - 1].lines.push(/^(?:outline|\P{L})$/u.test(line.style) ? line.rest : line.text);
  }
  return sections;
}
