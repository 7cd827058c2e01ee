// What the comparison takes from the recount about a workshop as a whole. Pure.

import { officialRound } from '../../recount/commands.js';
import { attendanceIn, peopleNow } from '../../recount/people.js';
import { votesOf } from '../../recount/results.js';
import { decides } from '../../shared/question_types.js';

/** @typedef {import('../../recount/replay.js').Recount} Recount */
/** @typedef {import('../../recount/replay.js').Item} Item */
/**
 * @typedef {object} Overview
 * @property {number} participants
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

/** The most people at any closed round that was not annulled; before the first, those who are there now. @param {Recount} book */
function participantsOf(book) {
  const counts = votesOf(book)
    .filter(({ method }) => method !== 'sheets')
    .flatMap((item) =>
      item.rounds
        .filter((round) => round.status === 'closed' && round.void === undefined)
        .map((round) => Math.max(round.people?.of ?? 0, attendanceIn(book, item, round).voted)),
    );
  return counts.length > 0 ? Math.max(...counts) : (peopleNow(book.items.values(), book.context).of ?? 0);
}

/** @param {Recount} book @returns {Overview} */
export const overviewOf = (book) => ({
  participants: participantsOf(book),
  priorities: prioritiesVote(book)?.id ?? '',
  carried: votesOf(book).flatMap((item) =>
    linkedOptions(item).flatMap(({ id, from }) => (from?.length ? `${item.id}/${id}` : [])),
  ),
});
