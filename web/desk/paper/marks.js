// Reads what a teller types for one paper. It never trims or guesses: a paper that breaks a rule gives a fault. Pure.

import { wholeNumber } from '../components/format.js';

/** @typedef {{group: string, marks: string, spoiled?: boolean}} TypedPaper the numbers of its group and options, as typed */
/** @typedef {{kind: 'empty'|'unknown'|'over'|'under'|'cap'|'group'|'share', values?: Record<string, string | number>}} Fault */
/** @typedef {{id: string, name: T}[]} Groups */

const PAPERS_MAX = 200;
/** A pile travels in one message, which has at most 64 KiB. */
const PILE_BYTES_MAX = 60_000;

/** The most marks on a paper, the fewest unless it is blank, and the most for one option. @param {Item} item */
export function limitsOf({ form, params = {} }) {
  if (form?.ballot === 'choice') return { most: 1, least: 0, cap: 1 };
  if (form?.ballot !== 'dots') return { most: Number(params.max ?? Infinity), least: Number(params.min ?? 0), cap: 1 };
  const most = Number(params.dots);
  return { most, least: params.use_all ? most : 0, cap: Math.min(most, Number(params.cap ?? most)) };
}

/** The most papers in one pile. @param {Item} item @param {Groups} groups */
export function pileLimit(item, groups) {
  const { options = [] } = item,
    longest = (/** @type {{id: string}[]} */ list) => Math.max(0, ...list.map(({ id }) => id.length)),
    marks = Math.min(limitsOf(item).most, options.length) * (longest(options) + '"":999,'.length);
  return Math.min(
    PAPERS_MAX,
    Math.floor(PILE_BYTES_MAX / ('{"group":"","ballot":{"spoiled":true}},'.length + longest(groups) + marks)),
  );
}

/** A phone's number pad has no space, so punctuation separates too. @param {string} marks */
export const splitMarks = (marks) => marks.split(/[\s,.+\u060c\u066b]+/u).filter(Boolean);

/** @param {TypedPaper} paper @returns {'spoiled' | 'blank' | 'valid'} */
export const kindOf = ({ marks, spoiled }) => (spoiled ? 'spoiled' : wholeNumber(marks) === 0 ? 'blank' : 'valid');

/** The marks for each option, in the agenda's order. @param {Item} item @param {string} marks */
export function marksByOption({ options = [] }, marks) {
  const numbers = splitMarks(marks).map(wholeNumber);
  return options.map((_, at) => numbers.filter((number) => number === at + 1).length);
}

/** 0 stands for a paper without a group. @param {Groups} groups @param {string} typed @returns {Fault | null} */
export const groupFault = (groups, typed) =>
  groups.length === 0 || wholeNumber(typed) <= groups.length
    ? null
    : { kind: 'group', values: { limit: groups.length } };

/** @param {Item} item @param {string} marks @returns {Fault | null} */
function marksFault(item, marks) {
  const { most, least, cap } = limitsOf(item),
    all = splitMarks(marks),
    count = all.length,
    given = marksByOption(item, marks),
    typed = all.find((mark) => !(wholeNumber(mark) >= 1 && wholeNumber(mark) <= given.length)),
    over = given.findIndex((points) => points > cap);
  if (count === 0) return { kind: 'empty' };
  if (typed !== undefined) return { kind: 'unknown', values: { typed, limit: given.length } };
  if (count > most) return { kind: 'over', values: { count, limit: most } };
  if (over >= 0) return { kind: 'cap', values: { option: over + 1, count: given[over], limit: cap } };
  return count < least ? { kind: 'under', values: { count, limit: least } } : null;
}

/** @param {Item} item @param {Groups} groups @param {TypedPaper} paper @returns {Fault | null} */
export function faultOf(item, groups, paper) {
  const fault = groupFault(groups, paper.group),
    { group_mode, group_weights } = item.params ?? {};
  if (fault || paper.spoiled) return fault;
  const group = groups[wholeNumber(paper.group) - 1];
  if (group_mode === 'share' && (!group || (group_weights && !(group.id in group_weights)))) return { kind: 'share' };
  return kindOf(paper) === 'blank' ? null : marksFault(item, paper.marks);
}

/** @param {Item} item @param {TypedPaper} paper */
function ballotOf(item, paper) {
  if (kindOf(paper) !== 'valid') return paper.spoiled ? { spoiled: true } : {};
  const given = marksByOption(item, paper.marks),
    marked = (item.options ?? []).map(({ id }, at) => [id, given[at]]).filter(([, points]) => points);
  if (item.form?.ballot === 'dots') return { points: Object.fromEntries(marked) };
  return item.form?.ballot === 'choice' ? { choice: marked[0][0] } : { approve: marked.map(([id]) => id) };
}

/** As the command `pile` takes it. @param {Item} item @param {Groups} groups @param {TypedPaper} paper without a fault */
export const paperToSend = (item, groups, paper) => ({
  group: groups[wholeNumber(paper.group) - 1]?.id,
  ballot: ballotOf(item, paper),
});
