// Who could vote in a round, in all and by group. The group of those who have none is ''.

import { ballotsOf, distinctBallots, eligibleOf, handsOf, rulesIn, total } from './round.js';
import { votersOf } from './sealed.js';

/** @typedef {import('./replay.js').Context} Context */
/** @typedef {import('./replay.js').Item} Item */
/** @typedef {import('./replay.js').Round} Round */
/** @typedef {{all: number, groups: Map<string, number>}} Attendance */

/** @param {Map<string, number>} counts @param {string} key @param {number} [n] */
export const addTo = (counts, key, n = 1) => counts.set(key, (counts.get(key) ?? 0) + n);

/** Those who joined, without those who lost their voting card. @param {Context} context */
export const membersOf = ({ participants, has_cards, cards }) =>
  [...participants].filter(([id]) => !has_cards || cards.held.has(id)).map(([, member]) => member);

/** Ballots by group, raised hands included. @param {Round} round */
export function ballotsByGroup(round) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const { group = '', n } of distinctBallots(round)) addTo(counts, group, n);
  return counts;
}

/** The voters who are not excluded, by their own groups, which a sealed round's list may merge. @param {Round} round */
export function votersByGroup(round) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const [voter, { group }] of votersOf(round)) if (!round.excluded.has(voter)) addTo(counts, group);
  return counts;
}

/** Those who joined, and unclaimed cards. A group with more ballots than people takes the missing ones from the others. @param {Context} context @param {Round} round @returns {Attendance} */
function joined(context, round) {
  const valid = context.cards.all.filter(({ revoked }) => !revoked),
    has_spares = valid.length > (context.meeting?.members ?? Infinity),
    unclaimed = valid.filter(({ holder, is_on_paper }) => holder === '' && (is_on_paper || !has_spares)),
    people = [...membersOf(context), ...unclaimed],
    voted = votersByGroup(round);
  /** @type {Map<string, number>} */
  const groups = new Map();
  for (const { group } of people) addTo(groups, group);
  const spare = (/** @type {string} */ group) => (groups.get(group) ?? 0) - (voted.get(group) ?? 0);
  for (const group of [...voted.keys()].sort())
    while (spare(group) < 0) {
      const [lender = group] = [...groups.keys()].sort().sort((a, b) => spare(b) - spare(a)),
        lent = Math.min(spare(lender), -spare(group));
      if (lent > 0) addTo(groups, lender, -lent);
      addTo(groups, group, lent > 0 ? lent : -spare(group));
    }
  return { all: Math.max(people.length, total(voted.values())), groups };
}

/**
 * @param {Context} context @param {Round} round
 * @param {{all: number, groups?: Record<string, number>}} [logged] in the entry that closes the round
 * @returns {Attendance}
 */
export function attendanceAtClose(context, round, logged) {
  const { all, groups } =
    logged && !context.has_cards && !context.is_survey
      ? {
          all: logged.all,
          groups: new Map(Object.entries(logged.groups ?? {}).map(([id, n]) => [id === 'none' ? '' : id, n])),
        }
      : joined(context, round);
  for (const [group, n] of votersByGroup(round)) groups.set(group, Math.max(groups.get(group) ?? 0, n));
  return { all: Math.max(all, total(groups.values())), groups };
}

/** Who is counted as able to vote. @param {Context} context @param {Item} item @param {Round} round */
export function turnoutBasis(context, item, round) {
  if (item.method === 'sheets') return 'working-groups';
  if (typeof rulesIn(item, round).eligible === 'number') return 'eligible';
  if (context.has_cards) return 'cards';
  return context.is_survey || rulesIn(item, round).eligible === 'cards' || !round.attendance ? 'joined' : 'present';
}

/** @param {Context} context @param {Item} item @param {Round} round @returns {Attendance} */
export function attendanceOf(context, item, round) {
  if (item.method === 'sheets') return { all: item.options.length, groups: new Map() };
  const present = round.attendance ?? joined(context, round),
    groups = new Map(present.groups),
    hands = handsOf(round),
    eligible = eligibleOf(item, round),
    // The late joiners of an encrypted round are excluded before it closes.
    late = round.sealed ? [] : [...round.excluded];
  for (const voter of late) addTo(groups, round.ballots.get(voter)?.group ?? '', -1);
  addTo(groups, '', hands);
  if (eligible === undefined) return { all: present.all - late.length + hands, groups };
  return {
    all: typeof rulesIn(item, round).eligible === 'number' ? eligible : Math.max(eligible, ballotsOf(round)),
    groups,
  };
}
