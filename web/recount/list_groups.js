// Which group the list of an anonymous round gives each ballot. Pure.

import { UNGROUPED_BALLOTS } from '../shared/group_ids.js';
import { addTo } from './attendance.js';
import { isWeighted, weighDifferently, withNextSmallest } from './groups.js';
import { total } from './round.js';

/** @typedef {import('./replay.js').Context} Context */
/** @typedef {import('./replay.js').Item} Item */
/** @typedef {import('./replay.js').Round} Round */
/** @typedef {{group: string, was_listed?: boolean, is_concealed?: boolean}} SealedBallot */

const NEW_BALLOTS_MIN = 3;

/** @param {SealedBallot[]} ballots */
function countByGroup(ballots) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const { group } of ballots) addTo(counts, group);
  return counts;
}

/** @param {Context} context @param {SealedBallot[]} ballots @param {number} limit @param {string[]} [preferred] */
function groupsToMerge({ groups }, ballots, limit, preferred) {
  if (groups.size === 0) return [];
  const counts = countByGroup(ballots),
    concealed = ballots.filter(({ is_concealed }) => is_concealed).length,
    visible = countByGroup(ballots.filter(({ is_concealed }) => !is_concealed)),
    ballotsOf = (/** @type {string} */ id) => visible.get(id) ?? 0,
    unknown = [...counts.keys()].filter((id) => !groups.has(id)).sort(),
    ids = [...unknown, ...groups.keys()].filter((id) => counts.has(id)),
    small = ids.filter((id) => ballotsOf(id) < limit);
  return withNextSmallest(ids, small, ballotsOf, { limit, preferred, concealed });
}

/** Merges the groups of a round that has just closed. @param {Context} context @param {Item} item @param {Round} round @returns {Map<string, number>} the ballots to list, by their `group` */
export function decideGroups(context, item, round) {
  const ballots = [...(round.sealed?.values() ?? [])],
    added = isWeighted(item) ? [] : ballots.filter(({ was_listed }) => !was_listed),
    earlier = round.merged_groups ?? item.rounds[round.round - 2]?.merged_groups,
    preferred = groupsToMerge(context, ballots, context.limit, earlier),
    few = groupsToMerge(context, added, Math.min(context.limit, NEW_BALLOTS_MIN), preferred);
  for (const ballot of added) {
    ballot.was_listed = true;
    ballot.is_concealed = few.length > 1 && few.includes(ballot.group);
  }
  const merged = groupsToMerge(context, ballots, context.limit, earlier);
  round.ungrouped = ballots.filter(({ group, is_concealed }) => is_concealed && !merged.includes(group)).length;
  round.merged_groups = round.ungrouped > 0 ? [...merged, UNGROUPED_BALLOTS] : merged;
  const renamed = weighDifferently(item, merged) ? [] : merged;
  return countByGroup(
    ballots.map(({ group, is_concealed }) => ({ group: is_concealed || renamed.includes(group) ? 'others' : group })),
  );
}

/** The group for which the next listed ballot counts. @param {Round} round @param {string} label its `group` in the list */
export function countedGroup({ merged_groups = [], to_list, ungrouped = 0 }, label) {
  if (label !== 'others') return label;
  return (to_list?.get(label) ?? 0) > ungrouped ? merged_groups[0] : UNGROUPED_BALLOTS;
}

/** @param {Round} round @param {Map<string, number>} people by group @param {string[]} groups that have one result */
export const peopleOfGroups = ({ ungrouped = 0 }, people, groups) =>
  total(groups.map((group) => (group === UNGROUPED_BALLOTS ? ungrouped : (people.get(group) ?? 0))));
