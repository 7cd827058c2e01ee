// What the default run covers, and what is left to the full run (SAWT_FULL=1).

import { engines } from '../engines/index.mjs';

export const isFull = process.env.SAWT_FULL === '1';

/**
 * The engines of a suite: those named by default, all in a full run. An engine named in SAWT_ENGINES runs every suite that it can.
 * @param {...string} names
 */
export const few = (...names) => (isFull || process.env.SAWT_ENGINES ? engines : names);

/**
 * One axis of a test matrix: all of it in a full run, otherwise the subset.
 * @template T
 * @param {T[]} all
 * @param {T[]} subset
 */
export const sampled = (all, subset) => (isFull ? all : subset);

/**
 * One axis of a test matrix: all of it in a full run, otherwise one value, and the next one at the next step.
 * @template T
 * @param {T[]} all
 * @param {number} step
 */
export const rotated = (all, step) => sampled(all, [all[step % all.length]]);
