// The chart types that a voting method offers besides the automatic one. Pure.

/** Their result layout is `sums`. A vote that is not saved yet has no `form` to tell that. */
const SUM_METHODS = 'plurality approval qa_upvotes dots allocation quadratic borda pairwise_comparison'.split(' ');

/** @param {string} method @returns {string[]} */
export function chartsFor(method) {
  if (method === 'plurality') return ['columns', 'bars', 'donut'];
  return SUM_METHODS.includes(method) ? ['columns', 'bars'] : [];
}
