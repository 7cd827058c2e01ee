// Why the room sees no result, or not all of it: a batch is pending, the vote is weighted, or it is secret and too few took part. Pure.

import { lags } from './result.js';

/** @typedef {import('./store.js').State} State */
/** @typedef {import('./wire.js').Item} Item */
/** @typedef {import('./wire.js').Tally | null | undefined} MaybeTally */

/** @param {MaybeTally} tally */
export const isWithheld = (tally) => tally?.result?.decision?.is === 'withheld';

/** The same before the reveal, when the room knows only the turnout of the closed round. @param {State} state @param {Item | null} item @param {MaybeTally} tally */
export const staysHidden = ({ workshop }, item, tally) =>
  item?.secrecy === 'secret' &&
  !item.params?.reasons &&
  !!tally?.ballots &&
  tally.ballots < (workshop?.group_limit ?? 1);

/** Whether ballots count by the weight of their group. @param {{method?: string, params?: Record<string, any>} | null} item @param {import('./wire.js').Group[]} groups of the workshop */
export function isWeighted(item, groups) {
  const { group_weights, group_mode } = item?.params ?? {};
  if (item?.method === 'number') return false;
  if (group_mode === 'share') return true;
  return group_weights === undefined
    ? groups.some((group) => group.weight !== undefined)
    : Object.keys(group_weights).length > 0;
}

/**
 * What an open vote with visible results is waiting for.
 * @param {import('./i18n.js').I18n} i18n @param {State} state @param {Item} item @param {MaybeTally} tally
 * @returns {string} empty if the shown result is up to date
 */
export function pendingText(i18n, { workshop }, item, tally) {
  if (item.status !== 'open' || !item.revealed || (tally && tally.round !== item.round)) return '';
  if (tally?.needs) return i18n.t(tally.result?.turnout.ballots ? 'needs_next' : 'needs_first', { n: tally.needs });
  if (tally?.result) return lags(tally) ? i18n.t('lags') : '';
  if (item.batch === undefined && isWeighted(item, workshop?.groups ?? [])) return i18n.t('results_at_close');
  return tally?.ballots ? i18n.t('lags') : '';
}
