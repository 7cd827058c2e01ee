// What a screen shows besides its content: the base of the percentages, the quorum, abstentions and joining details. Pure.

import { unitText } from '../shared/chart_text.js';
import { compare, rational } from '../shared/numbers.js';
import { abstentionsIn, isPaperOnly } from '../shared/paper.js';
import { isCards } from '../shared/stacks.js';

/** @typedef {import('./scene.js').Scene} Scene */
/** @typedef {import('../shared/wire.js').Item} Item */
/** @typedef {import('../shared/wire.js').Result} Result */

/**
 * The quorum of a vote that has not closed; empty if it has none.
 * @param {import('../shared/i18n.js').I18n} i18n @param {Scene} scene
 */
export function pendingQuorumText(i18n, { is_final, tally }) {
  const { quorum, quorum_met, members = 0 } = tally?.attendance ?? {};
  if (!quorum || is_final) return '';
  return i18n.t(quorum_met ? 'quorum_met' : 'quorum_of', { needed: quorum, of: members });
}

/**
 * The facts of a final result. Those not worth a mention are `hidden`.
 * @param {import('../shared/i18n.js').I18n} i18n @param {Scene} scene @returns {{key: string, text: string, alarm?: boolean, hidden?: boolean}[]}
 */
export function factsOf(i18n, { view, item, tally }) {
  if (view !== 'closed' || !tally?.result) return [];
  const { turnout, decision } = tally.result,
    { invalid, spoiled = 0 } = turnout,
    empty = abstentionsIn(turnout),
    // A vote that missed its quorum says so in its verdict.
    quorum = decision?.is === 'no-quorum' ? undefined : tally.attendance?.quorum_met,
    facts = [];
  if (quorum !== undefined)
    facts.push({ key: 'quorum', text: i18n.t(quorum ? 'quorum_met' : 'quorum_missed'), alarm: !quorum });
  if (decision?.is !== 'withheld')
    facts.push({ key: 'abstained', text: i18n.t('abstained', { n: empty }), hidden: empty === 0 || isCards(item) });
  if (spoiled > 0) facts.push({ key: 'spoiled', text: i18n.t('spoiled_papers', { n: spoiled }) });
  if (invalid > 0) facts.push({ key: 'invalid', text: i18n.t('invalid', { n: invalid }) });
  return facts;
}

/** Whether somebody who joined now could take part in what is on screen, or follow it. @param {Scene} scene @param {import('../shared/store.js').State} state */
export function showsJoinDetails({ view, is_final, qr, item }, { join, stage, room }) {
  if (join === null || stage.corner === false || room.locked || qr || isPaperOnly(item)) return false;
  return !is_final && !['join', 'deck', 'poster', 'plan', 'groups'].includes(view);
}

/** Phones show no option numbers, but a room that uses paper ballots or shows of hands needs them. @param {Scene} scene @param {import('../shared/store.js').State} state */
export const needsOptionNumbers = ({ tally }, { items }) =>
  !!tally?.channels ||
  Object.values(items).some(({ rounds }) => rounds?.some(({ channels, paper }) => channels || paper));

/** A fraction takes the plural form of "other". @param {import('../shared/i18n.js').I18n} i18n @param {import('../shared/wire.js').Wire} value */
function countOf(i18n, value) {
  const { n, d } = rational(value);
  return d === 1n ? Number(n) : i18n.number(value);
}

/** Names what the percentages are percentages of, or what was counted. @param {import('../shared/i18n.js').I18n} i18n @param {Item} item @param {Result} result */
export function baseText(i18n, item, { base, turnout }) {
  if (turnout.counted === 0) return i18n.t('no_result');
  if (!item.form?.shares) return i18n.t('from_ballots', { n: turnout.counted });
  // Weighted counting has sums of weights below the bars, not heads.
  const key =
    item.form.unit === 'points' ? 'of_dots' : compare(base.value, turnout.counted) === 0 ? 'of_ballots' : 'base_weight';
  return i18n.t(key, { n: countOf(i18n, base.value) });
}

/**
 * Says what a chart's figures are, where they could be taken for the votes that the turnout counts.
 * @param {import('./pictures/told.js').Told} told @param {number} ballots
 * @param {boolean} has_point_shares points are shown with their percentages @returns {string} empty if that goes without saying
 */
export function figuresText({ i18n, item, result, chart, counted, final }, ballots, has_point_shares) {
  if (counted === 0 || chart.hides_shares) return '';
  const has_points = chart.unit === 'points';
  // Bars name every other unit in their legend, and columns have none.
  if (chart.base === undefined) return has_points || item.chart === 'columns' ? unitText(i18n, chart) : '';
  if (has_points && !has_point_shares) return i18n.t('points_n', { n: countOf(i18n, chart.base) });
  const differs = compare(chart.base, ballots) !== 0 && (final || compare(chart.base, counted) !== 0);
  return has_points || differs ? baseText(i18n, item, result) : '';
}
