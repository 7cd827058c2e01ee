// What Present says about people: one line, a hint, and the quorum. Pure.

import { describeRound } from '../../shared/current_round.js';
import { joinFacts } from '../components/format.js';
import { progressOf } from '../projects/model.js';
import { attendanceHints, attendanceOf, roomWords, turnoutWords } from '../state/turnout.js';
import { turnoutRound } from '../state/ui.js';

/**
 * @typedef {object} People
 * @property {string} line
 * @property {string} hint
 * @property {{text: string, is_short: boolean}} [quorum]
 * @property {number} [round] absent until a vote has begun
 * @property {import('../../shared/wire.js').Attendance} [attendance] of that round
 * @property {boolean} is_final
 */

/** @param {I18n} i18n @param {import('../../shared/wire.js').Attendance} attendance @param {string | false} verdict @param {boolean} is_short */
const quorumOf = ({ t }, { quorum, members = 0 }, verdict, is_short) =>
  quorum ? { text: joinFacts(t('quorum_line', { needed: quorum, of: members }), verdict), is_short } : undefined;

/** @param {Pick<Desk, 'i18n' | 'state' | 'ui'>} desk @param {Item | null} vote @returns {People} */
export function describePeople({ i18n, state, ui }, vote) {
  const { t } = i18n,
    { arrived, of: in_room } = state.room.attendance ?? {},
    room = { line: roomWords(i18n, state), hint: arrived ? t('people_arrived', { count: arrived }) : '' };
  if (!vote) return { ...room, is_final: false };
  const round = turnoutRound(vote, ui),
    attendance = attendanceOf(state, vote, round),
    { status } = describeRound(vote, round),
    { quorum = 0, quorum_met, needed, exceeded } = attendance;
  if (status === 'waiting') {
    const is_short = in_room !== undefined && in_room < quorum;
    return {
      ...room,
      quorum: quorumOf(i18n, attendance, is_short && t('quorum_needs_more'), is_short),
      is_final: false,
    };
  }
  const line = joinFacts(turnoutWords(i18n, vote, attendance), needed && t('votes_needed', { count: needed }));
  if (status === 'closed') {
    const hint = exceeded === undefined ? '' : t('people_exceeded', { count: exceeded });
    return { line, hint, round, attendance, is_final: true };
  }
  const { incomplete } = progressOf(state, vote, round);
  return {
    ...{ line, round, attendance, is_final: false },
    hint: joinFacts(...attendanceHints(i18n, state, vote), incomplete && t('projects_incomplete', { n: incomplete })),
    quorum: quorumOf(i18n, attendance, t(quorum_met ? 'quorum_is_met' : 'quorum_is_missed'), !quorum_met),
  };
}
