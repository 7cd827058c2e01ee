// The methods of counting-rules.txt that compare two options at a time on every ranking (condorcet, schulze, ranked_pairs),
// concordance, and pairwise_comparison.
import { Fraction, one, read, sum, whole, zero } from './fraction.js';
import { byScore, fromTiers, tiersOf } from './places.js';

const half = new Fraction(1n, 2n);
const square = (options, value) =>
  new Map(options.map((a) => [a, new Map(options.filter((b) => b !== a).map((b) => [b, value(a, b)]))]));

/** pairwise[a][b], as condorcet has it. */
function pairwise({ counted, options, params }) {
  const sums = square(options, () => zero);
  const isLast = (params.unranked ?? 'last') === 'last';
  for (const { says, weight } of counted) {
    const ranked = says.flat();
    const tiers = isLast ? [...says, options.filter((option) => !ranked.includes(option))] : says;
    tiers.forEach((tier, i) => {
      const below = tiers.slice(i + 1).flat();
      for (const a of tier) for (const b of below) sums.get(a).set(b, sums.get(a).get(b).plus(weight));
    });
  }
  const beats = (a, b) => a !== b && sums.get(a).get(b).compare(sums.get(b).get(a)) > 0;
  return { sums, beats };
}

export function condorcet(vote) {
  const { options, counted } = vote;
  const { sums, beats } = pairwise(vote);
  const count = (test) => options.filter(test).length;
  const scores = new Map(options.map((a) => [a, whole(count((b) => beats(a, b)) - count((b) => beats(b, a)))]));
  const winner = options.filter((a) => count((b) => beats(a, b)) === options.length - 1);
  const { ranking } = byScore(scores, {}, true);
  // Whoever beats all outside has a higher score than they, so the set is one of the beginnings of the ranking.
  let smith = [];
  for (const tier of ranking) {
    smith = [...smith, ...tier];
    if (smith.every((a) => options.every((b) => smith.includes(b) || beats(a, b)))) break;
  }
  smith = options.filter((option) => smith.includes(option));
  return { scores, winners: counted.length > 0 ? winner : [], ranking, tie: null, pairwise: sums, smith };
}

export function schulze(vote) {
  const { options, params, counted } = vote;
  const { sums, beats } = pairwise(vote);
  const strength = (a, b) =>
    params.strength === 'margins' ? sums.get(a).get(b).minus(sums.get(b).get(a)) : sums.get(a).get(b);
  const paths = square(options, (a, b) => (beats(a, b) ? strength(a, b) : zero));
  for (const over of options)
    for (const a of options)
      for (const b of options) {
        if (a === b || a === over || b === over) continue;
        const [first, second] = [paths.get(a).get(over), paths.get(over).get(b)];
        const weakest = first.compare(second) <= 0 ? first : second;
        if (weakest.compare(paths.get(a).get(b)) > 0) paths.get(a).set(b, weakest);
      }
  const ranking = tiersOf(options, (a, b) => a !== b && paths.get(a).get(b).compare(paths.get(b).get(a)) > 0);
  return { scores: new Map(), ...fromTiers(ranking, params, counted.length > 0), pairwise: sums, paths };
}

export function ranked_pairs(vote) {
  const { options, params, counted } = vote;
  const { sums, beats } = pairwise(vote);
  const wins = ([a, b]) => sums.get(a).get(b);
  const losses = ([a, b]) => sums.get(b).get(a);
  const margin = (pair) => wins(pair).minus(losses(pair));
  const order =
    params.strength === 'margins'
      ? (one, other) => margin(other).compare(margin(one))
      : (one, other) => wins(other).compare(wins(one)) || losses(one).compare(losses(other));
  const majorities = options.flatMap((a) => options.filter((b) => beats(a, b)).map((b) => [a, b]));
  majorities.sort(order); // stable, and made in ballot-paper order of a, then of b

  const locked = [];
  const leads = (from, to) => {
    const reached = new Set([from]);
    for (const option of reached) for (const [a, b] of locked) if (a === option) reached.add(b);
    return reached.has(to);
  };
  for (const [a, b] of majorities) if (!leads(b, a)) locked.push([a, b]);
  const ranking = tiersOf(options, (a, b) => locked.some(([above, below]) => above === a && below === b));
  return { scores: new Map(), ...fromTiers(ranking, params, counted.length > 0), pairwise: sums, locked };
}

/** Each ballot's ranks, with the unranked options as a last tier. */
function ranksOf(tiers, options) {
  const ranked = tiers.flat();
  let before = 0;
  return [...tiers, options.filter((option) => !ranked.includes(option))].flatMap((tier) => {
    const rank = whole(before + 1 + before + tier.length).times(half);
    before += tier.length;
    return tier.map((option) => [option, rank]);
  });
}

function rankSums(counted, options) {
  const sums = new Map(options.map((option) => [option, zero]));
  for (const { says, weight } of counted)
    for (const [option, rank] of ranksOf(says, options)) sums.set(option, sums.get(option).plus(rank.times(weight)));
  return sums;
}

export function concordance({ counted, options, params, weight }) {
  const sums = rankSums(counted, options);
  const scores = new Map([...sums].map(([option, all]) => [option, weight.equals(zero) ? null : all.over(weight)]));
  const m = whole(options.length);
  const cubed = (t) => whole(t).times(whole(t)).times(whole(t)).minus(whole(t));
  const ties = sum(
    counted.map((ballot) => {
      const tiers = [...ballot.says, { length: options.length - ballot.says.flat().length }];
      return sum(tiers.map(({ length }) => cubed(length))).times(ballot.weight);
    }),
  );
  const middle = weight.times(m.plus(one)).times(half);
  const squares = sum([...sums.values()].map((all) => all.minus(middle).times(all.minus(middle))));
  const divisor = weight.times(weight).times(cubed(options.length)).minus(weight.times(ties));
  const measures = {
    mean_rank: scores,
    kendall_w: divisor.equals(zero) ? null : whole(12).times(squares).over(divisor),
  };
  const groups = [...new Set(counted.map(({ group }) => group))].filter((group) => group !== '').sort();
  if (groups.length >= 2) {
    const of = new Map(
      groups.map((group) => {
        const own = counted.filter((ballot) => ballot.group === group);
        return [group, sum(own.map((ballot) => ballot.weight)).equals(zero) ? null : rankSums(own, options)];
      }),
    );
    measures.kendall_tau_b = new Map(
      groups.flatMap((a, i) => groups.slice(i + 1).map((b) => [`${a}|${b}`, tauB(options, of.get(a), of.get(b))])),
    );
  }
  return { ...byScore(scores, params, counted.length > 0, -1), measures };
}

function tauB(options, x, y) {
  if (!x || !y) return null;
  let [agreeing, inX, inY] = [0, 0, 0];
  options.forEach((a, i) => {
    for (const b of options.slice(0, i)) {
      const [byX, byY] = [x, y].map((ranks) => ranks.get(a).compare(ranks.get(b)));
      agreeing += byX * byY;
      inX += Math.abs(byX);
      inY += Math.abs(byY);
    }
  });
  return inX && inY ? agreeing / Math.sqrt(inX * inY) : null;
}

export function pairwise_comparison({ counted, options, params }) {
  const wins = square(options, () => zero);
  const win = (a, b, weight) => wins.get(a).set(b, wins.get(a).get(b).plus(weight));
  for (const { says, weight } of counted)
    for (const { kind, two } of says) {
      win(...two, kind === 'tie' ? weight.times(half) : weight);
      if (kind === 'tie') win(two[1], two[0], weight.times(half));
    }
  if (params.model === 'bradley_terry') return bradleyTerry({ counted, options, params }, wins);
  const won = (option) => sum([...wins.get(option).values()]);
  const lost = (option) => sum(options.filter((other) => other !== option).map((other) => wins.get(other).get(option)));
  const rate = (option) =>
    whole(100)
      .times(won(option).plus(one))
      .over(won(option).plus(lost(option)).plus(whole(2)));
  return {
    ...byScore(new Map(options.map((option) => [option, rate(option)])), params, counted.length > 0),
    stats: new Map(options.map((option) => [option, { wins: won(option), losses: lost(option) }])),
  };
}

/** Numbers as fractions of what decimals tell apart, so that places can be found as everywhere else. */
const decimals = (value) =>
  Math.abs(value) <= 1e-9 ? zero : new Fraction(BigInt(Math.round(value * 2 ** 50)), 2n ** 50n);

function bradleyTerry({ counted, options, params }, wins) {
  const prior = read(params.prior ?? 0).times(half);
  const won = square(options, (a, b) => wins.get(a).get(b).plus(prior).toNumber());
  const reaches = (from) => {
    const reached = new Set([from]);
    for (const a of reached) for (const [b, number] of won.get(a)) if (number > 0) reached.add(b);
    return reached.size === options.length;
  };
  const estimable = options.every(reaches);
  if (!estimable) {
    const none = new Map(options.map((option) => [option, null]));
    return { ...byScore(none, params, counted.length > 0), estimable };
  }
  const ability = abilities(options, won);
  const sorted = [...options].sort((a, b) => ability.get(b) - ability.get(a));
  const tied = new Map();
  sorted.forEach((option, i) => {
    const before = sorted[i - 1];
    const ties = i > 0 && ability.get(before) - ability.get(option) <= 1e-9;
    tied.set(option, ties ? tied.get(before) : decimals(ability.get(option)));
  });
  const scores = new Map(options.map((option) => [option, tied.get(option)]));
  const result = byScore(scores, params, counted.length > 0);
  return { ...result, scores: new Map([...scores].map(([option, score]) => [option, score.toNumber()])), estimable };
}

/**
 * Until "for each option, its wins equal the sum over others of (comparisons with it) x probability": one option after the
 * other takes the ability with which that holds for it (Zermelo's iteration, in the faster form of Newman 2023).
 */
function abilities(options, won) {
  const strength = new Map(options.map((option) => [option, 1]));
  for (let moved = Infinity, tries = 0; moved > 1e-14 && tries < 1e6; ++tries) {
    moved = 0;
    for (const a of options) {
      let [above, below] = [0, 0];
      for (const b of options) {
        if (a === b) continue;
        const both = strength.get(a) + strength.get(b);
        above += (won.get(a).get(b) * strength.get(b)) / both;
        below += won.get(b).get(a) / both;
      }
      if (options.length < 2) continue;
      moved = Math.max(moved, Math.abs(Math.log(above / below / strength.get(a))));
      strength.set(a, above / below);
    }
  }
  const logs = options.map((option) => Math.log(strength.get(option)));
  const mean = logs.reduce((all, each) => all + each, 0) / logs.length;
  return new Map(options.map((option, i) => [option, logs[i] - mean]));
}
