// The method star of counting-rules.txt.
import { sum, whole, zero } from './fraction.js';
import { last } from './lists.js';
import { byScore } from './places.js';

/** The weight of the ballots for which a test holds. */
const weightOf = (counted, test) => sum(counted.filter(({ says }) => test(says)).map(({ weight }) => weight));

export function star({ counted, options, params, weight }) {
  const stars = new Map(
    options.map((option) => [
      option,
      sum(counted.map(({ says, weight: each }) => each.times(whole(says.get(option) ?? 0)))),
    ]),
  );
  const { ranking } = byScore(stars, {}, true);
  if (counted.length === 0) return { scores: stars, winners: [], ranking, tie: null, rounds: [] };
  const preferring = (a, b) => weightOf(counted, (says) => (says.get(a) ?? 0) > (says.get(b) ?? 0));
  const beats = (a, b) => preferring(a, b).compare(preferring(b, a)) > 0;
  const fullMarks = new Map(
    options.map((option) => [option, weightOf(counted, (says) => says.get(option) === params.max)]),
  );

  /** Of the tied those with the largest number of something, or the smallest (`way` -1). */
  const most = (tied, number, way = 1) => {
    const end = tied.reduce((a, b) => (way * number(b).compare(number(a)) > 0 ? b : a));
    return tied.filter((option) => number(option).compare(number(end)) === 0);
  };
  const finalists = [];
  for (const tier of ranking) {
    let tied = tier;
    const places = 2 - finalists.length;
    while (places > 0 && tied.length > places) {
      const losses = (option) => whole(tied.filter((other) => beats(other, option)).length);
      let worst = most(tied, losses);
      if (tied.length - worst.length < places) worst = most(worst, (option) => fullMarks.get(option), -1);
      if (tied.length - worst.length < places) worst = [last(worst)];
      tied = tied.filter((option) => !worst.includes(option));
    }
    if (places > 0) finalists.push(...tied);
  }
  const [a, b] = options.filter((option) => finalists.includes(option));
  const out = options.filter((option) => !finalists.includes(option));
  const rounds = [{ votes: stars, exhausted: zero, ...(out.length > 0 ? { eliminated: out } : {}) }];
  let order = finalists;
  if (b !== undefined) {
    const [forA, forB] = [preferring(a, b), preferring(b, a)];
    rounds.push({
      votes: new Map([
        [a, forA],
        [b, forB],
      ]),
      exhausted: weight.minus(forA).minus(forB),
    });
    const steps = [
      [forA, forB],
      [stars.get(a), stars.get(b)],
      [fullMarks.get(a), fullMarks.get(b)],
    ];
    const decides = steps.map(([one, other]) => one.compare(other)).find((difference) => difference !== 0) ?? 1;
    order = decides > 0 ? [a, b] : [b, a];
  }
  const rest = ranking.map((tier) => tier.filter((option) => out.includes(option))).filter((tier) => tier.length > 0);
  return {
    scores: stars,
    winners: [order[0]],
    ranking: [...order.map((option) => [option]), ...rest],
    tie: null,
    rounds,
  };
}
