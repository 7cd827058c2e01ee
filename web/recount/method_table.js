// What the recount knows of each method besides how to count it.

/**
 * @typedef {object} Method
 * @property {'sums'|'words'|'sheets'|'ratings'|'grades'|'estimates'|'matrix'|'duels'|'rounds'|'budget'|'committee'|'concordance'} form of its result
 * @property {string} unit the message key of what its scores count
 * @property {string[]} params its own parameters
 * @property {boolean} has_shares its scores are shown as shares of the base
 * @property {boolean} decides it adopts its winners, unless the vote says otherwise
 */

export const COMMON_PARAMS = ['seats', 'tie_break', 'eligible', 'quorum', 'group_weights', 'group_mode'];

const RANKING = 'strict max_ranked';
const SCALE = 'min max low high rank_by min_raters';
const BUDGET = 'budget costs money';

/** @param {Method['form']} form @param {string} unit @param {string} params @param {Partial<Method>} [more] @returns {Method} */
const method = (form, unit, params, more) => ({
  ...{ form, unit, params: params.split(' ').filter(Boolean), has_shares: false, decides: true },
  ...more,
});

const shares = { has_shares: true };
const poll = { decides: false };

/** @type {Record<string, Method>} */
export const METHODS = {
  agreement: method('ratings', 'agreement', SCALE, poll),
  allocation: method('sums', 'points', 'total exact report_mean', shares),
  approval: method('sums', 'votes', 'min max confidence', shares),
  borda: method('sums', 'points', `${RANKING} variant start`),
  concordance: method('concordance', 'places', RANKING, poll),
  condorcet: method('duels', 'duels', `${RANKING} unranked`),
  delphi: method('estimates', 'ratings', `${SCALE} consensus_iqr`, poll),
  dots: method('sums', 'points', 'dots cap use_all', shares),
  irv: method('rounds', 'votes', `${RANKING} equal_ranks`),
  majority_judgment: method('grades', 'grades', 'grades missing'),
  pairwise_comparison: method('sums', 'wins', 'model prior'),
  pb_greedy: method('budget', 'votes', `${BUDGET} by skip`),
  pb_mes: method('budget', 'votes', `${BUDGET} utility completion increment integral exhaustive`),
  plurality: method('sums', 'votes', 'majority', shares),
  priority_matrix: method('matrix', 'total', 'axes rank_by', poll),
  qa_upvotes: method('sums', 'votes', '', { ...shares, ...poll }),
  quadratic: method('sums', 'net_votes', 'credits negative'),
  ranked_pairs: method('duels', 'places', `${RANKING} unranked strength`),
  schulze: method('duels', 'places', `${RANKING} unranked strength`),
  score: method('ratings', 'ratings', SCALE, poll),
  seq_pav: method('committee', 'gain', ''),
  seq_phragmen: method('committee', 'load', ''),
  sheets: method('sheets', 'answers', 'each costs money', poll),
  star: method('rounds', 'points', 'min max low high'),
  stv: method('rounds', 'votes', `${RANKING} equal_ranks variant quota`),
  words: method('words', 'mentions', 'max_words categories languages merge_ta_marbuta', poll),
};

/** @param {import('./replay.js').Item} item */
export const decides = (item) => item.decides ?? METHODS[item.method].decides;

/** The forms of ballots that their parameters do not tell. @type {Record<string, string>} */
const BALLOT_FORMS = {
  ...{ plurality: 'choice', dots: 'dots', allocation: 'points', quadratic: 'points', priority_matrix: 'matrix' },
  ...{ pairwise_comparison: 'pairs', words: 'texts', sheets: 'sheets', star: 'scores', majority_judgment: 'scores' },
};

/** @param {string} name of a method */
export function ballotFormOf(name) {
  const { params } = METHODS[name];
  if (params.includes('max_ranked')) return 'ranking';
  if (params.includes('min_raters')) return 'scores';
  return BALLOT_FORMS[name] ?? (params.includes('budget') ? 'budget' : 'approval');
}
