// Who is present at a vote, and how many of them it still waits for. Pure.

import { electorateOf } from '../../shared/electorate.js';

/**
 * @typedef {object} Counts
 * @property {number} voted
 * @property {number} devices those who have voted or are connected
 * @property {number} [head_count] the only number that leaves out those who have left, but it misses later arrivals
 * @property {number} [members]
 * @property {{in_use: number, listed: number, proxies: number}} [cards] see `listTotals`
 */
/** @typedef {{count: number, by: 'head_count' | 'list' | 'cards' | 'devices' | 'ballots'}} Figure */
/**
 * @typedef {object} Attendance
 * @property {Figure} present the best estimate of who can vote now
 * @property {Figure} counted what the server would take as "those present" at the close
 * @property {Figure} [disputed] the list's number, if it contradicts `counted`
 * @property {number} awaited those present who have not voted
 * @property {number} proxies further ballots that may come from proxies who have not checked in
 * @property {number} uncounted connected voters beyond the head count, who may have arrived or left since
 */

/** @param {Counts} counts @returns {Attendance} */
export function attendanceOf({ voted, devices, head_count = 0, members = Infinity, cards }) {
  /** @type {(count: number, by: Figure['by']) => Figure} */
  const figure = (count, by) =>
    Math.min(count, members) < voted ? { count: voted, by: 'ballots' } : { count: Math.min(count, members), by };
  const recorded = cards ? figure(cards.in_use, 'cards') : figure(devices, 'devices'),
    has_ticks = cards !== undefined && cards.listed > cards.in_use,
    listed = cards && figure(Math.max(cards.listed, cards.in_use), 'list'),
    counted = head_count ? figure(head_count, 'head_count') : recorded,
    // More ballots than heads prove that the head count is out of date.
    has_head_count = counted.by === 'head_count',
    present = has_head_count ? counted : (listed ?? recorded),
    beyondPresent = (/** @type {number} */ count) => Math.max(0, Math.min(count, members) - present.count);
  // A list that nobody ticks does not contradict a higher head count.
  const is_disputed = listed && (listed.count > counted.count || (listed.count < counted.count && has_ticks));
  return {
    present,
    counted,
    disputed: is_disputed ? listed : undefined,
    awaited: present.count - voted,
    proxies: cards && !has_head_count ? beyondPresent(cards.listed + cards.proxies) : 0,
    uncounted: has_head_count ? beyondPresent(devices) : 0,
  };
}

/** The list may be a few seconds older than the room's totals. @param {State} state @returns {Counts['cards']} */
export function cardCounts({ room, workshop }) {
  if (!room.cards || workshop?.admission !== 'cards') return undefined;
  const used = room.cards.present ?? room.cards.claimed ?? 0;
  const { listed = Math.max(0, used - (room.cards.revoked ?? 0)), proxies = 0, lapsed = 0 } = room.checked_in ?? {};
  const in_use = Math.max(room.voters, used - lapsed);
  return { in_use: Math.min(in_use, room.people ?? room.voters), listed, proxies };
}

/** @param {State} state @param {Item} item @param {Partial<Counts> & {voted: number}} known replaces the state's numbers */
export function attendanceAt(state, item, known) {
  const { room, workshop } = state;
  return attendanceOf({
    devices: room.item === item.id ? (room.here ?? room.connected) : room.connected,
    head_count: workshop?.head_count,
    members: electorateOf(state, item) ?? undefined,
    cards: cardCounts(state),
    ...known,
  });
}

/** A number, and where it comes from. @param {Pick<I18n, 't'>} i18n @param {Figure} figure */
export const figureWords = ({ t }, { count, by }) => t(`present_by_${by}`, { count });
