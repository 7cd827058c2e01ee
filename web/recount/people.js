// The attendance that screens and documents give for a round: how many voted, and out of how many. Pure.

import { addTo, attendanceOf, membersOf, votersByGroup } from './attendance.js';
import { ballotsOf, eligibleOf, handsOf, papersOf, quorumOf, rulesIn, towardsQuorum } from './round.js';
import { unfinishedPiles } from './piles.js';

/** @typedef {import('./replay.js').Recount} Recount */
/** @typedef {import('./replay.js').Item} Item */
/** @typedef {import('./replay.js').Round} Round */
/** @typedef {{source?: string, of?: number, groups?: Map<string, number>}} People */

/** @param {Round} round */
const hasVotersWithoutPhone = (round) =>
  round.paper === 'only' || papersOf(round) + unfinishedPiles(round).length + round.on_tablet.size + handsOf(round) > 0;

/** @param {string} source @param {{group: string}[]} people @returns {People} */
function counted(source, people) {
  /** @type {Map<string, number>} */
  const groups = new Map();
  for (const { group } of people) addTo(groups, group);
  return { source, of: people.length, groups };
}

/** @param {Iterable<Item>} items @param {import('./replay.js').Context} context @param {number} [confirmed] by the chair @returns {People} */
export function peopleNow(items, context, confirmed) {
  const head_count = confirmed ?? (context.is_survey ? 0 : context.head_count);
  if (head_count) return { source: 'head-count', of: head_count };
  if (context.is_survey) return counted('joined', membersOf(context));
  if (context.has_cards) {
    const present = context.cards.all.filter(
      (card) => !card.revoked && (card.was_claimed || card.is_on_paper || card.is_checked_in),
    );
    return counted(
      'checked-in',
      present.map((card) => context.participants.get(card.holder) ?? card),
    );
  }
  if ([...items].some((item) => item.method !== 'sheets' && item.rounds.some(hasVotersWithoutPhone))) return {};
  return counted(
    'joined',
    membersOf(context).filter(({ on_tablet }) => !on_tablet),
  );
}

/** @param {Recount} book @param {Item} item @param {Round} round @returns {People} */
function peopleIn({ context, items }, item, round) {
  if (item.method === 'sheets') return { source: 'working-groups', of: item.options.length };
  const is_stated = typeof rulesIn(item, round).eligible === 'number';
  if (context.is_survey && (is_stated || context.has_cards))
    return {
      ...{ source: 'eligible', of: eligibleOf(item, round) },
      groups: is_stated ? undefined : attendanceOf(context, item, round).groups,
    };
  const people = (round.status === 'closed' && round.people) || peopleNow(items.values(), context);
  if (round.excluded.size === 0) {
    const fits = [...votersByGroup(round)].every(([group, n]) => n <= (people.groups?.get(group) ?? 0));
    return fits && handsOf(round) === 0 ? people : { ...people, groups: undefined };
  }
  const in_time = [...context.participants.values()].filter(({ came }) => came < (round.excluded_since ?? 0)).length;
  return { source: people.source, of: people.source === 'joined' ? Math.min(people.of ?? 0, in_time) : people.of };
}

/** Whether a person gave the number. @param {People} [people] */
export const isPresent = (people) => ['head-count', 'checked-in'].includes(people?.source ?? '');

/** A working group has also responded if its projects were typed from paper. @param {Item} item @param {Round} round */
function responsesIn(item, round) {
  if (item.method !== 'sheets' || round.paper !== 'only') return ballotsOf(round);
  const typed = new Set([...round.corrected.keys()].map((project) => project.slice(0, -2)));
  return ballotsOf(round) + item.options.filter(({ id }) => typed.has(id) && !round.ballots.has(`table-${id}`)).length;
}

/**
 * @param {Recount} book @param {Item} item @param {Round} round
 * @returns {People & {voted: number, missing?: number, exceeded?: number, members?: number, quorum?: number, quorum_met?: boolean}}
 */
export function attendanceIn(book, item, round) {
  const voted = responsesIn(item, round),
    people = peopleIn(book, item, round),
    quorum = quorumOf(item, round),
    counts_room = round.status !== 'closed' && round.quorum_counts_present && isPresent(people),
    towards = towardsQuorum(
      item,
      counts_room ? { ...round, quorum_non_voters: (people.of ?? 0) - voted } : round,
      voted,
    ),
    rules = {
      members: eligibleOf(item, round),
      quorum,
      quorum_met: quorum === undefined ? undefined : towards >= quorum,
    };
  if (voted <= (people.of ?? 0)) return { voted, ...people, ...rules, missing: (people.of ?? 0) - voted };
  return {
    voted,
    ...rules,
    exceeded: isPresent(people) ? people.of : undefined,
  };
}
