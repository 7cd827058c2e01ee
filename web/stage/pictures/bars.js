// Bars from one zero on one scale, for all that can be added up, with the line that a majority must reach and, thin beneath, what
// each option had in the round before.

import { setAttr, setText, setVar } from '../../shared/dom.js';
import { compare, toNumber } from '../../shared/numbers.js';
import { reach, scaleEnd } from '../scale.js';
import { partOf } from './rows.js';

/** @typedef {import('./told.js').Told} Told */
/** @typedef {import('./told.js').Wire} Wire */

/** What the bar of an option stands for. @param {Told} told @param {string} id @returns {Wire} */
export const valueOf = ({ item, result, line }, id) => {
  // Where rounds count different things, points first and then votes, only the first has a number for all.
  if (item.form?.result === 'rounds' && item.form.unit !== 'votes') return result.rounds?.[0]?.votes[id] ?? 0;
  const value = line(id)?.value;
  return value === undefined || value === null || typeof value === 'object' ? (result.scores[id] ?? 0) : value;
};

/** The majority that was declared, as a share of the base; null where there is none. @param {Told} told */
export function majorityOf({ result: { decision, base } }) {
  // What a quorum needs is ballots and not votes for an option.
  if (!decision?.needed || decision.is === 'no-quorum' || compare(base.value, 0) <= 0) return null;
  return toNumber(decision.needed) / toNumber(base.value);
}

/** @param {import('../../shared/i18n.js').I18n} i18n @returns {import('./outcome.js').Drawing} */
export function createBars(i18n) {
  let end = 0,
    line = /** @type {number|null} */ (null);
  let span = { low: /** @type {Wire} */ (0), high: /** @type {Wire} */ (1) };

  /** Where a value stands on the scale, from its zero. @param {Told} told @param {string} id */
  function at(told, id) {
    if (told.item.form?.shares) return toNumber(valueOf(told, id)) / (toNumber(told.result.base.value) || 1) / end;
    return toNumber(valueOf(told, id)) / (toNumber(span.high) - toNumber(span.low));
  }

  return {
    measure(told, before) {
      line = majorityOf(told);
      const rounds = before ? [told, before] : [told];
      const values = (/** @type {Told} */ each) => each.options.map(({ id }) => valueOf(each, id));
      const shares = (/** @type {Told} */ each) =>
        values(each).map((value) => toNumber(value) / (toNumber(each.result.base.value) || 1));
      if (told.item.form?.shares) end = scaleEnd([...rounds.flatMap(shares), line ?? 0], end);
      else span = reach(rounds.flatMap(values), span);
    },
    head(place, told) {
      const name = partOf(place, 'need-name', line !== null);
      partOf(place, 'need', line !== null);
      if (line === null) return false;
      setText(name, i18n.t('needed', { n: toNumber(told.result.decision?.needed ?? 0) }));
      setVar(place, '--at', (line / end).toFixed(4));
      return true;
    },
    draw(place, told, id, before) {
      const zero = told.item.form?.shares ? 0 : -toNumber(span.low) / (toNumber(span.high) - toNumber(span.low));
      setVar(place, '--zero', zero.toFixed(4));
      setAttr(place, 'data-below', zero > 0);
      const bar = partOf(place, 'fill');
      setVar(bar, '--v', told.counted > 0 ? at(told, id).toFixed(4) : '0');
      setAttr(bar, 'data-against', at(told, id) < 0);
      const was = partOf(place, 'fill-before', before !== null);
      if (before) setVar(was, '--v', at(before, id).toFixed(4));
    },
  };
}
