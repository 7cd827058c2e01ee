// Which groups get a result of their own, and which are merged so that nobody can tell how a few people voted.

import { UNGROUPED_BALLOTS } from '../shared/group_ids.js';
import { addTo, ballotsByGroup, membersOf } from './attendance.js';
import { SEALED_ANONYMOUS_FORMAT } from './log_format.js';
import { exact, own } from './numbers.js';
import { handsOf, papersOf, total } from './round.js';
import { votersOf } from './sealed.js';

const MINUTE_MS = 60_000;

/** @typedef {import('./replay.js').Context} Context */
/** @typedef {import('./replay.js').Item} Item */
/** @typedef {import('./replay.js').Round} Round */
/** @typedef {{id: string, groups: string[], ballots: number}} ShownGroup `id` is a group's, `none` or `others` */

/** @param {Context} context @param {Item} item */
const hasGroupResults = ({ groups }, { secrecy, method }) =>
  groups.size > 0 && secrecy !== 'secret' && method !== 'sheets';

/** @param {Context} context */
const isUnsettled = ({ merge_order, limit }) => merge_order.every(({ size }) => size < limit);

/** Groups that were large enough keep their position and size. @param {Context} context @param {{group: string}[]} members @param {number} divisor */
function updateOrder(context, members, divisor) {
  /** @type {Map<string, number>} */
  const sizes = new Map();
  for (const { group } of members) addTo(sizes, group);
  const kept = context.merge_order.filter(({ size }) => size >= context.limit),
    others = [...context.groups.keys(), '']
      .filter((id) => !kept.some(({ group }) => group === id))
      .map((group) => ({ group, size: Math.floor((sizes.get(group) ?? 0) / divisor) }));
  context.merge_order = [...others.sort((a, b) => a.size - b.size), ...kept];
}

/** Newcomers do not count, unless the room is only just filling. @param {Context} context @param {string} at the entry's time */
export function orderWithoutNewcomers(context, at) {
  const members = membersOf(context),
    earlier = members.filter(({ chose }) => chose < Date.parse(at) - MINUTE_MS),
    is_filling = isUnsettled(context) && 4 * (members.length - earlier.length) > members.length;
  updateOrder(context, is_filling ? members : earlier, 1);
}

/** @param {Context} context @param {Item} item @param {string} at */
export function orderAtOpen(context, item, at) {
  if (isUnsettled(context) && hasGroupResults(context, item) && !context.is_survey) orderWithoutNewcomers(context, at);
}

/** @param {Context} context @param {Item} item */
export function orderAtClose(context, item) {
  if (!hasGroupResults(context, item)) return;
  const round = item.rounds[item.rounds.length - 1],
    is_older = context.version < SEALED_ANONYMOUS_FORMAT;
  if (!is_older || (isUnsettled(context) && papersOf(round) > 0))
    updateOrder(context, [...votersOf(round).values()], 1);
  if (is_older && isUnsettled(context)) updateOrder(context, membersOf(context), context.is_survey ? 1 : 2);
}

/**
 * Adds the smallest other group if the merged ones have some ballots, but too few.
 * @param {string[]} ids @param {string[]} small @param {(id: string) => number} ballotsOf
 * @param {{limit: number, preferred?: string[], concealed?: number}} rule `concealed` ballots are merged in any case
 * @returns {string[]} in the order of `ids`
 */
export function withNextSmallest(ids, small, ballotsOf, { limit, preferred = [], concealed = 0 }) {
  const ballots = concealed + total(small.map(ballotsOf)),
    others = ids.filter((id) => !small.includes(id)).sort((a, b) => ballotsOf(a) - ballotsOf(b)),
    next = ballots > 0 && ballots < limit ? (others.find((id) => preferred.includes(id)) ?? others[0]) : undefined;
  return ids.filter((id) => small.includes(id) || id === next);
}

/** Weights of 1 change nothing, and working groups have none. @param {Item} item */
export const isWeighted = ({ method, params }) =>
  method !== 'sheets' &&
  (params.group_mode === 'share' ||
    Object.values(params.group_weights ?? {}).some((weight) => String(exact(weight)) !== '1'));

/** Whether a ballot of one of these groups may count for more than one of another. @param {Item} item @param {string[]} ids */
export function weighDifferently({ params }, ids) {
  const weights = ids.map((id) => String(exact(own(params.group_weights, id) ?? 1)));
  return weights.length > 1 && (params.group_mode === 'share' || new Set(weights).size > 1);
}

/** @param {Context} context @param {Round} round a sealed one @param {string[]} ids @param {(id: string) => number} ballotsOf */
function sealedGroupsToMerge({ limit }, { merged_groups = [] }, ids, ballotsOf) {
  if (limit <= 1) return [];
  const small = ids.filter((id) => merged_groups.includes(id) || ballotsOf(id) < limit);
  return withNextSmallest(ids, small, ballotsOf, { limit });
}

/** @param {Context} context @param {string[]} ids @param {(id: string) => number} ballotsOf @param {number} hands */
function groupsToMerge({ merge_order, limit }, ids, ballotsOf, hands) {
  if (limit <= 1) return [];
  const position = (/** @type {string} */ id) => merge_order.findIndex(({ group }) => group === id),
    sizeOf = (/** @type {string} */ id) =>
      position(id) < 0 ? 0 : merge_order[position(id)].size + (id === '' ? hands : 0),
    isSmall = (/** @type {string} */ id) => sizeOf(id) < limit || (ballotsOf(id) > 0 && ballotsOf(id) < limit),
    order = [...ids].sort((a, b) => position(a) - position(b)),
    merged = order.splice(0, order.map(isSmall).lastIndexOf(true) + 1);
  for (const next of order) {
    const ballots = total(merged.map(ballotsOf));
    if (ballots === 0 || Math.min(ballots, total(merged.map(sizeOf))) >= limit) break;
    merged.push(next);
  }
  return ids.filter((id) => merged.includes(id));
}

/** @param {Context} context @param {Item} item @param {Round} round @returns {ShownGroup[]} */
export function shownGroups(context, item, round) {
  if (!hasGroupResults(context, item)) return [];
  const counts = ballotsByGroup(round),
    ballotsOf = (/** @type {string} */ id) => counts.get(id) ?? 0,
    ids = [...new Set([...context.groups.keys(), ...[...counts.keys()].sort()])],
    merged = round.sealed
      ? sealedGroupsToMerge(context, round, ids, ballotsOf)
      : groupsToMerge(context, ids, ballotsOf, handsOf(round));
  if (merged.length === ids.length) return [];
  // The weighted total and the unweighted merged result could be solved for each group.
  if (weighDifferently(item, merged.filter(ballotsOf))) return [];
  const lists = [...ids.filter((id) => !merged.includes(id)).map((id) => [id]), merged];
  return nameGroups(
    context,
    round,
    lists.filter((groups) => groups.length > 0),
  );
}

/** @param {Context} context @param {Round} round @param {string[][]} lists groups that are counted together @returns {ShownGroup[]} */
function nameGroups({ limit }, round, lists) {
  const counts = ballotsByGroup(round);
  return lists.map((groups) => {
    const ballots = total(groups.map((id) => counts.get(id) ?? 0)),
      is_anonymous = groups.length > 1 || groups[0] === UNGROUPED_BALLOTS || (ballots > 0 && ballots < limit);
    return { id: is_anonymous ? 'others' : groups[0] || 'none', groups, ballots };
  });
}
