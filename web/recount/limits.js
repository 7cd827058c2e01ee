// The entry `limit`, which excludes typing errors from a closed number question.

import { withholdNumbers } from './histogram.js';
import { limitsOf } from './methods/number.js';
import { countRound, isValid } from './round.js';
import { isOpening } from './sealed.js';

/** @typedef {import('./replay.js').Item} Item */
/** @typedef {import('./replay.js').Round} Round */

/** How many answers the round's limits exclude. @param {Item} item @param {Round} round */
export const mistypedIn = (item, round) => (round.limits ? Number(countRound(item, round).turnout.invalid) : 0);

/** Call it before an entry that can change the totals. @param {Item} item @param {number} limit the workshop's `group_limit` */
export function rememberWithheldTotals(item, limit) {
  if (item.method !== 'number') return;
  for (const round of item.rounds.filter((one) => one.status === 'closed' && !isOpening(one))) {
    const result = countRound(item, round);
    withholdNumbers(item, result, { limit, is_closed: true, round });
    if (result.sensitive) (round.withheld_totals ??= []).push(String(result.stats[item.options[0].id].total));
  }
}

/** @param {Item} item @param {Round} round @param {Round['limits']} limits */
export function applyLimits(item, round, limits) {
  const { stats, sensitive } = countRound(item, round);
  if (stats && !sensitive) round.public_stats ??= JSON.stringify(stats);
  round.limits = limits;
}

/**
 * @param {Item} item @param {{round?: number, min?: string, max?: string}} entry @param {number} group_limit
 * @returns {string | null} why it is refused
 */
export function limitAnswers(item, { round: at = item.rounds.length, min, max }, group_limit) {
  const round = item.rounds[at - 1],
    given = Object.entries({ min, max }).filter(([, limit]) => limit !== undefined),
    limits = given.length > 0 ? Object.fromEntries(given) : undefined;
  if (item.method !== 'number' || round?.status !== 'closed' || isOpening(round)) return 'bad-act';
  if (given.some(([, number]) => !isValid(item, { number }, ''))) return 'bad-act';
  if (limits ? !excludesFew(item, { ...round, limits }, group_limit) : !round.limits) return 'bad-act';
  applyLimits(item, round, limits);
  return null;
}

/** @param {Item} item @param {Round} round @param {number} group_limit */
function excludesFew(item, round, group_limit) {
  const { least, most } = limitsOf({ ...item.params, ...round.limits });
  if (least.compare(most) >= 0) return false;
  const { counted, invalid } = countRound(item, round).turnout;
  return Number(invalid) > 0 && Number(counted) >= Math.max(group_limit, 3 * Number(invalid));
}
