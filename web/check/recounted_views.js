// The recount's workshop and tallies in the form in which the server sends them, so that the results page's cards can show them. Pure.

import { peopleOfGroups } from '../recount/list_groups.js';
import { expectedVote } from '../recount/compare_displayed.js';
import { describeRound, votesOf } from '../recount/results.js';

/** @typedef {import('../recount/replay.js').Recount} Recount */
/** @typedef {import('../recount/replay.js').Item} Item */
/** @typedef {ReturnType<typeof describeRound>} Described */

/** @param {Item} item @param {Described} described */
function recordOf(item, { round, status, check, void: annulled, void_options, ballots, notices }) {
  const { topics, is_sorted, paper, corrected } = item.rounds[round - 1],
    stacks = is_sorted ? undefined : topics.map(({ terms }) => terms);
  return {
    round,
    status,
    check,
    void: annulled,
    void_options,
    ballots,
    notices,
    stacks,
    paper,
    has_edited_projects: corrected.size > 0,
  };
}

/**
 * The recount has each project as its working group sent it. If the facilitator has corrected, hidden or annulled it since, that text must not be shown.
 * @param {import('../recount/replay.js').Round} round @param {Record<string, unknown>} projects by id
 */
function unchangedProjects(round, projects) {
  const isAnnulled = (/** @type {string} */ id) => round.void !== undefined || round.void_options.has(id.slice(0, -2));
  return Object.fromEntries(Object.entries(projects).filter(([id]) => !isAnnulled(id) && !round.corrected.has(id)));
}

/** @param {Recount} book @param {Item} item @param {Described} described */
function tallyOf(book, item, described) {
  const { result, groups = [] } = /** @type {any} */ (described);
  // Pages expect these as numbers, and the recount has exact fractions as text.
  for (const { turnout } of result ? [result, ...groups.map((/** @type {any} */ group) => group.result)] : [])
    for (const name of ['ballots', 'empty', 'invalid', 'counted']) turnout[name] = Number(turnout[name]);
  if (result?.sheets) result.sheets = unchangedProjects(item.rounds[described.round - 1], result.sheets);
  const people = described.attendance.groups,
    round = item.rounds[described.round - 1];
  if (people && !round.ungrouped)
    for (const group of groups) {
      /** @type {string[]} */
      const ids = group.merged ?? [group.id === 'none' ? '' : group.id];
      group.of = peopleOfGroups(round, people, ids);
    }
  return { item: item.id, entry: book.entries, ...described };
}

/** @param {Recount} book @returns {{workshop: import('../shared/wire.js').Workshop, tallies: import('../shared/wire.js').Tally[]}} */
export function viewsOf(book) {
  const votes = votesOf(book).map((item) => ({
    item,
    rounds: item.rounds.map((round) => describeRound(book, item, round)),
  }));
  const items = votes.map(({ item, rounds }) => ({
    ...expectedVote(item),
    rounds: rounds.map((described) => recordOf(item, described)),
  }));
  const groups = [...book.context.groups].map(([id, name]) => ({ id, name })),
    { code, title, is_sample: sample } = book;
  return /** @type {any} */ ({
    workshop: { code, title, sample, groups, items },
    tallies: votes.flatMap(({ item, rounds }) => rounds.map((described) => tallyOf(book, item, described))),
  });
}
