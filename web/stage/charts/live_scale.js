// The scale of an open vote's bars and columns. It leaves room, so that a ballot lengthens its own bars and leaves the others alone.
// It follows from the vote and its tally only, so every projector has the same one and it discloses nothing. Pure.

import { toNumber } from '../../shared/numbers.js';
import { majorityOf, valueOf } from './options.js';

/** @typedef {import('../pictures/told.js').Told} Told */

/** The units of values that add up, ballot by ballot. */
const SUMS = ['votes', 'last_votes', 'points', 'net_votes'];
/** So many ballots fit the first scale, whatever they say. */
const FIRST_BALLOTS = 5;
const FIRST_END_MIN = 10;
/** With this step, the longest bar keeps two thirds of the track. */
const GROWTH = 1.5;

/** The most that one ballot can give one option. @param {Told} told */
function mostOfBallot({ item, chart, options, params: { dots = 1, cap, total, credits, max } }) {
  switch (item.form?.ballot) {
    case 'dots':
      return Math.min(dots, cap ?? dots);
    case 'points':
      return credits ? Math.floor(Math.sqrt(credits)) : (total ?? 1);
    case 'scores':
      return max ?? 1;
    case 'ranking':
      return chart.unit === 'points' ? options.length : 1;
    default:
      return 1;
  }
}

/**
 * The value at the end of the track. It rises a step when the longest bar would pass it.
 * @param {Told} told
 * @returns {number | null} null for a final result, for values that do not add up, and beside the line of a required majority
 */
export function liveScaleEnd(told) {
  if (told.final || !SUMS.includes(told.chart.unit) || majorityOf(told) !== null) return null;
  const highest = Math.max(...told.order.map((id) => toNumber(valueOf(told, id))));
  let end = Math.max(FIRST_END_MIN, FIRST_BALLOTS * mostOfBallot(told));
  while (end < highest) end = Math.ceil(end * GROWTH);
  return end;
}
