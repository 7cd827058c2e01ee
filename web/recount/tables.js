// The tables that pages and documents show of a result, by its form.

import { median, sum, variance } from './methods/count.js';
import { exact, own } from './numbers.js';
import { names, say } from './outcomes.js';

/** A scale with more values is shown in ten classes. */
const SCALE_COLUMNS_MAX = 21;

/** @typedef {import('./outcomes.js').Outcomes} Outcomes */
/** @typedef {[head: unknown, cell: (id: string) => unknown]} Column a head that is a string is a message key */
/** @typedef {{caption: string, heads: unknown[], rows: unknown[][], remarks: unknown[]}} Table */

/** @param {Outcomes} outcomes @param {string} caption @param {Column[]} columns @param {unknown[]} [remarks] @returns {Table} */
const table = ({ ids }, caption, columns, remarks = []) => ({
  caption,
  heads: columns.map(([head]) => (typeof head === 'string' ? say(head) : head)),
  rows: ids.map((id) => [id, ...columns.map(([, cell]) => cell(id) ?? null)]),
  remarks,
});

/** @param {Outcomes} outcomes @param {string} head @param {string} [name] in the option's statistics @returns {Column} */
const statistic = ({ stats }, head, name = head) => [head, (id) => own(stats(id), name)];

/** @param {Outcomes} outcomes */
function sums(outcomes) {
  const { params, stats } = outcomes,
    has_weight = outcomes.result.turnout.weight !== '0',
    is_ability = params.model === 'bradley_terry';
  /** @type {Column[]} */
  const columns = [[is_ability ? 'ability' : outcomes.unit, outcomes.score]];
  if (outcomes.has_shares && (params.majority_of ?? 'cast') === 'cast')
    columns.push(['share', (id) => ({ share: String(outcomes.share(id)) })]);
  if (params.confidence && has_weight)
    columns.push(['interval', (id) => ({ from: stats(id).low, to: stats(id).high, share: true })]);
  if (params.report_mean && has_weight) columns.push(statistic(outcomes, 'mean'));
  if (outcomes.unit === 'wins' && !is_ability)
    columns.push(statistic(outcomes, 'won', 'wins'), statistic(outcomes, 'lost', 'losses'));
  return [table(outcomes, 'result', columns)];
}

/** How many gave each rating: numbers from the lowest, grades from the best. @param {Outcomes} outcomes */
function distribution(outcomes) {
  const { low, high, params } = outcomes,
    size = high - low + 1,
    width = size <= SCALE_COLUMNS_MAX ? 1 : Math.ceil(size / 10);
  /** @type {Column[]} */
  const columns = Array.from({ length: Math.ceil(size / width) }, (_, at) => {
    const from = low + at * width,
      to = Math.min(high, from + width - 1);
    return [
      params.grades ? { text: params.grades[from] } : from === to ? from : { from, to },
      (id) => String(sum([...outcomes.ratings(id)].flatMap(([value, n]) => (value >= from && value <= to ? n : [])))),
    ];
  });
  return params.grades ? table(outcomes, 'grades_given', columns.reverse()) : table(outcomes, 'ratings_given', columns);
}

/** @param {Outcomes} outcomes */
function ratings(outcomes) {
  const { measures } = outcomes.result;
  /** @type {Column[]} */
  const columns = [
    statistic(outcomes, 'mean'),
    ['median', (id) => median(outcomes.ratings(id))?.toString()],
    [
      'deviation',
      (id) => {
        const squared = variance(outcomes.ratings(id));
        return squared && Math.sqrt(squared.toNumber());
      },
    ],
    ['agreement', outcomes.direction],
  ];
  if (measures) columns.push(['consensus_measure', (id) => measures[id].consensus], ['rwg', (id) => measures[id].rwg]);
  return [table(outcomes, 'result', [...columns, statistic(outcomes, 'raters', 'n')]), distribution(outcomes)];
}

/** @param {Outcomes} outcomes */
function estimates(outcomes) {
  const { stats, result } = outcomes;
  /** @type {Column[]} */
  const columns = [
    statistic(outcomes, 'median'),
    ['quartiles', (id) => (stats(id).q1 === null ? null : { from: stats(id).q1, to: stats(id).q3 })],
    statistic(outcomes, 'mean'),
    ['consensus', (id) => say(stats(id).consensus ? 'yes' : 'no')],
  ];
  if (result.shift) columns.push(['median_shift', (id) => result.shift[id].median_shift]);
  return [table(outcomes, 'result', [...columns, statistic(outcomes, 'raters', 'n')])];
}

/** @param {Outcomes} outcomes */
function matrix(outcomes) {
  /** @type {{id: string, name?: unknown}[]} */
  const axes = outcomes.params.axes;
  /** @type {Column[]} */
  const means = axes.map((axis) => [{ text: axis.name ?? axis.id }, (id) => outcomes.stats(id)[axis.id]]);
  /** @type {Column[]} */
  const sides = axes.map((_, at) => ['side', (id) => outcomes.sides(id)[at]]);
  return [table(outcomes, 'result', [...means, ...sides, [outcomes.unit, outcomes.score]])];
}

/** @param {Outcomes} outcomes */
function headToHead(outcomes) {
  const { pairwise } = outcomes.result;
  /** @type {Column[]} */
  const columns = [['place', (id) => outcomes.positions.get(id)]];
  if (outcomes.unit === 'duels') columns.push(['duels', outcomes.score]);
  /** @type {Column[]} */
  const rivals = outcomes.ids.map((rival) => [
    say('against', { with: { options: [rival] } }),
    (id) => own(pairwise[id], rival),
  ]);
  return [table(outcomes, 'result', columns), ...(pairwise ? [table(outcomes, 'duels_table', rivals)] : [])];
}

/** @param {Outcomes} outcomes */
function transfers(outcomes) {
  const { result, has_runoff } = outcomes;
  /** @type {{votes: Record<string, unknown>, exhausted: unknown, eliminated?: string | string[]}[]} */
  const rounds = result.rounds;
  /** @type {Column[]} */
  const columns = rounds.map(({ votes }, at) => [
    has_runoff ? ['points', 'runoff_votes'][at] : say('count_round', { n: at + 1 }),
    (id) => own(votes, id),
  ]);
  /** @param {string} id */
  function ending(id) {
    if (result.winners.includes(id)) return say(outcomes.is_final ? 'wins_place' : 'would_win');
    const n = rounds.findIndex(({ eliminated }) => names(eliminated, id)) + 1;
    return n > 0 ? say('out_in', { n }) : null;
  }
  const remarks = result.quota === undefined ? [] : [say('quota', { n: result.quota })],
    made = table(outcomes, 'rounds_table', [...columns, ['ending', ending]], remarks);
  if (rounds.length > 0)
    made.rows.push(['', ...rounds.map(({ exhausted }) => exhausted), say(has_runoff ? 'no_preference' : 'exhausted')]);
  return [made];
}

/** @param {Outcomes} outcomes @param {string[]} [funded] if some that the count funded were annulled */
function budget(outcomes, funded) {
  const { params, result } = outcomes,
    spent = funded ? funded.reduce((all, id) => all.plus(exact(params.costs[id])), exact(0)) : exact(result.spent),
    limit = exact(params.budget);
  /** @type {Column[]} */
  const columns = [
    [
      params.money === undefined ? 'cost' : say('cost_in', { money: { text: params.money } }),
      (id) => String(exact(params.costs[id])),
    ],
    [outcomes.unit, outcomes.score],
    ['ending', outcomes.funded],
  ];
  return [
    table(outcomes, 'result', columns, [
      say('spent_of', { n: String(spent), of: String(limit) }),
      say('money_left', { n: String(limit.minus(spent)) }),
    ]),
  ];
}

/** @param {Outcomes} outcomes @param {string[]} [funded] of a budget with annulled projects: the others @returns {Table[]} */
export function tablesOf(outcomes, funded) {
  const { result, unit, score } = outcomes;
  switch (outcomes.form) {
    case 'sums':
    case 'words':
      return sums(outcomes);
    case 'ratings':
      return ratings(outcomes);
    case 'grades':
      return [
        table(outcomes, 'result', [
          ['grade', outcomes.grade],
          ['agreement', outcomes.direction],
        ]),
        distribution(outcomes),
      ];
    case 'estimates':
      return estimates(outcomes);
    case 'matrix':
      return matrix(outcomes);
    case 'duels':
      return headToHead(outcomes);
    case 'rounds':
      return transfers(outcomes);
    case 'budget':
      return budget(outcomes, funded);
    case 'committee':
      return [
        table(outcomes, 'result', [
          ['ending', outcomes.chosen],
          [unit, score],
        ]),
      ];
    case 'concordance': {
      const n = result.measures.kendall_w;
      return [table(outcomes, 'result', [['mean_rank', score]], n === null ? [] : [say('kendall_w', { n })])];
    }
    case 'sheets':
    case 'histogram': // histogram.js has its tables
      return [];
  }
}
