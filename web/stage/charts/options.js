// What the charts say about an option: its value, rank, colour and outcome. The server has decided all of it. Pure.

import { compare, toNumber } from '../../shared/numbers.js';
import { SERIES_COUNT } from '../palette.js';

/** @typedef {import('../pictures/told.js').Told} Told */
/** @typedef {import('../../shared/wire.js').Wire} Wire */
/** @typedef {'undecided' | 'adopted' | 'tied' | 'other'} Outcome `undecided`: still open, or an opinion poll */

/** @param {Told} told @param {string} id @returns {Wire} */
export function valueOf({ item, result, line }, id) {
  // Where rounds count different things, points first and then votes, only the first has a number for all.
  if (item.form?.result === 'rounds' && item.form.unit !== 'votes') return result.rounds?.[0]?.votes[id] ?? 0;
  const value = line(id)?.value;
  return value === undefined || value === null || typeof value === 'object' ? (result.scores[id] ?? 0) : value;
}

/** The value as a share of the base where it is one, so that two rounds compare. @param {Told} told @param {string} id */
export const lengthOf = (told, id) =>
  toNumber(valueOf(told, id)) / ((told.item.form?.shares && toNumber(told.result.base.value)) || 1);

/** The required majority as a share of the base; null where there is none. @param {Told} told */
export function majorityOf({ result: { decision, base } }) {
  // What a quorum needs is ballots and not votes for an option.
  if (!decision?.needed || decision.is === 'no-quorum' || compare(base.value, 0) <= 0) return null;
  return toNumber(decision.needed) / toNumber(base.value);
}

/** @param {Told} told @param {string} id @returns {Outcome} */
export function outcomeOf({ final, adopted, result: { decision } }, id) {
  if (!final || !decision || decision.is === 'opinion') return 'undecided';
  if (adopted.has(id)) return 'adopted';
  return decision.is === 'tied' && decision.open?.includes(id) ? 'tied' : 'other';
}

/** Equal options share a rank: 1, 2, 2, 4. @param {Told} told @param {string} id @returns {number | undefined} absent if the method does not rank */
export function rankOf({ result, line, counted }, id) {
  if (counted === 0) return undefined;
  if (line(id)) return line(id)?.place;
  let rank = 1;
  for (const tier of result.ranking.map((ids) => [ids].flat())) {
    if (tier.includes(id)) break;
    rank += tier.length;
  }
  return rank;
}

/** A few options have a colour each; more share the accent. @param {Told} told @param {string} id @returns {string} a CSS colour */
export function ownColour({ item, options, number, result }, id) {
  // A budget or a committee is not decided by the longest bars, so its colour shows the present selection.
  if (['budget', 'committee'].includes(item.form?.result ?? ''))
    return result.winners.includes(id) ? 'var(--series-0)' : 'var(--bar-muted)';
  return `var(--series-${options.length <= SERIES_COUNT ? number(id) - 1 : 0})`;
}

const OUTCOME_FILLS = { adopted: 'var(--series-0)', tied: 'url(#tied)', other: 'var(--bar-muted)' };

/** Colour means the option until something is decided, and the outcome afterwards. @param {Told} told @param {string} id */
export function fillOf(told, id) {
  const outcome = outcomeOf(told, id);
  return outcome === 'undecided' ? ownColour(told, id) : OUTCOME_FILLS[outcome];
}

/** @param {Told} told @param {string} id @returns {string | undefined} the key of a text, if the option was in a tie */
export function tieOf(told, id) {
  const { decision } = told.result;
  if (outcomeOf(told, id) === 'undecided') return undefined;
  if (outcomeOf(told, id) === 'tied' || decision?.tie_break?.among.includes(id)) return 'tie';
  const lost = decision?.ties?.find(({ option }) => option === id);
  return lost && (lost.by === 'order' ? 'tie_by_order' : 'tie_by_rounds');
}

const REVEAL_MS = 1400; // from the last option to the first
const REVEAL_STEP_MS_MAX = 350;

/** A final result builds from the last option to the first. @param {boolean} final @param {number} at from 0 @param {number} count */
export const revealDelay = (final, at, count) =>
  final ? Math.round((count - 1 - at) * Math.min(REVEAL_STEP_MS_MAX, REVEAL_MS / count)) : 0;
