// In an election, people choose as many candidates as there are seats, unless the organiser has set it otherwise. Pure.

import { rulesOf } from './item_draft.js';
import { withMethod } from './paste_options.js';

/** @typedef {import('./item_draft.js').Draft} Draft */

/**
 * A required majority exists only with a single choice, so such an election keeps its type.
 * @param {Draft} before @param {Draft} edited @returns {Draft}
 */
export function followSeats(before, edited) {
  const old = rulesOf(before),
    { seats, majority } = rulesOf(edited);
  if (edited.value.role !== 'election' || seats === old.seats || !(seats >= 1)) return edited;
  const gains_seats = edited.method === 'plurality' && !(old.seats > 1) && seats > 1 && !majority,
    followed_seats = edited.method === 'approval' && (old.max === old.seats || !(old.seats >= 1));
  if (!gains_seats && !followed_seats) return edited;
  const next = gains_seats ? withMethod(edited, 'approval') : edited;
  return { ...next, rules: { ...next.rules, approval: { ...rulesOf(next), seats, max: seats } } };
}
