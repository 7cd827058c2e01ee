// From a list of ballots to those that count, each with its content and its weight.
import { one, read, sum, whole, zero } from './fraction.js';
import { has } from './lists.js';
import { answerOf } from './number.js';
import { sheetsOf } from './sheets.js';
import { termsOf } from './words.js';

class Invalid extends Error {}

const isObject = (value) => typeof value === 'object' && value !== null && !Array.isArray(value);

function need(holds) {
  if (!holds) throw new Invalid();
}

function known(option, options) {
  need(typeof option === 'string' && options.includes(option));
  return option;
}

/** Members of an object of options, each a whole number, as a map; `fits` says what else a value must be. */
function numbers(object, options, fits) {
  if (object === undefined) return new Map();
  need(isObject(object));
  return new Map(
    Object.entries(object).map(([option, value]) => {
      need(Number.isInteger(value) && fits(value));
      return [known(option, options), value];
    }),
  );
}

function approvals(ballot, options) {
  const list = ballot.approve ?? [];
  need(Array.isArray(list) && ballot.approve !== null);
  for (const option of list) known(option, options);
  need(new Set(list).size === list.length);
  return list;
}

function points(ballot, options, fits) {
  const given = numbers(ballot.points, options, fits);
  return new Map([...given].filter(([, value]) => value !== 0));
}

const totalOf = (given) => [...given.values()].reduce((all, value) => all + value, 0);

function ranking(ballot, options, { strict = false, max_ranked }) {
  const list = ballot.ranking ?? [];
  need(Array.isArray(list) && ballot.ranking !== null);
  const tiers = list.map((entry) => (Array.isArray(entry) ? entry : [entry])).filter((tier) => tier.length > 0);
  const ranked = tiers.flat();
  for (const option of ranked) known(option, options);
  need(new Set(ranked).size === ranked.length);
  need(!strict || tiers.every((tier) => tier.length === 1));
  need(ranked.length <= (max_ranked ?? Infinity));
  return tiers;
}

/** The points that a ballot of a budget gives to projects. */
function projectPoints(ballot, options, params) {
  if (params.ballot === 'points') return points(ballot, options, (value) => value >= 0 && value <= 1e9);
  if (params.ballot !== 'ranking') return new Map(approvals(ballot, options).map((project) => [project, 1]));
  const max_ranked = params.max_ranked ?? options.length;
  const tiers = ranking(ballot, options, { strict: true, max_ranked });
  return new Map(tiers.map(([project], place) => [project, max_ranked - place]));
}

function pairs(ballot, options) {
  const alone = ['winner', 'loser', 'tie', 'skip'].some((member) => member in ballot);
  if (!alone && !('pairs' in ballot)) return [];
  need(!(alone && 'pairs' in ballot) && (alone || Array.isArray(ballot.pairs)));
  const seen = new Set();
  const judged = (alone ? [ballot] : ballot.pairs).map((pair) => {
    need(isObject(pair));
    const kinds = ['winner', 'tie', 'skip'].filter((member) => member in pair);
    need(kinds.length === 1 && 'winner' in pair === 'loser' in pair);
    const [kind] = kinds;
    const two = kind === 'winner' ? [pair.winner, pair.loser] : pair[kind];
    need(Array.isArray(two) && two.length === 2);
    for (const option of two) known(option, options);
    const name = JSON.stringify([...two].sort());
    need(two[0] !== two[1] && !seen.has(name));
    seen.add(name);
    return { kind, two };
  });
  return judged.filter(({ kind }) => kind !== 'skip');
}

const onScale = (params) => (value) => value >= params.min && value <= params.max;
const scores = (ballot, options, params) => numbers(ballot.scores, options, onScale(params));

function matrix(ballot, options, { axes }) {
  if (ballot.scores === undefined) return new Map();
  need(isObject(ballot.scores));
  const given = Object.entries(ballot.scores).map(([option, byAxis]) => {
    need(isObject(byAxis));
    for (const [id, value] of Object.entries(byAxis)) {
      const axis = axes.find((each) => each.id === id);
      need(axis && Number.isInteger(value) && onScale(axis)(value));
    }
    return [known(option, options), new Map(Object.entries(byAxis))];
  });
  return new Map(given.filter(([, byAxis]) => byAxis.size > 0));
}

/** What a ballot says, by method; what is empty says nothing. */
const readers = {
  plurality(ballot, options) {
    return ballot.choice == null ? [] : [known(ballot.choice, options)];
  },
  approval(ballot, options, { min = 0, max }) {
    const list = approvals(ballot, options);
    need(list.length === 0 || (list.length >= (min ?? 0) && list.length <= (max ?? Infinity)));
    return list;
  },
  dots(ballot, options, { dots, cap, use_all = false }) {
    const given = points(ballot, options, (value) => value >= 0 && value <= (cap ?? Infinity));
    need(totalOf(given) <= dots && !(use_all && given.size > 0 && totalOf(given) < dots));
    return given;
  },
  allocation(ballot, options, { total, exact = true }) {
    const given = points(ballot, options, (value) => value >= 0);
    need(given.size === 0 || (exact ? totalOf(given) === total : totalOf(given) <= total));
    return given;
  },
  quadratic(ballot, options, { credits, negative = false }) {
    const votes = points(ballot, options, (value) => value >= 0 || negative);
    need([...votes.values()].reduce((all, value) => all + BigInt(value) ** 2n, 0n) <= BigInt(credits));
    return votes;
  },
  majority_judgment: (ballot, options, { grades }) => scores(ballot, options, { min: 0, max: grades.length - 1 }),
  priority_matrix: matrix,
  pairwise_comparison: pairs,
  number: (ballot, options, params) => answerOf(ballot, params, need),
  words: (ballot, options, params) => termsOf(ballot, params, need),
  sheets: (ballot, options, params) => sheetsOf(ballot, options, params, need),
};
for (const method of ['pb_greedy', 'pb_mes']) readers[method] = projectPoints;
for (const method of ['qa_upvotes', 'seq_pav', 'seq_phragmen']) readers[method] = approvals;
for (const method of ['score', 'agreement', 'delphi', 'star']) readers[method] = scores;
for (const method of ['borda', 'condorcet', 'schulze', 'ranked_pairs', 'irv', 'stv', 'concordance'])
  readers[method] = ranking;

/** The ballots of a list that are cast, and how they stand: what they say, their group and weight, and the turnout. */
export function cast({ method, options, params }, list) {
  const last = new Map(list.filter(({ voter }) => voter).map((ballot) => [ballot.voter, ballot]));
  const isLast = (ballot) => !ballot.voter || last.get(ballot.voter) === ballot;
  const those = list.filter(isLast);
  const weights = params.group_weights ?? {};
  const isShare = params.group_mode === 'share';
  const number = { ballots: 0n, empty: 0n, invalid: 0n, counted: 0n };
  const counted = [];
  for (const ballot of those) {
    const n = BigInt(ballot.n ?? 1);
    const weight = read(ballot.weight ?? 1);
    number.ballots += n;
    let says;
    try {
      says = readers[method](ballot, options, params);
      need(weight.compare(zero) >= 0 && !(isShare && !has(weights, ballot.group)));
    } catch (error) {
      if (!(error instanceof Invalid)) throw error;
      number.invalid += n;
      continue;
    }
    const isBlank = (says.size ?? says.length) === 0;
    number[isBlank ? 'empty' : 'counted'] += n;
    if (!isBlank && n > 0n)
      counted.push({
        says,
        voter: ballot.voter,
        before: ballot.before,
        group: ballot.group ?? '',
        weight: weight.times(whole(n)),
      });
  }
  const factors = new Map();
  for (const group of new Set(counted.map((ballot) => ballot.group))) {
    const together = sum(counted.filter((ballot) => ballot.group === group).map(({ weight }) => weight));
    const own = has(weights, group) ? read(weights[group]) : one;
    factors.set(group, !isShare ? own : together.equals(zero) ? zero : own.over(together));
  }
  for (const ballot of counted) ballot.weight = ballot.weight.times(factors.get(ballot.group));

  const all = sum(counted.map(({ weight }) => weight));
  const turnout = { ...number, weight: all };
  const superseded = list.filter((ballot) => !isLast(ballot));
  if (superseded.length > 0) turnout.superseded = superseded.reduce((n, ballot) => n + BigInt(ballot.n ?? 1), 0n);
  if (params.eligible != null) {
    turnout.turnout = whole(number.ballots).over(whole(params.eligible));
    const quorum = read(params.quorum ?? 0),
      must_exceed = params.quorum_rule === 'more_than' && quorum.compare(whole(0n)) > 0;
    turnout.quorum_met = turnout.turnout.compare(quorum) >= Number(must_exceed);
  }
  return { counted, turnout };
}
