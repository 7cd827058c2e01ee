// A rating scale in classes, and the diverging bars made of them. Pure.

import { toNumber } from './numbers.js';

/** @typedef {import('./wire.js').Wire} Wire */
/** @typedef {{first: number, last: number}} RatingClass neighbouring values of the scale */
/**
 * @typedef {object} Part
 * @property {number} people or their weight
 * @property {number} from share of the track, whose middle is that of the scale
 * @property {number} to
 * @property {number} lean from -1 for the lowest class to 1 for the highest
 */

const CLASSES_MAX = 11; // a scale of 0 to 10 has as many

/** Of equal width, the lowest first. @param {number} min @param {number} max @returns {RatingClass[]} */
export function classesOf(min, max) {
  const count = max - min + 1,
    width = Math.ceil(count / CLASSES_MAX);
  return Array.from({ length: Math.ceil(count / width) }, (_, at) => ({
    first: min + at * width,
    last: Math.min(max, min + (at + 1) * width - 1),
  }));
}

/** @param {number} at @param {number} count of classes */
export const leanOf = (at, count) => (2 * at - count + 1) / (count - 1 || 1);

/** @param {number[]} numbers */
const total = (numbers) => numbers.reduce((sum, each) => sum + each, 0);

/**
 * The parts of each bar, the lowest first. The raters of the most rated option fill half of the track.
 * @param {(Record<string, Wire> | undefined)[]} distributions people by rating @param {RatingClass[]} classes @returns {Part[][]}
 */
export function divergingParts(distributions, classes) {
  const bars = distributions.map((distribution) => {
    const given = Object.entries(distribution ?? {});
    return classes.map(({ first, last }) =>
      total(given.map(([value, people]) => (Number(value) >= first && Number(value) <= last ? toNumber(people) : 0))),
    );
  });
  const track = 2 * Math.max(...bars.map(total)) || 1;
  return bars.map((counts) => {
    const low_side = total(counts.map((people, at) => (people * (1 - Math.sign(leanOf(at, counts.length)))) / 2));
    let end = 0.5 - low_side / track;
    return counts.map((people, at) => ({
      people,
      from: end,
      to: (end += people / track),
      lean: leanOf(at, counts.length),
    }));
  });
}

/** How much of its side's colour a class has beside the neutral grey, in per cent. @param {number} lean */
export const strengthOf = (lean) => (lean === 0 ? 0 : Math.round(20 + 80 * Math.abs(lean)));
