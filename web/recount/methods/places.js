// From scores to a ranking, winners and a tie. Scores are a map from option to fraction or null, in ballot-paper order.
import { last } from './lists.js';

/** Tiers of options by what `compare` makes of two, the best first; options within a tier keep their order. */
export function tiersBy(options, compare) {
  const tiers = [];
  for (const option of [...options].sort(compare)) {
    if (tiers.length === 0 || compare(last(tiers)[0], option) !== 0) tiers.push([]);
    last(tiers).push(option);
  }
  return tiers;
}

/** Winners and tie from tiers; `hasScore` is false for options that never win. */
export function fromTiers(ranking, { seats = 1, tie_break = 'none' }, anyCounted, hasScore = () => true) {
  const winners = [];
  let tie = null;
  let left = anyCounted ? (seats ?? 1) : 0;
  for (const tier of ranking) {
    if (left <= 0 || !hasScore(tier[0])) break;
    if (tier.length > left) tie = { options: tier, seats: left };
    winners.push(...(tier.length > left && tie_break === 'order' ? tier.slice(0, left) : tier));
    left -= tier.length;
  }
  return { winners, ranking, tie };
}

/** The whole of it for methods that rank by a score; `turn` is -1 where the lowest is the best. */
export function byScore(scores, params, anyCounted, turn = 1) {
  const compare = (a, b) => {
    const [one, other] = [scores.get(a), scores.get(b)];
    if (one === null || other === null) return Number(one === null) - Number(other === null);
    return turn * other.compare(one);
  };
  const ranking = tiersBy(scores.keys(), compare);
  return { scores, ...fromTiers(ranking, params, anyCounted, (option) => scores.get(option) !== null) };
}

/** Tiers from a relation without cycles: those that nobody is above, then the same among the rest. */
export function tiersOf(options, isAbove) {
  const tiers = [];
  for (let rest = options; rest.length > 0;) {
    const first = rest.filter((option) => !rest.some((other) => isAbove(other, option)));
    tiers.push(first);
    rest = rest.filter((option) => !first.includes(option));
  }
  return tiers;
}
