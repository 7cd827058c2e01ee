// Arranges a list's lines as points with their sub-points and descriptions, and leaves out what stands around them. Pure.

import { endsSentence, endsWithColon, isQuestion, isTitle, most } from './line.js';
import { isBullet } from './marks.js';
import { hasTitleMark } from './titles.js';
import { isCourtesy, isNote, mentionsList, wordCount } from './vocabulary.js';

/** @typedef {import('./line.js').Line} Line */
/** @typedef {{line: Line, children: Point[]}} Point a child without a mark is a description */
/** @typedef {{points: Point[], skipped: Line[]}} Outline */

/** Right-aligned numbers and stray spaces shift a line by this much. */
const INDENT_TOLERANCE = 1;

/** @param {Point} point @returns {Line[]} all lines below it */
export const linesBelow = ({ children }) => children.flatMap((child) => [child.line, ...linesBelow(child)]);

/** @param {Point} point */
export const subPointsOf = ({ children }) => children.filter(({ line }) => line.mark);

/** @param {Line[]} open the latest line of each level @param {Line} line which has a mark @returns {number} its level */
function levelOf(open, { mark, indent, emphasis }) {
  /** @param {(other: Line) => unknown} test */
  const deepest = (test) => open.map((other) => other.mark?.style === mark?.style && !!test(other)).lastIndexOf(true);
  const isAligned = (/** @type {Line} */ other) => indent <= other.indent + INDENT_TOLERANCE,
    isAlike = (/** @type {Line} */ other) => other.mark?.shape === mark?.shape && other.emphasis === emphasis,
    precedes = (/** @type {Line} */ other) => mark?.value !== undefined && other.mark?.value === mark.value - 1;
  const level = [
    deepest((other) => precedes(other) && isAlike(other) && Math.abs(indent - other.indent) <= INDENT_TOLERANCE),
    deepest(precedes),
    deepest(
      (other) => isAligned(other) && other.indent <= indent + INDENT_TOLERANCE && (isAlike(other) || mark?.value !== 1),
    ),
    open.findIndex((other) => other.indent > indent + INDENT_TOLERANCE && other.mark?.style === mark?.style),
    // A Markdown heading closes everything but the headings above it.
    emphasis?.startsWith('#')
      ? open.findIndex((other) => !(other.emphasis?.startsWith('#') && other.emphasis < emphasis))
      : -1,
  ].find((found) => found >= 0);
  return level ?? open.length;
}

/** @param {Line | undefined} before @param {Line | undefined} next */
const lacksNumberBetween = (before, next) =>
  before?.mark?.style === next?.mark?.style && next?.mark?.value === (before?.mark?.value ?? NaN) + 2;

/** What a line without a mark is, between two marked ones. @param {Line} line @param {Line} before @param {Line} next */
const roleBetween = (line, before, next) =>
  line.is_apart || lacksNumberBetween(before, next) ? 'option' : 'description';

/** A bullet that stands in the place of a missing number is no sub-point. @param {Line[]} lines @returns {Line[]} */
const withStrayBulletsUnmarked = (lines) =>
  lines.map((line, at) =>
    isBullet(line.mark) && lacksNumberBetween(lines[at - 1], lines[at + 1]) && line.indent <= lines[at - 1].indent
      ? { ...line, mark: undefined }
      : line,
  );

/** What a line without a mark is, after the last marked one. @param {Line} line @param {Point} last @param {number} expected how many descriptions */
function roleAfter({ text, indent, follows_blank, is_apart }, { line: last, children }, expected) {
  const is_expected =
    last.emphasis?.startsWith('#') || children.length < Math.max(expected, Number(endsWithColon(last.text)));
  if (!is_apart && (is_expected || indent > last.indent + INDENT_TOLERANCE)) return 'description';
  const is_sentence = endsSentence(text) || isQuestion(text) || endsWithColon(text);
  // Whoever numbers a list and then leaves a gap is signing off, in words that no vocabulary can list.
  if (follows_blank && !is_apart && last.mark?.value !== undefined && !last.follows_blank) return 'remark';
  return wordCount(text) >= (is_sentence ? 4 : follows_blank ? 7 : Infinity) ? 'remark' : 'option';
}

/** @param {Line[]} lines @returns {Outline} */
function nested(lines) {
  /** @type {Outline} */
  const { points, skipped } = { points: [], skipped: [] };
  /** The latest point of each level. @type {Point[]} */
  let open = [];
  const marked = lines.filter(({ mark }) => mark),
    described = lines.filter(({ mark }, at) => mark && lines[at + 1] && !lines[at + 1].mark),
    are_described = described.length * 2 > marked.length;
  let is_closed = false,
    marks_passed = 0;
  /** @param {Line} line @returns {'option' | 'description' | 'heading' | 'remark'} */
  function roleOf(line) {
    const [last] = open.slice(-1),
      next = marked[marks_passed];
    if (is_closed || isCourtesy(line.text) || isNote(line.text)) return 'remark';
    if (!last)
      return line.is_apart && isTitle(line.text) && !endsWithColon(line.text) && !mentionsList(line.text)
        ? 'option'
        : 'heading';
    if (next) return roleBetween(line, last.line, next);
    const role = roleAfter(line, last, are_described ? points[points.length - 2]?.children.length || 1 : 0);
    is_closed = role === 'remark' && !line.is_apart;
    return role;
  }
  for (const line of lines) {
    /** @type {Point} */
    const point = { line, children: [] };
    if (line.mark) {
      open = open.slice(
        0,
        levelOf(
          open.map((one) => one.line),
          line,
        ),
      );
      (open[open.length - 1]?.children ?? points).push(point);
      open.push(point);
      marks_passed += 1;
      continue;
    }
    const role = roleOf(line);
    if (role === 'description') open[open.length - 1].children.push(point);
    else if (role === 'option') points.push(point);
    else skipped.push({ ...line, left: role });
  }
  return { points, skipped };
}

/** Whether the top level only groups the options, as the chapters of a plan do. @param {Point[]} points */
function areSections(points) {
  const parents = points.filter((point) => subPointsOf(point).length > 0),
    inner = parents.flatMap(subPointsOf),
    marked = points.filter(({ line }) => line.mark);
  if (inner.length < 2) return false;
  if (marked.length === 1) return true;
  const are_named = most(parents, ({ line }) => mentionsList(line.text) && wordCount(line.text) <= 4);
  if (!marked.every(({ line }) => hasTitleMark(line))) return are_named && parents.length === 1;
  const counts_through = parents.length > 1 && inner.every(({ line }, at) => line.mark?.value === at + 1);
  return are_named || counts_through;
}

/** A selection often misses the indentation of its first line, and typists mix their bullets. @param {Line[]} lines @returns {Line[]} */
function evened(lines) {
  const [first, ...others] = lines.filter(({ mark }) => mark),
    alike = others.filter(({ mark }) => mark?.style === first.mark?.style);
  if (alike.length > 0) {
    const indent = Math.min(...alike.map((line) => line.indent));
    return lines.map((line) => (line === first ? { ...line, indent } : line));
  }
  const are_mixed = first && [first, ...others].every(({ mark, indent }) => isBullet(mark) && indent === first.indent);
  return are_mixed ? lines.map((line) => (line.mark ? { ...line, mark: first.mark } : line)) : lines;
}

/**
 * Replaces each point that has sub-points by them. The point itself becomes a heading.
 * @param {Outline} outline @returns {Outline}
 */
export function withSubPointsRaised({ points, skipped }) {
  const parents = points.filter((point) => subPointsOf(point).length > 0),
    is_group = points.length > 1;
  const headings = parents.flatMap(({ line, children }) => [
    line,
    ...children.flatMap((child) => (child.line.mark ? [] : child.line)),
  ]);
  return {
    points: points.flatMap((point) => (subPointsOf(point).length > 0 ? subPointsOf(point) : point)),
    skipped: [...skipped, ...headings.map((line) => /** @type {Line} */ ({ ...line, left: 'heading', is_group }))],
  };
}

/** @param {Line[]} lines of which the options have marks @returns {Outline} */
export function outlineOf(lines) {
  let outline = nested(evened(withStrayBulletsUnmarked(lines)));
  while (areSections(outline.points)) {
    // A section with only a paragraph, such as "Vision", holds no options.
    const isProse = (/** @type {Point} */ point) => point.children.length > 0 && subPointsOf(point).length === 0,
      remarks = outline.points.filter(isProse).flatMap((point) => [point.line, ...linesBelow(point)]);
    outline = withSubPointsRaised({
      points: outline.points.filter((point) => !isProse(point)),
      skipped: [...outline.skipped, ...remarks.map((line) => /** @type {Line} */ ({ ...line, left: 'remark' }))],
    });
  }
  return outline;
}
