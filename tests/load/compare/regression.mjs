// The rule that tells a regression from noise. A ratio is this build's cost divided by the reference's in one round.

import { median } from './tables.mjs';

/** Student's t for 99.5 %, one-sided, by the number of rounds. More rounds use the last value, which is conservative. */
const T_BY_ROUNDS = { 3: 9.925, 4: 5.841, 5: 4.604, 6: 4.032, 7: 3.707, 8: 3.499, 9: 3.355 };
export const ROUNDS_MAX = 9;

const sum = (values) => values.reduce((total, value) => total + value, 0);

/** A paired t-test on the logarithms. One extreme round defeats that test, so nine worse rounds of nine count too. */
function isSurelyWorse(ratios) {
  const { length } = ratios;
  if (length < 3) return false;
  if (length >= ROUNDS_MAX && ratios.every((ratio) => ratio > 1)) return true;
  const logs = ratios.map(Math.log),
    mean = sum(logs) / length,
    variance = sum(logs.map((log) => (log - mean) ** 2)) / (length - 1);
  return mean > T_BY_ROUNDS[Math.min(length, ROUNDS_MAX)] * Math.sqrt(variance / length);
}

/**
 * @param {number[]} ratios one for each round
 * @param {number} limit the largest acceptable median, above 1
 * @returns {{verdict: 'passed' | 'inconclusive' | 'regression' | 'invalid', is_in_doubt: boolean}} `is_in_doubt`: another round
 *   could well change the verdict
 */
export function judgeRatios(ratios, limit) {
  if (ratios.length === 0 || !ratios.every((ratio) => Number.isFinite(ratio) && ratio > 0))
    return { verdict: 'invalid', is_in_doubt: false };
  const middle = median(ratios);
  if (middle <= limit) return { verdict: 'passed', is_in_doubt: middle > Math.sqrt(limit) };
  return isSurelyWorse(ratios)
    ? { verdict: 'regression', is_in_doubt: false }
    : { verdict: 'inconclusive', is_in_doubt: true };
}
