// What one step of a count in rounds says, in a sentence or two: what moved, and what this round decides. Pure but for the words.

import { compare } from '../../shared/numbers.js';

/** @typedef {import('./told.js').Told} Told */
/** @typedef {import('./flows.js').Step} Step */

const NAMED = 3; // of more who leave at once the number is told; their names stand below

/** @param {Told} told @param {Step} step @param {number} index @returns {string} */
export function stepText(told, { rows, source, elected, leaving, last, standing, quota, lapsed, tied }, index) {
  const { i18n, names, result } = told;
  const parts = [index === 0 ? i18n.t('round_first') : moved(told, rows, source, lapsed)];
  // One winner and no quota: whoever has more than half has won.
  const alternative = result.quota === undefined,
    winners = alternative && last ? result.winners : elected;
  if (tied.length > 0) parts.push(i18n.t('round_tied', { options: names(tied), winners: names(winners) }));
  else if (winners.length > 0 && alternative)
    parts.push(i18n.t('round_majority', { options: names(winners), standing: i18n.number(standing) }));
  else if (winners.length > 0) {
    const reached = winners.every(
      (id) => quota !== null && compare(rows.find((row) => row.id === id)?.votes ?? 0, quota) >= 0,
    );
    parts.push(i18n.t(reached ? 'round_elected' : 'round_filled', { n: winners.length, options: names(winners) }));
  }
  if (leaving.length > 0) {
    const who = leaving.length > NAMED ? i18n.t('others_rest', { n: leaving.length }) : names(leaving);
    parts.push(i18n.t('round_leaving', { n: leaving.length, options: who }));
  }
  return parts.filter(Boolean).join(' ');
}

/** @param {Told} told @param {Step['rows']} rows @param {Step['source']} source @param {Step['lapsed']} lapsed */
function moved({ i18n, names }, rows, source, lapsed) {
  const giver = rows.find(({ id }) => id === source?.id);
  if (!source || !giver) return i18n.t('round_moved');
  const gone = i18n.t(source.kind === 'out' ? 'round_from_out' : 'round_from_surplus', {
    option: names([source.id]),
    votes: i18n.number(String(giver.gain).replace('-', '')),
  });
  return compare(lapsed, 0) > 0 ? `${gone} ${i18n.t('round_lapsed', { votes: i18n.number(lapsed) })}` : gone;
}
