// The methods of counting-rules.txt in which votes move on: irv and stv.
import { Fraction, one, sum, whole, zero } from './fraction.js';
import { last } from './lists.js';
import { byScore, tiersBy } from './places.js';

const tiny = new Fraction(1n, 100_000_000n); // votes of meek that differ by less are tied

/** The options of `among` with the fewest votes (`way` 1) or the most (-1), and all that tie with them. */
function atEnd(votes, among, way, tolerance = zero) {
  const end = among.reduce((a, b) => (way * votes.get(b).compare(votes.get(a)) < 0 ? b : a));
  const isTied = (option) => {
    const apart = votes.get(option).minus(votes.get(end));
    const distance = apart.compare(zero) < 0 ? zero.minus(apart) : apart;
    return tolerance.equals(zero) ? distance.equals(zero) : distance.compare(tolerance) < 0;
  };
  return among.filter(isTied);
}

/** One of the tied, by `order` or `backward`: who goes out (`way` 1), or who comes first (-1). */
function settled(tied, way, { tie_break }, past, options, tolerance) {
  let left = tied;
  if (tie_break === 'backward')
    for (const votes of [...past].reverse()) if (left.length > 1) left = atEnd(votes, left, way, tolerance);
  const inOrder = options.filter((option) => left.includes(option));
  return way === 1 ? last(inOrder) : inOrder[0];
}

/** Most votes first, ties settled. */
function inOrder(votes, among, params, past, options, tolerance) {
  const ordered = [];
  for (let rest = among; rest.length > 0; rest = rest.filter((option) => option !== last(ordered)))
    ordered.push(settled(atEnd(votes, rest, -1, tolerance), -1, params, past, options, tolerance));
  return ordered;
}

/** A ballot's tiers, up to the first of several options where `exhaust` ends it there. */
function tiersThatCount(tiers, { equal_ranks }) {
  const end = equal_ranks === 'exhaust' ? tiers.findIndex((tier) => tier.length > 1) : -1;
  return end < 0 ? tiers : tiers.slice(0, end);
}

const shown = (options, votes) => new Map(options.map((option) => [option, votes.get(option)]));
const nothingCounted = (options) => ({
  ...byScore(new Map(options.map((option) => [option, zero])), {}, false),
  scores: new Map(),
  rounds: [],
});

export function irv({ counted, options, params, weight }) {
  if (counted.length === 0) return nothingCounted(options);
  const ballots = counted.map((ballot) => ({ ...ballot, says: tiersThatCount(ballot.says, params) }));
  const votesOf = (still) => {
    const votes = new Map(options.map((option) => [option, zero]));
    for (const ballot of ballots) {
      const tier = ballot.says.map((each) => each.filter((option) => still.includes(option))).find((t) => t.length > 0);
      for (const option of tier ?? [])
        votes.set(option, votes.get(option).plus(ballot.weight.over(whole(tier.length))));
    }
    return votes;
  };
  const hasEnded = (votes, still) =>
    still.length === 1 ||
    still.some(
      (a) =>
        votes
          .get(a)
          .times(whole(2))
          .compare(sum([...votes.values()])) > 0,
    );

  const rounds = [];
  const past = [];
  const out = [];
  let still = options;
  for (;;) {
    const votes = votesOf(still);
    past.push(votes);
    const round = { votes: shown(still, votes), exhausted: weight.minus(sum([...votes.values()])) };
    rounds.push(round);
    if (hasEnded(votes, still)) break;
    const lowest = atEnd(votes, still, 1);
    if (params.tie_break === 'none' && lowest.length > 1) {
      round.tied = lowest;
      break;
    }
    round.eliminated = settled(lowest, 1, params, past, options);
    out.unshift(round.eliminated);
    still = still.filter((option) => option !== round.eliminated);
  }
  if (params.tie_break === 'none') {
    const winners = everyCourse(options, votesOf, hasEnded);
    const tie = winners.length > 1 ? { options: winners, seats: 1 } : null;
    return { scores: new Map(), winners, ranking: [], tie, rounds };
  }
  const votes = last(past);
  const ranking = [...tiersBy(still, (a, b) => votes.get(b).compare(votes.get(a))), ...out.map((option) => [option])];
  return { scores: new Map(), winners: ranking[0], ranking, tie: null, rounds };
}

/** Options that together have fewer votes than the next one are all eliminated before it, in whatever order. */
function hopelessAmong(still, votes) {
  const sorted = [...still].sort((a, b) => votes.get(a).compare(votes.get(b)));
  const below = (end) => sum(sorted.slice(0, end).map((option) => votes.get(option)));
  let end = sorted.length - 1;
  while (end > 0 && below(end).compare(votes.get(sorted[end])) >= 0) end -= 1;
  return sorted.slice(0, end);
}

/** The winners of every order of eliminating tied options. What follows depends only on the options that remain. */
function everyCourse(options, votesOf, hasEnded) {
  const winners = new Set();
  const seen = new Set();
  const next = [options];
  while (next.length > 0) {
    const still = next.pop();
    const name = still.join('\n');
    if (seen.has(name) || still.every((option) => winners.has(option))) continue;
    seen.add(name);
    const votes = votesOf(still);
    if (hasEnded(votes, still)) {
      winners.add(atEnd(votes, still, -1)[0]);
      continue;
    }
    const hopeless = hopelessAmong(still, votes);
    const choices = hopeless.length > 0 ? [hopeless] : atEnd(votes, still, 1).map((lowest) => [lowest]);
    for (const out of choices) next.push(still.filter((option) => !out.includes(option)));
  }
  return options.filter((option) => winners.has(option));
}

export function stv(vote) {
  const { counted, options, params } = vote;
  if (counted.length === 0) return nothingCounted(options);
  const course = params.variant === 'meek' ? meek(vote) : gregory(vote);
  const { elected, hopeful, out, votes, ...told } = course;
  const ranking = elected.map((option) => [option]);
  for (let rest = hopeful; rest.length > 0; rest = rest.filter((option) => !last(ranking).includes(option)))
    ranking.push(atEnd(votes, rest, -1, params.variant === 'meek' ? tiny : zero));
  ranking.push(...out.map((option) => [option]));
  return { scores: new Map(), winners: elected, ranking, tie: null, ...told };
}

function quotaOf({ weight, params }, seats) {
  if (params.quota === 'hare') return weight.over(whole(seats));
  const share = weight.over(whole(seats + 1));
  return params.quota === 'hb' ? share : whole(share.floor() + 1n);
}

const finest = 2n ** 6144n; // the largest denominator of a transfer value

/** wigm and scottish. A ballot's value lies with options: a map from option to its part. */
function gregory(vote) {
  const { counted, options, params, weight } = vote;
  const seats = params.seats ?? 1;
  const quota = quotaOf(vote, seats);
  const reaches = (votes) => votes.compare(quota) >= (params.quota === 'hb' ? 1 : 0);
  const [elected, out, rounds, past, waiting] = [[], [], [], [], []];
  let hopeful = options;
  const votes = new Map(options.map((option) => [option, zero]));
  const ballots = counted.map((ballot) => ({
    tiers: tiersThatCount(ballot.says, params),
    weight: ballot.weight,
    lies: new Map(),
  }));
  const moveOn = ({ tiers, weight: w, lies }, value) => {
    const tier = tiers.map((each) => each.filter((option) => hopeful.includes(option))).find((t) => t.length > 0);
    for (const option of tier ?? []) {
      const part = value.over(whole(tier.length));
      lies.set(option, (lies.get(option) ?? zero).plus(part));
      votes.set(option, votes.get(option).plus(part.times(w)));
    }
  };
  for (const ballot of ballots) moveOn(ballot, one);
  const handOn = (from, change) => {
    for (const ballot of ballots) {
      const value = ballot.lies.get(from);
      if (!value) continue;
      ballot.lies.delete(from);
      moveOn(ballot, change(value));
    }
  };

  for (;;) {
    past.push(new Map(votes));
    const round = {
      votes: shown(
        options.filter((option) => !out.includes(option)),
        votes,
      ),
      exhausted: weight.minus(sum([...votes.values()])),
    };
    rounds.push(round);
    const electAll = (those) => {
      for (const option of inOrder(votes, those, params, past, options).slice(0, seats - elected.length)) {
        elected.push(option);
        hopeful = hopeful.filter((other) => other !== option);
        if (votes.get(option).compare(quota) > 0) waiting.push(option);
        round.elected = [...(round.elected ?? []), option];
      }
    };
    electAll(hopeful.filter((option) => reaches(votes.get(option))));
    if (elected.length < seats && hopeful.length <= seats - elected.length) electAll(hopeful);
    if (elected.length === seats || hopeful.length === 0) break;

    if (waiting.length > 0) {
      const largest = atEnd(votes, waiting, -1);
      const from = params.tie_break === 'backward' ? settled(largest, -1, params, past, options) : largest[0];
      waiting.splice(waiting.indexOf(from), 1);
      const factor = votes.get(from).minus(quota).over(votes.get(from));
      const cut = (value) => {
        const steps = params.variant === 'scottish' ? 100_000n : value.below > finest ? finest : value.below;
        return new Fraction(value.times(whole(steps)).floor(), steps);
      };
      votes.set(from, quota);
      handOn(from, (value) => cut(value.times(factor)));
      round.transferred = from;
    } else {
      const lowest = settled(atEnd(votes, hopeful, 1), 1, params, past, options);
      hopeful = hopeful.filter((option) => option !== lowest);
      out.unshift(lowest);
      votes.set(lowest, zero);
      handOn(lowest, (value) => value);
      round.eliminated = lowest;
    }
  }
  return { elected, hopeful, out, votes, quota, rounds };
}

const unit = 10n ** 40n; // meek reckons with forty decimals

function meek({ counted, options, params, weight }) {
  const seats = params.seats ?? 1;
  const [elected, out, rounds, past] = [[], [], [], []];
  let hopeful = options;
  const keeps = new Map(options.map((option) => [option, unit]));
  const ballots = counted.map((ballot) => ({ tiers: tiersThatCount(ballot.says, params), weight: ballot.weight }));

  const distribute = () => {
    const held = new Map(options.map((option) => [option, 0n]));
    for (const { tiers, weight: w } of ballots) {
      let value = (unit * w.above) / w.below;
      for (const tier of tiers) {
        const those = tier.filter((option) => !out.includes(option));
        if (those.length === 0 || value === 0n) continue;
        const part = value / BigInt(those.length);
        for (const option of those) {
          const kept = (part * keeps.get(option)) / unit;
          held.set(option, held.get(option) + kept);
          value -= kept;
        }
      }
    }
    return held;
  };

  for (;;) {
    let held, quota, above;
    for (;;) {
      held = distribute();
      quota = [...held.values()].reduce((all, each) => all + each, 0n) / BigInt(seats + 1);
      above = hopeful.filter((option) => held.get(option) - quota > unit / 10n ** 24n);
      const surplus = elected.reduce((all, option) => all + held.get(option) - quota, 0n);
      if (above.length > 0 || surplus < unit / 10n ** 9n) break;
      for (const option of elected) {
        const kept = held.get(option) > 0n ? (keeps.get(option) * quota) / held.get(option) : keeps.get(option);
        keeps.set(option, kept < unit ? kept : unit);
      }
    }
    const votes = new Map([...held].map(([option, value]) => [option, new Fraction(value, unit)]));
    past.push(votes);
    const standing = options.filter((option) => !out.includes(option));
    const round = {
      votes: new Map(standing.map((option) => [option, votes.get(option).toNumber()])),
      exhausted: weight.minus(sum([...votes.values()])).toNumber(),
      quota: new Fraction(quota, unit).toNumber(),
    };
    rounds.push(round);
    const before = elected.length;
    const electAll = (those) => {
      elected.push(...inOrder(votes, those, params, past, options, tiny));
      hopeful = hopeful.filter((option) => !elected.includes(option));
    };
    electAll(above);
    if (elected.length < seats && hopeful.length <= seats - elected.length) electAll(hopeful);
    if (elected.length > before) round.elected = elected.slice(before);
    if (elected.length >= seats || hopeful.length === 0) return { elected, hopeful, out, votes, rounds };
    if (elected.length > before) continue;
    round.eliminated = settled(atEnd(votes, hopeful, 1, tiny), 1, params, past, options, tiny);
    hopeful = hopeful.filter((option) => option !== round.eliminated);
    out.unshift(round.eliminated);
  }
}
