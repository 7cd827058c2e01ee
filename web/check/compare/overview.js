// What the comparison takes from the recount about a workshop as a whole. Pure.

import { officialRound } from '../../recount/commands.js';
import { votesOf } from '../../recount/results.js';
import { decides } from '../../shared/question_types.js';

/** @typedef {import('../../recount/replay.js').Recount} Recount */
/** @typedef {import('../../recount/replay.js').Item} Item */
/**
 * @typedef {object} Overview
 * @property {string} priorities the id of the vote to compare first; '' if none stands out
 * @property {string[]} carried the options that came from an earlier vote, as ITEM/OPTION
 */

/** @param {Item} item @returns {{id: string, from?: {item: string}[]}[]} */
const linkedOptions = ({ links }) => links.options ?? [];

/** The first vote that was held for priorities, or else the first whose options the working groups took up. @param {Recount} book */
function prioritiesVote(book) {
  const votes = votesOf(book),
    held = votes.filter((item) => officialRound(item) && !item.runoff_of),
    sources = votes
      .filter(({ method }) => method === 'sheets')
      .flatMap(linkedOptions)
      .flatMap(({ from = [] }) => from.map(({ item }) => item));
  return (
    held.find((item) => decides(item) && (item.role === 'priorities' || item.agenda.priorities)) ??
    held.find(({ id }) => sources.includes(id)) ??
    held.find((item) => decides(item) && !item.role && item.params.seats > 1)
  );
}

/** @param {Recount} book @returns {Overview} */
export const overviewOf = (book) => ({
  priorities: prioritiesVote(book)?.id ?? '',
  carried: votesOf(book).flatMap((item) =>
    linkedOptions(item).flatMap(({ id, from }) => (from?.length ? `${item.id}/${id}` : [])),
  ),
});
