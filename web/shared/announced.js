// Separate from current_round.js, so that the participant's page loads it only with the results. Pure.

import { currentRound, describeRound } from './current_round.js';

/** Whether the room has been given the round's final result. @param {import('./wire.js').Item} item */
export function isAnnounced(item, number = currentRound(item)) {
  const { is_final, is_public } = describeRound(item, number);
  return is_final && is_public;
}
