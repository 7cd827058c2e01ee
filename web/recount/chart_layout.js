// The kind, unit, scale and order of a vote's chart, which pages print and draw. Pure.

import { decides, METHODS } from './method_table.js';

/** A vote with more options is shown without its head-to-head counts. */
export const HEAD_TO_HEAD_OPTIONS_MAX = 30;

/** @typedef {import('./replay.js').Item} Item */

/** @param {Item} item @returns {[kind: string, unit: string, scale?: unknown[]]} */
function layoutByForm({ method, params, options }) {
  const { form, unit } = METHODS[method],
    ratings = params.grades ? [0, params.grades.length - 1] : [params.min ?? 0, params.max ?? 10];
  switch (form) {
    case 'sums':
      if (unit !== 'wins') return ['bars', unit];
      return params.model === 'bradley_terry' ? ['bars', 'ability'] : ['bars', unit, [0, 100]];
    case 'ratings':
      return ['diverging', 'mean', ratings];
    case 'grades':
      return ['diverging', 'grade', ratings];
    case 'estimates':
      return ['range', 'median', ratings];
    case 'matrix': {
      const [{ min = 0, max = 1, weight }, second] = params.axes;
      return second ? ['plane', 'total'] : ['bars', 'total', weight === undefined ? [min, max] : undefined];
    }
    case 'duels':
      return ['bars', options.length > HEAD_TO_HEAD_OPTIONS_MAX ? 'ranked_lower' : 'duel_wins'];
    case 'rounds':
      return ['bars', unit === 'points' ? unit : 'last_votes'];
    case 'budget':
    case 'committee':
      return ['bars', 'votes'];
    case 'concordance':
      return ['bars', 'mean_rank', [Math.max(2, options.length), 1]];
    case 'words':
      return ['terms', 'mentions'];
    case 'sheets':
      return ['none', ''];
  }
}

/** @param {Item} item */
export function chartLayoutOf(item) {
  const [kind, unit, scale] = layoutByForm({ ...item, params: item.own ?? {} }),
    is_selection = decides(item) && !item.approving;
  return {
    kind,
    unit,
    scale,
    ranked: is_selection || kind === 'terms' || ['qa_upvotes', 'borda'].includes(item.method),
  };
}
