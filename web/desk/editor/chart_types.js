// The chart types that a voting method offers besides the automatic one. Pure.

import { METHODS } from '../../shared/question_types.js';

/** @param {string} method @returns {string[]} */
export function chartsFor(method) {
  if (method === 'plurality') return ['columns', 'bars', 'donut'];
  return METHODS[method]?.form === 'sums' ? ['columns', 'bars'] : [];
}
