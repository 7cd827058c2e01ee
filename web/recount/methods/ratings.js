// The methods of counting-rules.txt that ask for ratings: score, agreement, delphi, majority_judgment, priority_matrix.
import { Fraction, one, read, sum, whole, zero } from './fraction.js';
import { byScore, fromTiers, tiersBy } from './places.js';

const two = whole(2);
const twelve = whole(12);
const square = (value) => value.times(value);
const mapped = (options, tell) => new Map(options.map((option) => [option, tell(option)]));

/** Value to weight, in ascending order, without values of weight 0. */
function distribution(ratings) {
  const weights = new Map();
  for (const { value, weight } of ratings) weights.set(value, (weights.get(value) ?? zero).plus(weight));
  return new Map([...weights].filter(([, weight]) => !weight.equals(zero)).sort(([a], [b]) => a - b));
}

const weightOf = (on) => sum([...on.values()]);
const sumOf = (on) => sum([...on].map(([value, weight]) => whole(value).times(weight)));
const meanOf = (on) => (on.size === 0 ? null : sumOf(on).over(weightOf(on)));

/** sum of weight x (value - mean)^2 */
const squaresOf = (on) => sum([...on].map(([value, weight]) => square(whole(value).minus(meanOf(on))).times(weight)));

function quantile(on, p) {
  if (on.size === 0) return null;
  const wanted = p.times(weightOf(on));
  let reached;
  let cumulative = zero;
  for (const [value, weight] of on) {
    cumulative = cumulative.plus(weight);
    if (reached === undefined && cumulative.compare(wanted) >= 0) reached = value;
    if (cumulative.compare(wanted) > 0) return whole(reached + value).over(two);
  }
  return whole(reached);
}
export const median = (on) => quantile(on, new Fraction(1n, 2n));

export const variance = (on) => (on.size === 0 ? null : squaresOf(on).over(weightOf(on)));

/** "van_der_eijk" under agreement, on a scale of `size` values. */
function vanDerEijk(on, size) {
  if (on.size === 0 || size < 3) return null;
  const k = BigInt(size);
  const layers = [];
  let left = on;
  while (left.size > 0) {
    const thickness = [...left.values()].reduce((a, b) => (a.compare(b) <= 0 ? a : b));
    const used = [...left.keys()];
    const s = BigInt(used.length);
    let a = s === 1n ? one : zero;
    if (s > 1n && s < k) {
      // Two values in use and an unused one: that is between them (101), or before or after both (011, 110).
      let tu = 0n;
      let tdu = 0n;
      used.forEach((value, j) => {
        for (const [i, lower] of used.slice(0, j).entries()) {
          const between = BigInt(value - lower - (j - i));
          tdu += between;
          tu += k - s - between;
        }
      });
      const u = new Fraction((k - 2n) * tu - (k - 1n) * tdu, (k - 2n) * (tu + tdu));
      a = u.times(one.minus(new Fraction(s - 1n, k - 1n)));
    }
    layers.push({ a, weight: thickness.times(whole(s)) });
    left = new Map([...left].map(([value, w]) => [value, w.minus(thickness)]).filter(([, w]) => !w.equals(zero)));
  }
  return sum(layers.map(({ a, weight }) => a.times(weight))).over(weightOf(on));
}

function consensus(on, { min, max }) {
  if (on.size === 0) return null;
  const width = whole(max - min);
  const mean = meanOf(on);
  let all = 1;
  for (const [value, weight] of on) {
    const off = whole(value).minus(mean);
    const near = one.minus((off.compare(zero) < 0 ? zero.minus(off) : off).over(width));
    all += weight.over(weightOf(on)).toNumber() * Math.log2(near.toNumber());
  }
  return all;
}

function rwg(on, { min, max }) {
  const n = weightOf(on);
  if (n.compare(one) <= 0) return null;
  const k = whole(max - min + 1);
  const chance = square(k).minus(one).over(twelve);
  const value = one.minus(squaresOf(on).over(n.minus(one)).over(chance));
  return value.compare(zero) < 0 ? zero : value;
}

/** Each option's ratings, and its place by them, as `score` has it. */
function rated({ counted, options, params }) {
  const on = mapped(options, (option) =>
    distribution(
      counted.filter(({ says }) => says.has(option)).map(({ says, weight }) => ({ value: says.get(option), weight })),
    ),
  );
  const judge = { mean: meanOf, median, sum: sumOf }[params.rank_by ?? 'mean'];
  const enough = read(params.min_raters ?? 0);
  const scores = mapped(options, (option) =>
    weightOf(on.get(option)).compare(enough) < 0 ? null : judge(on.get(option)),
  );
  return { on, result: byScore(scores, params, counted.length > 0) };
}

const eijks = (options, on, { min, max }) => mapped(options, (option) => vanDerEijk(on.get(option), max - min + 1));

export function score(vote) {
  const { on, result } = rated(vote);
  const told = (option) => {
    const of = on.get(option);
    return {
      n: weightOf(of),
      mean: meanOf(of),
      median: median(of),
      variance: variance(of),
      distribution: of,
    };
  };
  return { ...result, stats: mapped(vote.options, told), agreement: eijks(vote.options, on, vote.params) };
}

export function agreement(vote) {
  const { on, result } = rated(vote);
  const stats = (option) => ({
    n: weightOf(on.get(option)),
    mean: meanOf(on.get(option)),
    distribution: on.get(option),
  });
  const eijk = eijks(vote.options, on, vote.params);
  const measures = (option) => ({
    consensus: consensus(on.get(option), vote.params),
    van_der_eijk: eijk.get(option),
    rwg: rwg(on.get(option), vote.params),
  });
  return { ...result, stats: mapped(vote.options, stats), measures: mapped(vote.options, measures) };
}

function spread(on) {
  const [q1, q3] = [1n, 3n].map((quarter) => quantile(on, new Fraction(quarter, 4n)));
  return { median: median(on), q1, q3, iqr: q1 && q3.minus(q1) };
}

export function delphi(vote) {
  const { on, result } = rated(vote);
  const told = (option) => {
    const of = on.get(option);
    const quantiles = spread(of);
    const stats = { n: weightOf(of), mean: meanOf(of), ...quantiles };
    if (of.size > 0) stats.consensus = quantiles.iqr.compare(read(vote.params.consensus_iqr ?? 1)) <= 0;
    return stats;
  };
  return { ...result, stats: mapped(vote.options, told), agreement: eijks(vote.options, on, vote.params) };
}

/** How answers moved between two rounds, each with its counted ballots. */
export function shift(options, before, now) {
  const less = (a, b) => (a && b ? a.minus(b) : null);
  const [old, fresh] = [before, now].map((vote) => rated(vote).on);
  const earlier = new Map(before.counted.map(({ voter, says }) => [voter, says]));
  return mapped(options, (option) => {
    const moves = now.counted.flatMap(({ voter, before: link = voter, says }) => {
      const then = link ? earlier.get(link) : undefined;
      return then?.has(option) && says.has(option) ? [Math.abs(says.get(option) - then.get(option))] : [];
    });
    const [was, is] = [old, fresh].map((on) => spread(on.get(option)));
    return {
      both: moves.length,
      changed: moves.filter((distance) => distance !== 0).length,
      mean_abs_change: moves.length === 0 ? null : sum(moves.map(whole)).over(whole(moves.length)),
      median_shift: less(is.median, was.median),
      iqr_shift: less(is.iqr, was.iqr),
    };
  });
}

/** Pairs (lower, upper) of grades from the middle outwards, in runs: "it need not be done grade by grade". */
function majorityValue(on) {
  const half = weightOf(on);
  const side = (runs) => {
    const taken = [];
    let left = half;
    for (const [grade, weight] of runs) {
      const length = [weight.times(two), left].reduce((a, b) => (a.compare(b) <= 0 ? a : b));
      if (length.compare(zero) > 0) taken.unshift({ grade, length: length.over(half) });
      left = left.minus(length);
    }
    return taken;
  };
  return { lower: side([...on]), upper: side([...on].reverse()) };
}

/** Less than 0 where `a` is the better one. Walks over the runs of both at once. */
function compareMajorities(a, b) {
  if (!a || !b) return Number(!a) - Number(!b);
  const runs = [a.lower, a.upper, b.lower, b.upper].map((list) => list.map((run) => ({ ...run })));
  while (runs.every((list) => list.length > 0)) {
    const [lowerA, upperA, lowerB, upperB] = runs.map(([first]) => first.grade);
    if (lowerA !== lowerB) return lowerB - lowerA;
    if (upperA !== upperB) return upperB - upperA;
    const length = runs.map(([first]) => first.length).reduce((x, y) => (x.compare(y) <= 0 ? x : y));
    for (const list of runs) {
      list[0].length = list[0].length.minus(length);
      if (list[0].length.equals(zero)) list.shift();
    }
  }
  return 0;
}

export function majority_judgment({ counted, options, params, weight }) {
  const on = mapped(options, (option) => {
    const given = counted.filter(({ says }) => says.has(option));
    const ratings = given.map((ballot) => ({ value: ballot.says.get(option), weight: ballot.weight }));
    const missing = weight.minus(sum(given.map((ballot) => ballot.weight)));
    if ((params.missing ?? 'worst') === 'worst') ratings.push({ value: 0, weight: missing });
    return distribution(ratings);
  });
  const values = mapped(options, (option) => (on.get(option).size === 0 ? null : majorityValue(on.get(option))));
  const gradeOf = (option) => values.get(option)?.lower[0].grade;
  const scores = mapped(options, (option) => (values.get(option) ? whole(gradeOf(option)) : null));
  const ranking = tiersBy(options, (a, b) => compareMajorities(values.get(a), values.get(b)));
  const stats = (option) => ({ grade: params.grades[gradeOf(option)] ?? null, distribution: on.get(option) });
  return {
    scores,
    ...fromTiers(ranking, params, counted.length > 0, (option) => scores.get(option) !== null),
    stats: mapped(options, stats),
    agreement: eijks(options, on, { min: 0, max: params.grades.length - 1 }),
  };
}

export function priority_matrix({ counted, options, params }) {
  const on = (option, { id }) =>
    distribution(
      counted
        .filter(({ says }) => says.get(option)?.has(id))
        .map(({ says, weight }) => ({ value: says.get(option).get(id), weight })),
    );
  const means = mapped(options, (option) => params.axes.map((axis) => meanOf(on(option, axis))));
  const isProduct = params.rank_by === 'product';
  const scoreOf = (option) => {
    if (means.get(option).includes(null)) return null;
    if (isProduct) return means.get(option).reduce((all, mean) => all.times(mean), one);
    return sum(means.get(option).map((mean, i) => mean.times(read(params.axes[i].weight ?? 1))));
  };
  const isHigh = (mean, { min, max, threshold }) =>
    mean.compare(threshold == null ? new Fraction(BigInt(min + max), 2n) : read(threshold)) >= 0;
  const stats = (option) => {
    const own = means.get(option);
    const quadrant = own.includes(null)
      ? null
      : own.map((mean, i) => (isHigh(mean, params.axes[i]) ? 'high' : 'low')).join('-');
    return { quadrant, ...Object.fromEntries(params.axes.map(({ id }, i) => [id, own[i]])) };
  };
  const eijk = (option) =>
    new Map(params.axes.map((axis) => [axis.id, vanDerEijk(on(option, axis), axis.max - axis.min + 1)]));
  return {
    ...byScore(mapped(options, scoreOf), params, counted.length > 0),
    stats: mapped(options, stats),
    agreement: mapped(options, eijk),
  };
}
