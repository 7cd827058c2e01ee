// When the room sees a vote's results. The rules are those of server/disclosure. Pure.

import { waitsForClose } from '../../shared/result_status.js';

/** @typedef {import('../../shared/wire.js').Group} Group */
/** @typedef {{groups?: Group[], self_paced?: boolean} | null} Workshop */
/** @typedef {'hidden' | 'at_close' | 'live'} Display */

/** Whether the facilitator can choose between live and hidden results. @param {Definition} vote @param {Workshop} workshop */
export const canBeLive = (vote, workshop) => vote.kind === 'vote' && vote.secrecy !== 'secret' && !workshop?.self_paced;

/** What the room sees while the vote is open. @param {Definition} vote @param {Workshop} workshop @returns {Display} */
export function displayOf(vote, workshop) {
  if (vote.results !== 'live' || !canBeLive(vote, workshop)) return 'hidden';
  return waitsForClose(vote, workshop) ? 'at_close' : 'live';
}

/** Whether the total could reveal a ballot through its weight. @param {Definition} vote @param {Workshop} workshop */
export const hasWeightRisk = (vote, workshop) =>
  vote.kind === 'vote' && vote.method !== 'number' && waitsForClose(vote, workshop);

/**
 * For a vote that is new or has just become weighted: the facilitator decides whether the room sees its totals.
 * @template {Definition} Vote @param {Vote} vote @param {Workshop} workshop @returns {Vote} the same object if nothing changes
 */
export const withWeightProtection = (vote, workshop) =>
  vote.results === 'live' && hasWeightRisk(vote, workshop) ? { ...vote, results: 'hidden' } : vote;
