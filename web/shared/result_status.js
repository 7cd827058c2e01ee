// Why the room sees no result, or not all of it: ballots are held back, the result waits for the close, or it is secret and too few took part. Pure.

import { lags } from './result.js';

/** @typedef {import('./store.js').State} State */
/** @typedef {import('./wire.js').Item} Item */
/** @typedef {import('./i18n.js').I18n} I18n */
/** @typedef {import('./wire.js').Tally} Tally */
/** @typedef {Tally | null | undefined} MaybeTally */

/** @param {MaybeTally} tally */
export const isWithheld = (tally) => tally?.result?.decision?.is === 'withheld';

/** Raised hands are not secret, so they do not help to reach the minimum. @param {MaybeTally} tally */
export const secretBallotsIn = (tally) => (tally?.ballots ?? 0) - (tally?.channels?.hands ?? 0);

/**
 * The same before the reveal, when the room knows only the turnout. A round has no check code while it is being counted.
 * @param {State} state @param {Item | null} item @param {MaybeTally} tally
 */
export function staysHidden({ workshop }, item, tally) {
  const record = tally && item?.rounds?.[tally.round - 1],
    ballots = secretBallotsIn(tally),
    are_few = ballots > 0 && ballots < (workshop?.group_limit ?? 1) && !item?.params?.reasons;
  return item?.secrecy === 'secret' && are_few && !!record?.check && !record.totals;
}

/** Why a withheld round has no result, and whether it can still get one. @param {I18n} i18n @param {Item} item @param {number} round */
export const withheldText = (i18n, item, round) =>
  i18n.t(item.rounds?.[round - 1]?.final ? 'stays_hidden' : 'too_few_yet');

/** Whether ballots count by the weight of their group. @param {{method?: string, params?: Record<string, any>} | null} item @param {import('./wire.js').Group[]} groups of the workshop */
export function isWeighted(item, groups) {
  const { group_weights, group_mode } = item?.params ?? {};
  if (item?.method === 'number') return false;
  if (group_mode === 'share') return true;
  return group_weights === undefined
    ? groups.some((group) => group.weight !== undefined)
    : Object.keys(group_weights).length > 0;
}

/** @typedef {{method?: string, secrecy?: string, params?: Record<string, any>}} Vote */

/** Whether an open vote shows every ballot at once. The rules are those of server/room/ballot_pool.cpp. @param {Vote} vote */
export const showsEveryBallot = ({ method, secrecy }) =>
  method === 'words' || method === 'sheets' || (secrecy === 'named' && method !== 'number');

/** Whether it shows only its turnout. @param {Vote} vote @param {{groups?: import('./wire.js').Group[]} | null} workshop */
export const waitsForClose = (vote, workshop) =>
  vote.method === 'number' || (!showsEveryBallot(vote) && isWeighted(vote, workshop?.groups ?? []));

/** @param {Item} item @param {MaybeTally} tally */
const isOpenRound = (item, tally) => item.status === 'open' && (!tally || tally.round === item.round);

/** Why closing a number question shows no result, or '' if it has enough answers. @param {I18n} i18n @param {State} state @param {Item} item @param {MaybeTally} tally */
export function tooFewAnswersText(i18n, { workshop }, item, tally) {
  const needed = workshop?.group_limit ?? 1,
    is_short = item.method === 'number' && needed > 1 && (tally?.ballots ?? 0) < needed;
  return is_short ? i18n.t('number_needs_answers', { needed }) : '';
}

/**
 * Why an open vote with visible results has no chart yet.
 * @param {I18n} i18n @param {State} state @param {Item} item @param {MaybeTally} tally
 * @returns {string} empty if it has one
 */
export function pendingText(i18n, state, item, tally) {
  const is_pending = isOpenRound(item, tally) && item.revealed && waitsForClose(item, state.workshop);
  return is_pending ? i18n.t('results_at_close') : '';
}

/** Whether a live chart has no ballots yet, because it holds the first ones back. @param {MaybeTally} tally */
export const holdsEveryBallot = (tally) => tally?.result?.turnout.ballots === 0 && (tally.needs ?? 0) > 0;

/**
 * Why the live chart of an anonymous vote has fewer ballots than its turnout.
 * @param {I18n} i18n @param {Item} item @param {MaybeTally} tally
 * @returns {string} empty if it holds none back
 */
export function heldBackText(i18n, item, tally) {
  if (!tally?.result || !isOpenRound(item, tally) || tally.since !== undefined) return '';
  const { ballots, needs = 0 } = tally,
    shown = tally.result.turnout.ballots;
  if (holdsEveryBallot(tally)) return i18n.t('chart_starts', { n: ballots + needs });
  return shown < ballots ? i18n.t('chart_holds', { shown, cast: ballots }) : '';
}

/**
 * How many ballots a frozen or outdated chart shows.
 * @param {I18n} i18n @param {Item} item @param {MaybeTally} tally
 * @param {number} cast the ballots so far, which may be more than a frozen tally has
 * @returns {string} empty if the chart is current, or if there is no chart
 */
export function coverageText(i18n, item, tally, cast) {
  if (!tally?.result || isWithheld(tally) || !lags({ ...tally, ballots: cast })) return '';
  if (isOpenRound(item, tally) && tally.since === undefined) return '';
  return i18n.t('chart_covers', { shown: tally.result.turnout.ballots, cast });
}

/** The ballots so far, for a phone. Its tally may be as old as the freeze. @param {State} state @param {Item} item @param {Tally} tally */
export function ballotsCast(state, item, tally) {
  const may_be_old = isOpenRound(item, tally) && tally.since !== undefined;
  return Math.max(tally.ballots, may_be_old && state.room.item === item.id ? state.room.voted : 0);
}

/**
 * Whether a chart is certain to include this voter's ballot. Equal totals do not prove it, because a ballot may have been changed.
 * @param {State} state @param {Item} item @param {Tally} tally @param {{entry?: number}} mine
 */
export function includesBallot(state, item, tally, { entry = 0 }) {
  if (lags(tally) || tally.entry < entry || state.you?.left_out?.includes(`${item.id}/${tally.round}`)) return false;
  return !isOpenRound(item, tally) || (tally.needs === undefined && tally.since === undefined);
}
