// The method number of counting-rules.txt.

import { read, sum, whole, zero } from './fraction.js';

/** @typedef {import('./count.js').Fraction} Fraction */
/** @typedef {{value: Fraction, weight: Fraction}} Answer */

const DEFAULT_MAX = 1e9;
const TEXT_MAX = 20;

/** @param {Record<string, any>} params @returns {Record<'least' | 'most' | 'step', Fraction>} */
const limitsOf = ({ min, max, decimals }) =>
  /** @type {any} */ ({
    least: read(min ?? 0),
    most: read(max ?? DEFAULT_MAX),
    step: whole(1).over(whole(10 ** (decimals ?? 0))),
  });

/** @param {Record<string, any>} ballot @param {Record<string, any>} params @param {(holds: boolean) => void} need @returns {Fraction[]} */
export function answerOf({ number }, params, need) {
  if (number === undefined) return [];
  const is_text = typeof number === 'string' && number.length <= TEXT_MAX && /^-?\d+(\.\d+)?$/.test(number);
  need(is_text || Number.isSafeInteger(number));
  const value = /** @type {Fraction} */ (read(number)),
    { least, most, step } = limitsOf(params);
  need(value.compare(least) >= 0 && value.compare(most) <= 0 && value.over(step).below === 1n);
  return [value];
}

/** @param {Answer[]} ascending @param {Fraction} position from 0 */
function answerAt(ascending, position) {
  let passed = zero;
  const found = ascending.find(({ weight }) => (passed = passed.plus(weight)).compare(position) > 0);
  return (found ?? ascending[ascending.length - 1]).value;
}

/** @param {Answer[]} ascending @param {Fraction} all their weight @param {number} quarters */
function quartile(ascending, all, quarters) {
  const position = all.compare(whole(1)) > 0 ? all.minus(whole(1)).times(whole(quarters)).over(whole(4)) : zero,
    below = whole(position.floor()),
    [low, high] = [below, below.plus(whole(1))].map((at) => answerAt(ascending, at));
  return low.plus(position.minus(below).times(high.minus(low)));
}

/** @param {Fraction} spread @param {Fraction} step @returns {Fraction} */
const widthOf = (spread, step) =>
  [1, 2, 5].map((factor) => step.times(whole(factor))).find((width) => width.times(whole(3)).compare(spread) >= 0) ??
  widthOf(spread, step.times(whole(10)));

/** @param {Answer[]} answers @param {Fraction} q1 @param {Fraction} q3 @param {Record<string, any>} params */
function binsOf(answers, q1, q3, params) {
  const { least, most, step } = limitsOf(params),
    width = widthOf(q1.equals(q3) ? q1.over(whole(q1.compare(zero) < 0 ? -2 : 2)) : q3.minus(q1), step),
    first = q1.over(width).floor() - 1n,
    edges = Array.from({ length: Number(q3.over(width).floor() + 3n - first) }, (_, at) =>
      width.times(whole(first + BigInt(at))),
    ).filter((edge) => edge.compare(least) > 0 && edge.compare(most) <= 0);
  return [undefined, ...edges].map((from, at) => {
    const below = edges[at],
      inside = answers.filter(
        ({ value }) => (!from || value.compare(from) >= 0) && (!below || value.compare(below) < 0),
      );
    return { ...(from && { from }), ...(below && { below }), count: sum(inside.map(({ weight }) => weight)) };
  });
}

/** @param {{options: string[], counted: {says: Fraction[], weight: Fraction}[], weight: Fraction, params: Record<string, any>}} vote */
export function number({ options: [option], counted, weight: all, params }) {
  const answers = counted
      .filter(({ weight }) => !weight.equals(zero))
      .map(({ says: [value], weight }) => ({ value, weight }))
      .sort((a, b) => a.value.compare(b.value)),
    common = { winners: [], ranking: [[option]], tie: null };
  if (answers.length === 0) return { ...common, scores: new Map([[option, null]]) };
  const [q1, median, q3] = [1, 2, 3].map((quarters) => quartile(answers, all, quarters)),
    total = sum(answers.map(({ value, weight }) => value.times(weight)));
  return {
    ...common,
    scores: new Map([[option, median]]),
    stats: new Map([[option, { median, q1, q3, mean: total.over(all), total }]]),
    bins: binsOf(answers, q1, q3, params),
  };
}
