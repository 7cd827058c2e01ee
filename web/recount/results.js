// The results that a replayed log gives, in the layout of the server's results route.

import { attendanceIn } from './people.js';
import { attendanceOf } from './attendance.js';
import { HEAD_TO_HEAD_OPTIONS_MAX } from '../shared/chart_layout.js';
import { officialRound } from './commands.js';
import { decisionOf } from './decision.js';
import { groupFigures, sheetOf } from './figures.js';
import { shownGroups } from './groups.js';
import { peopleOfGroups } from './list_groups.js';
import { decides } from '../shared/question_types.js';
import { withholdNumbers } from './histogram.js';
import { noticesOf } from './notices.js';
import { applyCategories, mergedIn } from './responses.js';
import { ballotsOf, channelsOf, countRound, shiftOf } from './round.js';
import { isHidden, isUnread } from './sealed.js';
import { topicsIn } from './topics.js';

/** @typedef {import('./methods/count.js').Result} Result */
/** @typedef {import('./replay.js').Item} Item */
/** @typedef {import('./replay.js').Recount} Recount */
/** @typedef {import('./replay.js').Round} Round */

/** @param {Result} result */
function removeHeadToHead(result) {
  for (const name of ['pairwise', 'paths', 'locked']) delete result[name];
}

/** The agreement between two groups is shown only if both are named. @param {Result} result @param {string[]} named */
function keepNamedPairs({ measures }, named) {
  if (typeof measures?.kendall_tau_b !== 'object' || !('kendall_w' in measures)) return;
  measures.kendall_tau_b = Object.fromEntries(
    Object.entries(measures.kendall_tau_b).filter(([pair]) => pair.split('|').every((id) => named.includes(id))),
  );
}

/** @param {Item} item @param {Round} round @param {import('./groups.js').ShownGroup} group @param {Map<string, number>} present @param {number} limit */
function describeGroup(item, round, { id, groups, ballots }, present, limit) {
  const result = countRound(item, round, groups);
  withholdNumbers(item, result, { limit, is_group: true });
  removeHeadToHead(result);
  keepNamedPairs(result, []);
  applyCategories(round, result);
  delete result.approvals;
  return {
    id,
    merged: id === 'others' ? groups : undefined,
    ballots,
    voters: peopleOfGroups(round, present, groups),
    result,
    figures: groupFigures(item, result),
  };
}

/** @param {Recount} book @param {Item} item @param {Round} round @param {Map<string, number>} present by group */
function describeResult({ context }, item, round, present) {
  const groups = shownGroups(context, item, round),
    result = countRound(item, round),
    merged = mergedIn(round, result),
    shift = shiftOf(item, round);
  withholdNumbers(item, result, { limit: context.limit, is_closed: round.status === 'closed', round });
  result.decision = decisionOf(item, round, result);
  if (shift) result.shift = shift;
  if (merged.length > 0) result.merged = merged;
  if (item.options.length > HEAD_TO_HEAD_OPTIONS_MAX) removeHeadToHead(result);
  keepNamedPairs(
    result,
    groups.map(({ id }) => id),
  );
  applyCategories(round, result);
  if (round.is_sorted) result.topics = topicsIn(item, round, result);
  const ranked = merged.length > 0 && !decides(item) ? countRound(item, round, undefined, { merged }) : result;
  return {
    result,
    sheet: {
      ...sheetOf(item, ranked, result.decision, round.status === 'closed'),
      figures: groups.length > 0 ? groupFigures(item, result) : undefined,
    },
    groups: groups.map((group) => describeGroup(item, round, group, present, context.limit)),
  };
}

/**
 * A sealed or secret round has no result until it is closed and all its ballots are decrypted.
 * @param {Recount} book @param {Item} item @param {Round} round
 */
export function describeRound(book, item, round) {
  const present = attendanceOf(book.context, item, round);
  return {
    round: round.round,
    status: round.status,
    check: round.check,
    void: round.void,
    void_options: Object.fromEntries(round.void_options),
    ballots: ballotsOf(round),
    channels: channelsOf(round),
    excluded: round.excluded.size,
    refused: round.refused,
    voters: present.all,
    attendance: attendanceIn(book, item, round),
    notices: noticesOf(book, item, round),
    ...(isHidden(item, round) || isUnread(round) ? {} : describeResult(book, item, round, present.groups)),
  };
}

/** @param {Recount} book */
export const votesOf = (book) => [...book.items.values()].filter(({ kind }) => kind === 'vote');

/** Every round of every vote. @param {Recount} book */
export const describeVotes = (book) =>
  votesOf(book).map((item) => ({
    id: item.id,
    stands: officialRound(item)?.round,
    rounds: item.rounds.map((round) => describeRound(book, item, round)),
  }));
