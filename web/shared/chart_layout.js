// The kind, unit, scale and order of a vote's chart, as the server reports them. The preview and the recount work them out here. Pure.

import { METHODS } from './question_types.js';

/** A vote with more options is shown without its head-to-head counts. */
export const HEAD_TO_HEAD_OPTIONS_MAX = 30;

/** @typedef {import('./wire.js').ChartLayout} ChartLayout */

/** @param {string} method @param {Record<string, any>} params @param {number} options @returns {[ChartLayout['kind'], string, ChartLayout['scale']?]} */
function layoutByForm(method, params, options) {
  const { form, unit } = METHODS[method] ?? METHODS.plurality,
    /** @type {[number, number]} */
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
      const [{ min = 0, max = 1, weight = undefined } = {}, second] = params.axes ?? [];
      return second ? ['plane', 'total'] : ['bars', 'total', weight === undefined ? [min, max] : undefined];
    }
    case 'duels':
      return ['bars', options > HEAD_TO_HEAD_OPTIONS_MAX ? 'ranked_lower' : 'duel_wins'];
    case 'rounds':
      return ['bars', unit === 'points' ? unit : 'last_votes'];
    case 'budget':
    case 'committee':
      return ['bars', 'votes'];
    case 'concordance':
      return ['bars', 'mean_rank', [Math.max(2, options), 1]];
    case 'words':
      return ['terms', 'mentions'];
    case 'histogram':
      return ['histogram', unit];
    case 'sheets':
      return ['none', ''];
  }
}

/**
 * @param {string} method @param {Record<string, any>} params @param {number} options how many there are
 * @param {boolean} [is_selection] @returns {ChartLayout}
 */
export function chartLayoutOf(method, params, options, is_selection = false) {
  const [kind, unit, scale] = layoutByForm(method, params, options),
    ranked = is_selection || kind === 'terms' || ['qa_upvotes', 'borda'].includes(method);
  return { kind, unit, ranked, ...(scale && { scale }) };
}
