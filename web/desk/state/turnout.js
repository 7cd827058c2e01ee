// How many have voted, of how many: while voting is open of those who are here, once it is closed of those who could vote then. Pure but
// for the words.

import { awaitedPapers, hasPaperBallot } from '../../shared/awaited_papers.js';
import { electorateOf } from '../../shared/electorate.js';
import { countsEveryone } from '../../shared/outage.js';
import { isPaperOnly } from '../../shared/paper.js';
import { isByTables } from '../../shared/projects.js';
import { tallyOf } from '../../shared/store.js';
import { progressOf, tablesOf } from '../projects/model.js';
import { attendanceAt } from './attendance.js';
import { verbOf } from './verbs.js';

/** @typedef {{voted: number, of: number, here: boolean, present?: number, incomplete?: number, cut_off?: number, tablet?: number, papers?: number, too_late?: number, proxies?: number, uncounted?: number, by_head_count?: boolean, channels?: import('../../shared/wire.js').Channels}} Turnout here: of those who are here now; present: how many those are, where `of` is a fixed electorate; incomplete: projects with gaps; cut_off: online participants who cannot vote; tablet: people who used the shared tablet before and have not in this round; papers: those of the missing who vote on paper; too_late: reissued cards that cannot vote in this round; proxies, uncounted: as in Attendance */

/** The shared tablet's users have no connection to count, so its busiest round says how many they are. @param {Item[]} items */
const tabletUsers = (items) =>
  items
    .flatMap((item) => (isByTables(item) ? [] : (item.rounds ?? [])))
    .filter((round) => round.status === 'closed' && round.void === undefined && round.paper !== 'only')
    .reduce((most, { channels }) => Math.max(most, channels?.tablet ?? 0), 0);

/** In a vote without a paper ballot, the holders of paper cards use the tablet too. @param {State} state @param {Item} item */
function awaitedOnTablet(state, item) {
  const items = Object.values(state.items),
    { on_paper = 0, present = 0 } = state.room.cards ?? {},
    tally = tallyOf(state, item.id, item.round),
    done = tally?.channels?.tablet ?? 0;
  if (on_paper === 0) return tabletUsers(items) - done;
  const expected = tabletUsers(items.filter(hasPaperBallot)) + (hasPaperBallot(item) ? 0 : on_paper);
  return Math.min(expected - done, present - (tally?.ballots ?? 0));
}

/** Projects that the facilitator types are not ballots. @param {State} state @param {Item} item @param {number} round */
const tablesWithProjects = (state, item, round) =>
  tablesOf(state, item, round).filter(({ projects }) =>
    projects.some(({ answers }) => answers.some(({ text }) => text)),
  ).length;

/** @param {State} state @param {Item} item @param {number} [round] the current one if absent @returns {Turnout} */
export function turnoutOf(state, item, round = item.round) {
  const { room } = state,
    tally = tallyOf(state, item.id, round),
    voted = isByTables(item) && isPaperOnly(item) ? tablesWithProjects(state, item, round) : (tally?.ballots ?? 0),
    people = room.people ?? room.voters;
  // A survey's respondents come and go, so it counts all who have joined.
  const here =
    !state.workshop?.self_paced &&
    item.status === 'open' &&
    round === item.round &&
    room.item === item.id &&
    room.here !== undefined;
  // The two numbers come in two messages, and whoever has voted counts as here.
  // A join sends no new tally, so an open question of a survey takes the room's number too.
  const is_growing = item.status === 'waiting' || (item.status === 'open' && state.workshop?.self_paced);
  const could = is_growing && round === item.round ? people : (tally?.voters ?? people);
  const papers = round === item.round ? awaitedPapers(state, item) : 0,
    expected = papers > 0 ? Math.max(voted, room.here ?? 0) + papers : room.here;
  const entitled = item.status !== 'closed' && round === item.round ? electorateOf(state, item) : null,
    is_formal = here && (entitled !== null || item.params?.majority_of === 'present'),
    // In a paper-only round, `room.here` is everyone who ever joined.
    attendance = is_formal ? attendanceAt(state, item, { voted, ...(isPaperOnly(item) && { devices: 0 }) }) : null,
    by_head_count = attendance?.present.by === 'head_count',
    seen = by_head_count ? 0 : countsEveryone(state, item) ? people : (expected ?? 0),
    present = Math.max(seen, attendance?.present.count ?? 0),
    of = entitled ?? (here ? Math.max(voted, present) : is_growing ? Math.max(voted, could) : could);
  const { incomplete } = progressOf(state, item, round),
    cut_off =
      here && !isPaperOnly(item) ? Object.values(room.cut_off ?? {}).reduce((sum, people) => sum + people, 0) : 0;
  const awaits_tablet =
      item.status === 'open' && round === item.round && !is_growing && !isByTables(item) && !isPaperOnly(item),
    tablet = awaits_tablet ? Math.min(awaitedOnTablet(state, item), by_head_count ? attendance.awaited : Infinity) : 0;
  const too_late = here && voted < present && room.checked_in?.too_late?.filter((id) => id === item.id).length;
  return {
    voted,
    of,
    here: here && entitled === null,
    ...(here && entitled !== null ? { present } : {}),
    ...(attendance && { proxies: attendance.proxies, uncounted: attendance.uncounted, by_head_count }),
    ...(incomplete > 0 ? { incomplete } : {}),
    ...(cut_off > 0 ? { cut_off } : {}),
    ...(tablet > 0 ? { tablet } : {}),
    ...(papers > 0 ? { papers } : {}),
    ...(too_late ? { too_late } : {}),
    ...(tally?.channels ? { channels: tally.channels } : {}),
  };
}

/** "12 of 14 here have voted". @param {I18n} i18n @param {Item} item @param {Turnout} turnout */
export const turnoutWords = (i18n, item, { voted, of, here }) =>
  i18n.t(verbOf(item, here ? 'voted_here' : 'voted_of'), { voted, voters: of });

/** Also true before the first ballot. @param {Turnout} turnout */
export const isAnyoneMissing = ({ voted, of, present = of, incomplete, cut_off, tablet, papers, proxies, uncounted }) =>
  voted === 0 || voted < present || Boolean(incomplete || cut_off || tablet || papers || proxies || uncounted);

/** How many are still missing, in words. @param {I18n} i18n @param {Item} item @param {Turnout} turnout */
export function missingWords(i18n, item, turnout) {
  const { voted, of: all, present, incomplete, cut_off, tablet, papers, proxies, uncounted, by_head_count } = turnout;
  const of = present ?? all; // nobody waits for those who stayed away
  const waiting = [
    turnout.too_late && i18n.t('cards_blocked', { count: turnout.too_late }),
    of > voted + (turnout.too_late ?? 0) && i18n.t(verbOf(item, 'not_yet'), { n: of - voted }),
    proxies && i18n.t('proxies_waiting', { count: proxies }),
    uncounted && i18n.t('beyond_head_count', { count: uncounted }),
    papers && i18n.t('paper_waiting', { count: papers }),
    tablet && i18n.t('tablet_waiting', { count: tablet }),
    cut_off && i18n.t('online_waiting', { count: cut_off }),
  ].filter(Boolean);
  if (waiting.length > 0) return waiting.join(' · ');
  if (incomplete) return i18n.t('projects_incomplete', { n: incomplete });
  if (by_head_count) return i18n.t('head_count_voted');
  if (of > 0 && voted < all && !isByTables(item)) return i18n.t('all_connected_voted');
  return of > 0 ? i18n.t(verbOf(item, 'all_voted')) : i18n.t('nobody_here');
}
