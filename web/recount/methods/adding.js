// The methods of counting-rules.txt whose score is a sum over ballots: plurality, approval, qa_upvotes, dots, allocation,
// quadratic, borda.
import { Fraction, one, read, sum, whole, zero } from './fraction.js';
import { byScore } from './places.js';

/** Adds to each option what `give` says of a ballot: pairs of option and fraction. */
export function added({ counted, options }, give) {
  const scores = new Map(options.map((option) => [option, zero]));
  for (const { says, weight } of counted)
    for (const [option, value] of give(says)) scores.set(option, scores.get(option).plus(value.times(weight)));
  return scores;
}

const marked = (list) => list.map((option) => [option, one]);
const pointed = (given) => [...given].map(([option, points]) => [option, whole(points)]);
const all = (scores) => sum([...scores.values()]);

export const approved = (vote) => added(vote, marked);
export const pointsGiven = (vote) => added(vote, pointed);

export function plurality(vote) {
  const scores = added(vote, marked);
  const result = byScore(scores, vote.params, vote.counted.length > 0);
  if (vote.params.majority == null || (vote.params.majority_of ?? 'cast') !== 'cast') return result;
  const needed = read(vote.params.majority).times(vote.weight);
  const is_inclusive = vote.params.majority_rule === 'at_least' && needed.compare(zero) > 0,
    passes = (score) => score.compare(needed) > 0 || (is_inclusive && score.equals(needed));
  return { ...result, passed: vote.options.filter((option) => passes(scores.get(option))) };
}

export function approval(vote) {
  const scores = added(vote, marked);
  const result = byScore(scores, vote.params, vote.counted.length > 0);
  if (!vote.params.confidence) return result;
  const n = vote.weight.toNumber();
  const zz = 1.959963984540054 ** 2;
  const told = (score) => {
    if (n === 0) return { share: null, low: null, high: null };
    const p = score.over(vote.weight).toNumber();
    const spread = Math.sqrt(zz) * Math.sqrt((p * (1 - p)) / n + zz / (4 * n * n));
    const [low, high] = [-spread, spread].map((off) => (p + zz / (2 * n) + off) / (1 + zz / n));
    return { share: p, low, high };
  };
  return { ...result, stats: new Map([...scores].map(([option, score]) => [option, told(score)])) };
}

export const qa_upvotes = (vote) => byScore(added(vote, marked), vote.params, vote.counted.length > 0);

export const quadratic = (vote) => byScore(added(vote, pointed), vote.params, vote.counted.length > 0);

export function dots(vote) {
  const scores = added(vote, pointed);
  return { ...byScore(scores, vote.params, vote.counted.length > 0), base: { of: 'dots', value: all(scores) } };
}

export function allocation(vote) {
  const scores = added(vote, pointed);
  const result = {
    ...byScore(scores, vote.params, vote.counted.length > 0),
    base: { of: 'points', value: all(scores) },
  };
  if (!vote.params.report_mean) return result;
  const mean = (score) => ({ mean: vote.weight.equals(zero) ? null : score.over(vote.weight) });
  return { ...result, stats: new Map([...scores].map(([option, score]) => [option, mean(score)])) };
}

export function borda(vote) {
  const variant = vote.params.variant ?? 'average';
  const start = read(vote.params.start ?? 0);
  const m = vote.options.length;
  const give = (tiers) => {
    const ranked = tiers.flat();
    const carries = (place) => {
      if (variant === 'dowdall') return new Fraction(1n, BigInt(place + 1));
      return variant === 'modified' ? whole(ranked.length - place) : whole(m - 1 - place).plus(start);
    };
    const filled = [...tiers];
    if (variant === 'average') filled.push(vote.options.filter((option) => !ranked.includes(option)));
    let place = 0;
    return filled.flatMap((tier) => {
      const together = sum(tier.map(() => carries(place++)));
      return tier.map((option) => [option, together.over(whole(tier.length))]);
    });
  };
  return byScore(added(vote, give), vote.params, vote.counted.length > 0);
}
