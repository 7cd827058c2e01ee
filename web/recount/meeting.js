// The members, quorum and secrecy that a vote takes from its meeting, and who is present for a majority.

import { decides } from '../shared/question_types.js';
import { exact } from './numbers.js';
import { ballotsOf, handsOf } from './round.js';

/** @typedef {import('./replay.js').Context} Context */
/** @typedef {import('./replay.js').Item} Item */

/**
 * Gives the meeting's rules to a vote whose current round has not opened.
 * @param {import('./replay.js').Recount} book @param {Context} context @param {Item} item @returns {Item} the same object
 */
export function followMeeting({ settled }, { meeting, has_cards }, item) {
  const round = item.rounds[item.rounds.length - 1];
  if (!meeting || item.kind !== 'vote' || round.status !== 'waiting') return item;
  const { eligible, quorum: own, group_weights = {}, group_mode } = item.params,
    follows = item.method !== 'sheets' && decides(item),
    takes_members =
      eligible === 'cards' || ((follows || (has_cards && item.method !== 'sheets')) && eligible === undefined),
    quorum = own ?? (follows && meeting.quorum !== undefined ? String(exact(meeting.quorum)) : 0);
  round.rules = {
    eligible: takes_members ? (meeting.members ?? eligible) : eligible,
    quorum: String(exact(quorum)) === '0' ? undefined : quorum,
  };
  if (item.agenda.secrecy !== undefined || item.method === 'sheets') return item;
  const wanted = settled.get(item.id) ?? (follows ? meeting.secrecy : undefined) ?? 'pseudonymous',
    is_weighted = group_mode === 'share' || Object.keys(group_weights).length > 0;
  item.secrecy = wanted === 'secret' && is_weighted ? 'pseudonymous' : wanted;
  if (item.secrecy === 'secret') item.is_live = false;
  return item;
}

/** Those who are present but have no ballot, as the round closes. @param {Context} context @param {import('./replay.js').Round} round */
export function nonVotersOf({ has_cards, cards, head_count }, round) {
  const present = has_cards
    ? cards.all.filter((card) => !card.revoked && (card.is_on_paper || card.holder !== '')).length
    : (round.attendance?.all ?? 0) + handsOf(round);
  return Math.max(0, (head_count || present) - ballotsOf(round));
}
