// What a set of ballots means, by plain arithmetic that is only meant for the rooms in rooms.mjs. Nothing here comes from the server.

/** @typedef {{ids: string[], ballots: any[], params: any, chosen?: string[]}} Cast `ballots`: without blank ones */
/**
 * @typedef {object} Entry what a chart says about one option
 * @property {number | null} value as printed; null if there is none
 * @property {number[]} [merit] decides the order, compared element by element; the value by default
 * @property {number} [among_equals] orders options of one rank, before the ballot's order does
 * @property {number} [support] what its bar's length is proportional to; the value by default
 * @property {string} [word] printed in place of the value
 * @property {{low: number, middle: number, high: number}} [people] by their rating
 * @property {string} [direction] what is said about those ratings, if that is beyond doubt
 * @property {{x: number, y: number}} [point] as shares of the two scales
 * @property {number} [cost]
 */
/**
 * @typedef {object} Count
 * @property {Entry[]} entries in the order of the ballot
 * @property {'bars' | 'scale' | 'diverging' | 'plane'} [chart] bars by default; on a scale, `support` is a share of the axis
 * @property {string[]} [winners] if not the one option with the most merit
 * @property {RegExp} [unit] what the chart must call its values
 * @property {RegExp} [note] what the chart must say if a longer bar comes after a shorter one
 * @property {boolean} [unranked]
 */

const DIRECTIONS = {
  agreement: ['All agree', 'Most agree', 'All disagree', 'Most disagree', 'Mostly neutral'],
  rating: ['All rated it high', 'Most rated it high', 'All rated it low', 'Most rated it low', 'Mostly middle ratings'],
};

export const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);
const mean = (numbers) => (numbers.length > 0 ? sum(numbers) / numbers.length : null);
const ascending = (numbers) => [...numbers].sort((a, b) => a - b);
const ratingsOf = (ballots, id) => ballots.map(({ scores }) => scores[id]).filter((rating) => rating !== undefined);
const approvalsOf = (ballots, id) => ballots.filter(({ approve }) => approve.includes(id)).length;

/** @param {(ballot: any, id: string) => number} worth @returns {(cast: Cast) => Count} */
const added =
  (worth) =>
  ({ ids, ballots }) => ({ entries: ids.map((id) => ({ value: sum(ballots.map((ballot) => worth(ballot, id))) })) });

export const approvals = added(({ approve }, id) => Number(approve.includes(id)));
export const points = added((ballot, id) => ballot.points[id] ?? 0);
export const borda = added(({ ranking }, id) => ranking.length - 1 - ranking.indexOf(id));

export function choices(cast) {
  const { entries } = added(({ choice }, id) => Number(choice === id))(cast),
    [over, under] = (cast.params.majority ?? '0/1').split('/').map(Number),
    has_majority = entries.some(({ value }) => value * under > over * cast.ballots.length);
  return { entries, ...(!has_majority && { winners: [] }) };
}

export function winRates({ ids, ballots }) {
  const all = ballots.flatMap(({ pairs }) => pairs),
    times = (side, id) => all.filter((pair) => pair[side] === id).length;
  return {
    entries: ids.map((id) => ({
      value: (100 * (times('winner', id) + 1)) / (times('winner', id) + times('loser', id) + 2),
    })),
  };
}

/** @param {number[]} ratings @param {number} centre of the scale @param {string[]} words */
function spreadOf(ratings, centre, [all_high, most_high, all_low, most_low, neutral]) {
  const [low, middle, high] = [-1, 0, 1].map(
      (side) => ratings.filter((one) => Math.sign(one - centre) === side).length,
    ),
    share = (people) => people / ratings.length;
  const [, direction] =
    [
      [share(high) === 1, all_high],
      [share(low) === 1, all_low],
      [share(high) >= 0.75, most_high],
      [share(low) >= 0.75, most_low],
      [share(middle) >= 0.75, neutral],
      [share(low) >= 0.4 && share(high) >= 0.4, 'Divided'],
    ].find(([applies]) => applies) ?? [];
  return { people: { low, middle, high }, direction };
}

const means =
  (words) =>
  ({ ids, ballots, params: { min, max } }) => ({
    chart: 'diverging',
    entries: ids
      .map((id) => ratingsOf(ballots, id))
      .map((ratings) => ({ value: mean(ratings), ...spreadOf(ratings, (min + max) / 2, words) })),
  });

export const score = means(DIRECTIONS.rating);
export const agreement = means(DIRECTIONS.agreement);

/** The lower middle grade decides. Where it is equal, it is taken away and the next one decides. */
export function grades({ ids, ballots, params }) {
  const entries = ids.map((id) => {
    const given = ratingsOf(ballots, id),
      left = ascending(given),
      merit = given.map(() => left.splice(Math.ceil(left.length / 2) - 1, 1)[0]);
    const spread = spreadOf(given, (params.grades.length - 1) / 2, DIRECTIONS.rating);
    return { value: merit[0], word: params.grades[merit[0]].en, merit, ...spread };
  });
  return { chart: 'diverging', entries };
}

/** The chart shows medians, and the means decide the order. */
export function medians({ ids, ballots, params: { min, max } }) {
  const entries = ids.map((id) => {
    const given = ascending(ratingsOf(ballots, id));
    if (given.length === 0) return { value: null };
    const value = mean([given[(given.length - 1) >> 1], given[given.length >> 1]]);
    return { value, merit: [mean(given)], support: (value - min) / (max - min) };
  });
  return { chart: 'scale', entries };
}

export function matrix({ ids, ballots, params: { axes } }) {
  const entries = ids.map((id) => {
    const given = ratingsOf(ballots, id);
    if (given.length === 0) return { value: null };
    const both = axes.map((axis) => mean(given.map((rating) => rating[axis.id]))),
      [y, x] = axes.map(({ min, max }, at) => (both[at] - min) / (max - min));
    return { value: sum(both), point: { x, y } };
  });
  return { chart: 'plane', entries };
}

/** A tie in the runoff goes to more stars, and then to the order of the ballot. */
export function star({ ids, ballots }) {
  const stars = (id) => sum(ratingsOf(ballots, id)),
    [first, second] = [...ids].sort((a, b) => stars(b) - stars(a)),
    lead = sum(ballots.map(({ scores }) => Math.sign(scores[first] - scores[second]))),
    finalists = lead >= 0 ? [second, first] : [first, second];
  return {
    note: /went to a runoff/,
    entries: ids.map((id) => ({ value: stars(id), merit: [finalists.indexOf(id), stars(id)] })),
  };
}

/** No room has a cycle, so the three Condorcet methods agree. */
export function headToHead({ ids, ballots }) {
  const beats = (a, b) => sum(ballots.map(({ ranking }) => Math.sign(ranking.indexOf(b) - ranking.indexOf(a)))) > 0;
  return {
    unit: /Head-to-head wins/i,
    entries: ids.map((id) => ({ value: ids.filter((other) => beats(id, other)).length })),
  };
}

export function meanRanks({ ids, ballots }) {
  const entries = ids
    .map((id) => mean(ballots.map(({ ranking }) => ranking.indexOf(id) + 1)))
    .map((value) => ({ value, merit: [-value], support: (ids.length - value) / (ids.length - 1) }));
  return { chart: 'scale', entries };
}

/** For one seat. Of those with the fewest votes, the last on the ballot goes out. A round with one option is no contest. */
export function runoff({ ids, ballots }) {
  const entries = new Map();
  for (let left = ids, round = 1; ; round++) {
    const votes = left.map(
      (id) => ballots.filter(({ ranking }) => ranking.find((each) => left.includes(each)) === id).length,
    );
    left.forEach((id, at) =>
      entries.set(id, { value: left.length > 1 ? votes[at] : entries.get(id).value, merit: [round, votes[at]] }),
    );
    if (2 * Math.max(...votes) > ballots.length) return { entries: ids.map((id) => entries.get(id)) };
    left = left.filter((_, at) => at !== votes.lastIndexOf(Math.min(...votes)));
  }
}

/** @param {Cast} cast @param {number} places */
const mostApproved = ({ ids, ballots, chosen }, places) =>
  chosen ?? [...ids].sort((a, b) => approvalsOf(ballots, b) - approvalsOf(ballots, a)).slice(0, places);

/** The elected come first, in the order of their election. The method does not rank the others. */
export function committee(cast) {
  const winners = mostApproved(cast, cast.params.seats);
  const entries = cast.ids.map((id) => {
    const value = approvalsOf(cast.ballots, id);
    return { value, merit: winners.includes(id) ? [1, -winners.indexOf(id)] : [0, 0], among_equals: value };
  });
  return { winners, entries, note: /shared proportionally/ };
}

export function budget(cast) {
  const { winners, entries } = committee({ ...cast, params: { seats: 2 } }),
    costs = cast.ids.map((id) => cast.params.costs[id]);
  return {
    winners,
    note: /while enough money is left|can still pay/,
    unranked: true,
    entries: entries.map((entry, at) => ({ ...entry, cost: costs[at] })),
  };
}
