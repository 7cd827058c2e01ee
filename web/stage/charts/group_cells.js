// What each group says of each option. Pure.

import { percentOf } from '../../shared/chart_text.js';
import { compare, toNumber } from '../../shared/numbers.js';
import { cellText } from '../../shared/sheet.js';
import { stacksOf } from '../../shared/stacks.js';

/** @typedef {import('../../shared/wire.js').Result} Result */
/** @typedef {import('../../shared/wire.js').Item} Item */
/** @typedef {import('../../shared/wire.js').GroupFigure} GroupFigure */
/** @typedef {{id: string, ballots: number, of?: number, result: Result, figures: GroupFigure[], merged: string[]}} Column */
/** @typedef {{text: string, fill: number, top: boolean}} Cell `fill` between 0 and 1 */

export const EVERYONE = 'everyone'; // the column of the whole room
const WORDS = 12;

/** How strong a cell's colour is, before all cells are put on one scale. @param {Item} item @param {Column} column @param {number} index */
function fillOf(item, { result, figures }, index) {
  const id = item.options?.[index].id ?? '';
  if (item.form?.shares || item.form?.result === 'words')
    return toNumber(result.scores[id] ?? 0) / (toNumber(result.base.value) || 1);
  return (figures[index]?.[1] ?? 0) / 1000;
}

/** What a column says of an option; a dash for nothing. @param {import('../../shared/i18n.js').I18n} i18n @param {Item} item @param {Column} column @param {number} index @returns {Cell} */
export function cellOf(i18n, item, column, index) {
  const { result, figures } = column,
    id = item.options?.[index].id ?? '',
    score = result.scores[id] ?? 0;
  const fill = fillOf(item, column, index),
    top = column.id !== EVERYONE && result.turnout.counted > 0 && result.winners.includes(id);
  const nothing = { text: '–', fill: 0, top: false };
  if (item.form?.shares)
    return compare(score, 0) === 0 ? nothing : { text: percentOf(i18n, score, result.base.value), fill, top };
  if (item.form?.result === 'words') return compare(score, 0) === 0 ? nothing : { text: i18n.number(score), fill, top };
  const value = figures[index]?.[0] ?? null,
    is_none = value === null || (item.form?.result === 'budget' && value === 0);
  return is_none ? nothing : { text: cellText(i18n, item, value), fill, top };
}

/** Words have no ballot paper: the most frequent ones are the rows. @param {Item} item @param {Result} all @returns {Item} */
export function ratedBy(item, all) {
  if (item.form?.result !== 'words') return item;
  const options = stacksOf(all).slice(0, WORDS);
  return { ...item, options: options.map(({ term, text }) => ({ id: term, text })) };
}

/** @param {import('../../shared/wire.js').Tally} tally @param {Result} all @returns {Column[]} */
export function columnsOf({ ballots, attendance, groups, sheet }, all) {
  const stacks = all.topics ? stacksOf(all) : [];
  /** A row that names a topic counts all of its ideas. @param {Result} result @returns {Result} */
  function byTopic(result) {
    if (stacks.length === 0) return result;
    const own = new Map(Object.entries(result.scores)),
      sums = stacks.map(({ ideas, count }) =>
        result === all ? count : ideas.reduce((sum, { term }) => sum + toNumber(own.get(term) ?? 0), 0),
      ),
      most = Math.max(...sums);
    return {
      ...result,
      scores: Object.fromEntries(
        stacks.map(({ term }, at) => [
          term,
          Number.isInteger(sums[at]) ? sums[at] : `${Math.round(sums[at] * 100)}/100`,
        ]),
      ),
      winners: stacks.filter((_, at) => sums[at] === most).map(({ term }) => term),
    };
  }
  const everyone = {
    id: EVERYONE,
    ballots,
    of: attendance?.of,
    result: byTopic(all),
    figures: sheet?.figures ?? [],
    merged: [],
  };
  return [
    everyone,
    ...(groups ?? []).flatMap((group) =>
      group.result
        ? [{ ...group, result: byTopic(group.result), figures: group.figures ?? [], merged: group.merged ?? [] }]
        : [],
    ),
  ];
}
