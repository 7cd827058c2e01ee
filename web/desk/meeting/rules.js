// The meeting's rules in the console. The server applies them; this previews them for drafts, and finds overrides. Pure.

import { compare } from '../../shared/numbers.js';
import { isWeighted } from '../../shared/result_status.js';
import { purposeIn } from '../editor/purpose.js';

/** @typedef {State['workshop']} Workshop */

/** @param {Definition} vote */
export const isDecision = (vote) =>
  vote.kind === 'vote' && vote.method !== 'sheets' && purposeIn(vote.method, vote) !== 'poll';

/** @param {Workshop} workshop */
export const hasRules = (workshop) =>
  ['members', 'quorum', 'secrecy'].some((name) => name in (workshop?.meeting ?? {}));

/** A definition as the server will report it. @template {Definition} Vote @param {Vote} vote @param {Workshop} workshop @returns {Vote} */
export function underMeeting(vote, workshop) {
  if (!workshop?.meeting || !isDecision(vote)) return vote;
  const { members, quorum, secrecy: usual } = workshop.meeting,
    own = vote.params ?? {},
    secrecy = vote.secrecy ?? (usual === 'secret' && isWeighted({ params: own }, []) ? undefined : usual),
    eligible = typeof own.eligible === 'number' ? own.eligible : (members ?? own.eligible);
  return {
    ...vote,
    secrecy,
    params: { ...own, eligible, quorum: own.quorum ?? quorum },
    ...(secrecy === 'secret' && { results: 'hidden', batch: undefined }),
  };
}

/** @param {Definition} vote with the rules in force @param {Workshop} workshop @returns {string[]} the message keys of those that differ */
export function overridesOf(vote, workshop) {
  if (!isDecision(vote)) return [];
  const { members, quorum, secrecy } = workshop?.meeting ?? {};
  return [
    members && vote.params?.eligible !== members && 'field_eligible',
    quorum && compare(vote.params?.quorum ?? 0, quorum) !== 0 && 'field_quorum',
    secrecy && (vote.secrecy ?? 'pseudonymous') !== secrecy && 'secrecy',
  ].flatMap((key) => key || []);
}
