// The structure of a list without marks. Each line is an option, unless it clearly introduces, closes or describes others. Pure.

import { endsSentence, endsWithColon, introduces, isQuestion, isTitle, most } from './line.js';
import { isCourtesy, isListName, mentionsList, wordCount } from './vocabulary.js';

/** @typedef {import('./line.js').Line} Line */

/** How many lines a title and an introduction take at most. */
const INTRODUCTION_LINES_MAX = 3;

/** Whether an empty line separates this line from options that have none between them. @param {Line} neighbour @param {Line[]} others */
const isSetOff = (neighbour, others) => neighbour.follows_blank && !others.slice(1).some((line) => line.follows_blank);

/** A sentence about the list. @param {Line} line @param {Line[]} others @param {boolean} is_set_off */
function isComment({ text }, others, is_set_off) {
  if (wordCount(text) < 6 || !endsSentence(text)) return false;
  // The last option may end the sentence that the list is part of.
  const stands_out = !others.slice(0, -1).some((other) => endsSentence(other.text));
  return (
    [stands_out, is_set_off, mentionsList(text) && !others.some((other) => mentionsList(other.text))].filter(Boolean)
      .length > 1
  );
}

/** @param {Line[]} lines @param {boolean} titled @returns {boolean} whether the first line is a heading or an introduction */
function startsWithHeading([first, ...others], titled) {
  if (others.length < 2) return false;
  const { text, emphasis } = first,
    is_set_off = isSetOff(others[0], others);
  if (isQuestion(text)) return (!titled || is_set_off) && !others.some((other) => isQuestion(other.text));
  if (endsWithColon(text) || isCourtesy(text) || isListName(text)) return true;
  if (emphasis && !others.some((other) => other.emphasis === emphasis))
    return emphasis !== 'bold' || is_set_off || mentionsList(text);
  // A title may stand above the sentence that introduces the list.
  const introduction = others
    .slice(0, Math.min(INTRODUCTION_LINES_MAX - 1, others.length - 2))
    .find((line) => endsWithColon(line.text));
  if (introduction && (wordCount(introduction.text) > 4 || mentionsList(introduction.text))) return true;
  if (isTitle(text) && mentionsList(text) && !others.some((other) => isTitle(other.text) && mentionsList(other.text)))
    return is_set_off || most(others, (other) => other.text.length > text.length * 2);
  return isComment(first, others, is_set_off);
}

/** @param {Line[]} lines @returns {boolean} whether the last line is thanks or a closing sentence */
function endsWithRemark(lines) {
  const others = lines.slice(0, -1),
    [last] = lines.slice(-1);
  return others.length > 1 && (isCourtesy(last.text) || isComment(last, others, isSetOff(last, others)));
}

/** @param {Line[]} lines @returns {Line[] | undefined} the titles, if a description follows each one */
function titlesOfPairs(lines) {
  const titles = lines.filter((_, at) => at % 2 === 0 && lines[at + 1]),
    descriptions = lines.filter((_, at) => at % 2 === 1);
  const are_signalled =
    titles.every(({ text }) => endsWithColon(text)) ||
    (titles.slice(1).every((line) => line.follows_blank) && !descriptions.some((line) => line.follows_blank));
  /** @param {Line} line @param {number} at */
  function describes({ text, is_apart }, at) {
    const ratio = text.length / titles[at].text.length;
    if (is_apart) return false;
    if (endsSentence(text)) return ratio > 1 && wordCount(text) > 3;
    if (are_signalled) return wordCount(text) >= 5 && ratio >= 1.5;
    // Short and long options may alternate by chance, but hardly four times.
    return ratio >= 2.5 && wordCount(text) >= (titles.length > 3 ? 5 : 12);
  }
  const is_complete = lines.length % 2 === 0 || endsSentence(lines[lines.length - 1].text);
  const are_pairs = is_complete && titles.every(({ text }) => isTitle(text)) && descriptions.every(describes);
  return are_pairs && titles.length >= (are_signalled ? 2 : 3) ? titles : undefined;
}

/** @param {Line[]} lines @returns {Line[] | undefined} the titles, if one or more paragraphs follow each */
function titlesOfParagraphs(lines) {
  /** @param {Line} line */
  const isParagraph = ({ text, is_apart }) => !is_apart && wordCount(text) >= (endsSentence(text) ? 10 : 20);
  const titles = lines.filter(
      (line, at) =>
        !isParagraph(line) &&
        lines[at + 1] &&
        isParagraph(lines[at + 1]) &&
        lines[at + 1].text.length > line.text.length * 1.5,
    ),
    others = lines.filter((line) => !titles.includes(line));
  const are_paragraphs =
      titles[0] === lines[0] && others.every(isParagraph) && most(others, ({ text }) => endsSentence(text)),
    are_long = others.every(({ text }) => wordCount(text) >= 20);
  return are_paragraphs && titles.length >= (are_long ? 2 : 3) && !most(titles, ({ text }) => endsSentence(text))
    ? titles
    : undefined;
}

/** @param {Line[]} lines @param {number} from @param {Line[]} options @returns {Line[]} */
const withOptions = (lines, from, options) =>
  lines.map((line, at) => {
    if (at < from) return { ...line, left: isCourtesy(line.text) ? 'remark' : 'heading' };
    return options.includes(line) ? { ...line, mark: { style: 'line', length: 0 } } : line;
  });

/**
 * Gives each option a mark, and leaves out the headings and remarks. A line that gets neither describes the one before.
 * @param {Line[]} lines @param {boolean} titled the vote has a question already
 * @returns {Line[]}
 */
export function withImpliedMarks(lines, titled) {
  let from = 0;
  for (; ; from++) {
    const rest = lines.slice(from),
      titles = titlesOfPairs(rest) ?? titlesOfParagraphs(rest);
    if (
      titles &&
      !isListName(titles[0].text) &&
      (titles.every(({ text }) => endsWithColon(text)) || !introduces(titles[0].text))
    )
      return withOptions(lines, from, titles);
    const below = rest.slice(1),
      is_above_pairs =
        below.length > 0 &&
        (mentionsList(rest[0].text) || !isTitle(rest[0].text)) &&
        (titlesOfPairs(below) ?? titlesOfParagraphs(below));
    if (from === INTRODUCTION_LINES_MAX || !(is_above_pairs || startsWithHeading(rest, titled))) break;
  }
  let to = lines.length;
  while (to > lines.length - 2 && endsWithRemark(lines.slice(from, to))) to--;
  // A stray space before one line makes no sub-point.
  const body = lines.slice(from, to),
    is_nested = body.filter(({ indent }) => indent > body[0].indent + 1).length > 1;
  const has_sections = from > 0 && introduces(lines[from - 1].text);
  return withOptions(lines, from, body).map((line, at) => {
    if (at >= to) return { ...line, left: 'remark' };
    if (is_nested) return line;
    return has_sections && at < to - 1 && endsWithColon(line.text)
      ? { ...line, left: 'heading' }
      : { ...line, indent: 0 };
  });
}
