// The 24 methods that count options: their parameters, the ballot that a bloc casts, and which count in counts.mjs applies.

import { AXES, GRADES } from '../../gallery/texts.mjs';
import * as count from './counts.mjs';
import { REJECTIONS } from './rooms.mjs';

/** @typedef {import('./rooms.mjs').Bloc} Bloc */
/** @typedef {import('./rooms.mjs').Room} Room */
/**
 * @typedef {object} Method
 * @property {(bloc: Bloc) => object} ballot
 * @property {(vote: import('./counts.mjs').Cast) => import('./counts.mjs').Count} count
 * @property {(room: Room) => object} [params]
 * @property {Room} [rejection] how its voters reject everything, if not with blank ballots
 */

const TEN_POINT_SCALE = [0, 2, 5, 7, 9];
/** Fair is the name of an option. */
const OTHER_GRADES = GRADES.map((grade) => (grade.en === 'Fair' ? { ...grade, en: 'Acceptable' } : grade));
const COSTS = { kiln: 3000, fair: 4000, lab: 5500 };
const OTHER_COST = 6000;

const approve = ({ order, approves }) => ({ approve: order.slice(0, approves) });
const ranking = ({ order }) => ({ ranking: order });
const pairs = ({ order }) => ({
  pairs: order.flatMap((winner, at) => order.slice(at + 1).map((loser) => ({ winner, loser }))),
});
const points =
  (...amounts) =>
  ({ order }) => ({ points: Object.fromEntries(amounts.map((amount, at) => [order[at], amount])) });
const scores =
  (valueOf = (rating) => rating) =>
  ({ order, ratings }) => ({
    scores: Object.fromEntries(order.flatMap((id, at) => (ratings[at] === null ? [] : [[id, valueOf(ratings[at])]]))),
  });

const rated = (params, valueOf, counter) => ({
  params: () => params,
  ballot: scores(valueOf),
  count: counter,
  rejection: REJECTIONS.lowRatings,
});
const committee = { params: ({ seats = 2 }) => ({ seats }), ballot: approve, count: count.committee };
/** There is money for Kiln and Fair, and then too little for anything else. */
const budget = {
  params: ({ options }) => ({
    budget: 12_000,
    costs: Object.fromEntries(options.map(({ id }) => [id, COSTS[id] ?? OTHER_COST])),
  }),
  ballot: approve,
  count: count.budget,
};

/** @type {Record<string, Method>} */
export const METHODS = {
  plurality: { ballot: ({ order }) => ({ choice: order[0] }), count: count.choices, rejection: REJECTIONS.noMajority },
  approval: { ballot: approve, count: count.approvals },
  qa_upvotes: { ballot: approve, count: count.approvals },
  dots: { params: () => ({ dots: 5 }), ballot: points(3, 2), count: count.points },
  allocation: { params: () => ({ total: 100 }), ballot: points(60, 30, 10), count: count.points },
  quadratic: { params: () => ({ credits: 25 }), ballot: points(4, 2, 1), count: count.points },
  borda: { ballot: ranking, count: count.borda },
  pairwise_comparison: { ballot: pairs, count: count.winRates },
  score: rated({ min: 0, max: 10 }, (rating) => TEN_POINT_SCALE[rating - 1], count.score),
  agreement: rated({ min: 1, max: 5 }, undefined, count.agreement),
  majority_judgment: rated({ grades: OTHER_GRADES }, (rating) => rating - 1, count.grades),
  // Nobody uses the upper half of this scale, so a chart that stretches its longest bar is caught.
  delphi: rated({ min: 0, max: 10 }, undefined, count.medians),
  priority_matrix: rated(
    { axes: AXES },
    (rating) => ({ impact: rating, feasibility: Math.max(1, rating - 1) }),
    count.matrix,
  ),
  star: rated({ min: 0, max: 5 }, undefined, count.star),
  condorcet: { ballot: ranking, count: count.headToHead },
  schulze: { ballot: ranking, count: count.headToHead },
  ranked_pairs: { ballot: ranking, count: count.headToHead },
  concordance: { ballot: ranking, count: count.meanRanks },
  irv: { ballot: ranking, count: count.runoff },
  stv: { ballot: ranking, count: count.runoff },
  seq_pav: committee,
  seq_phragmen: committee,
  pb_greedy: budget,
  pb_mes: budget,
};
