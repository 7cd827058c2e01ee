// A vote's status and verdict in words. Pure.

import { hasVerdict } from '../shared/decision.js';
import { isByTables } from '../shared/projects.js';
import { lags } from '../shared/result.js';
import { toneOf, verdictText } from '../shared/sheet.js';
import { isCards } from '../shared/stacks.js';

/** @typedef {import('./scene.js').Scene} Scene */
/** @typedef {import('../shared/i18n.js').I18n} I18n */
/** @typedef {import('../shared/wire.js').Said} Said */

/** Whether people can still vote, or what they see is final: in words, for the back row. @param {I18n} i18n @param {Scene} scene @returns {{text: string, is: string}} */
export function statusOf(i18n, { item, status, view, stands, earlier, round, tally }) {
  if (isByTables(item)) return { text: i18n.t(`tables_${status}`), is: status };
  // Who writes an idea does not vote, and no idea is final.
  if (isCards(item) && !earlier) return { text: i18n.t(`status_${status}`), is: status };
  if (status === 'open') return { text: i18n.t('open'), is: 'open' };
  if (status === 'waiting') return { text: i18n.t('not_open'), is: 'waiting' };
  if (isLookingBack({ item, earlier })) return { text: i18n.t('earlier_round', { n: round ?? 0 }), is: 'closed' };
  if (view === 'hidden') return { text: i18n.t('closed'), is: 'closed' };
  if (stands && !(tally && lags(tally))) return { text: i18n.t('final'), is: 'final' };
  return { text: earlier ? i18n.t('earlier_round', { n: round ?? 0 }) : i18n.t('closed'), is: 'closed' };
}

/**
 * Names the open round where people could think that they need not vote: beside an earlier round.
 * @param {I18n} i18n @param {Scene} scene
 */
export function openRoundText(i18n, { item, earlier }) {
  if (item?.status !== 'open' || isByTables(item) || isCards(item)) return '';
  return earlier ? i18n.t('round_open', { n: item.round }) : '';
}

/** What a closed round decided. @param {I18n} i18n @param {Scene} scene @returns {{text: string, tone: string} | null} */
export function verdictOf(i18n, { item, view, is_final, tally }) {
  if (!item || !hasVerdict(item, tally) || isByTables(item) || view === 'hidden' || !is_final) return null;
  const text = verdictText(i18n, item, tally?.sheet);
  return tally?.result && text ? { text, tone: toneOf(tally.result.decision, item) } : null;
}

/** @param {Said} said @param {number} decided how many options the whole verdict names @param {boolean} is_election @returns {Said} */
function withoutNames(said, decided, is_election) {
  const n = said.options?.options?.length ?? 0;
  if (said.say === 'tied' && is_election) return { say: 'tied_candidates', n, seats: said.n };
  if (said.say === 'tied') return { say: 'tied_count', n, places: said.n };
  if (said.say === 'tie_broken') return { say: 'tie_broken_short' };
  if (said.say === 'tie_runoff') return { say: 'tie_runoff_short' };
  if (said.say === 'elected_names' && decided > 1) return { say: 'elected_count', n };
  return said.say.startsWith('adopted') && n > 0 && decided > 1 ? { say: 'adopted_many', n } : said;
}

/**
 * The verdict without lists of names: the chart marks those options. A motion's numbers are a line of their own.
 * @param {I18n} i18n @param {Scene} scene @returns {{text: string, tone: string, detail?: string} | null}
 */
export function shortVerdictOf(i18n, scene) {
  const { tally } = scene,
    { options = [], open = [] } = tally?.result?.decision ?? {},
    all = (tally?.sheet?.says ?? []).map((said) =>
      withoutNames(said, options.length + open.length, scene.item?.role === 'election'),
    );
  const verdictFrom = (/** @type {Said[]} */ says) =>
    tally ? verdictOf(i18n, { ...scene, tally: { ...tally, sheet: { says } } }) : null;
  if (!all[0]?.say.startsWith('motion_')) return verdictFrom(all);
  const headline = verdictFrom(all.slice(0, 1));
  return headline && { ...headline, detail: verdictFrom(all.slice(1))?.text };
}

/** Whether an earlier round is shown while the latest one is open. @param {Pick<Scene, 'item' | 'earlier'>} scene */
export const isLookingBack = ({ item, earlier }) => earlier && item?.status === 'open';
