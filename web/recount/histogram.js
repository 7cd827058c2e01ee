// What is shown of a number question: its result without the figures that could reveal an answer, and its sheet.

import { whole } from './methods/count.js';
import { exact, own } from './numbers.js';
import { say } from './outcomes.js';

/** @typedef {import('./methods/count.js').Result} Result */
/** @typedef {import('./replay.js').Item} Item */

/** Changes the result. @param {Item} item @param {Result} result @param {{limit: number, is_closed?: boolean, is_group?: boolean, round?: import('./replay.js').Round}} scope */
export function withholdNumbers({ method, options }, result, { limit, is_closed, is_group, round }) {
  if (method !== 'number') return;
  const is_too_few = Number(result.turnout.counted) < limit,
    stats = own(result.stats, options[0].id) ?? {};
  if (is_too_few) Object.assign(result, { scores: { [options[0].id]: null }, answers_needed: limit });
  if (is_too_few || is_group) for (const name of ['stats', 'bins']) delete result[name];
  if (!is_closed) for (const name of ['mean', 'total']) delete stats[name];
  if (stats.total === undefined || !result.stats) delete result.sensitive;
  else if (round?.public_stats && round.public_stats !== JSON.stringify(result.stats)) result.sensitive = true;
  else if (round?.withheld_totals?.includes(String(stats.total))) result.sensitive = true;
}

/** @param {{from?: string, below?: string}} bin @param {boolean} is_whole */
function binName({ from, below }, is_whole) {
  if (below === undefined) return from === undefined ? say('bin_all') : say('bin_from', { from });
  if (from === undefined) return say('bin_below', { to: below });
  if (!is_whole) return say('bin_until', { from, to: below });
  const to = String(exact(below).minus(whole(1)));
  return to === String(from) ? say('bin_single', { from }) : say('bin_range', { from, to });
}

/** The possible answers between the quartiles, or the two around them if there is none. @param {string} q1 @param {string} q3 @param {number} decimals */
function middleHalf(q1, q3, decimals) {
  const steps = 10 ** decimals,
    low = -exact(q1).times(whole(-steps)).floor(),
    high = exact(q3).times(whole(steps)).floor(),
    [from, to] = (low <= high ? [low, high] : [high, low]).map((end) => String(exact(`${end}/${steps}`)));
  return say('number_middle', { from, to });
}

/** @param {Item} item @param {Result} result */
export function numberSheet({ options: [{ id, text }], params }, result) {
  const { median = null, q1, q3, mean, total } = own(result.stats, id) ?? {},
    needed = result.answers_needed,
    notes = needed
      ? [say('number_needs_answers', { needed })]
      : median === null
        ? []
        : [middleHalf(q1, q3, Number(params.decimals ?? 0)), say('number_answers', { n: result.turnout.counted })];
  /** @type {{id: string, value: string, notes: object[]}[]} */
  const ranges = (result.bins ?? []).map((/** @type {any} */ bin, /** @type {number} */ at) => ({
    ...{ id: `bin:${at + 1}`, value: bin.count },
    notes: [binName(bin, !params.decimals)],
  }));
  const filled = ranges.map(({ value }) => String(value) !== '0'),
    bins = ranges.slice(filled.indexOf(true), filled.lastIndexOf(true) + 1),
    headline =
      text === '#' ? say('number_median_only', { median }) : say('number_median', { median, unit: { options: [id] } });
  const columns = Object.entries({
    ...{ median, quartiles: { from: q1, to: q3 } },
    ...{ mean, total, answers: result.turnout.counted },
  }).filter(([, cell]) => cell !== undefined);
  const remarks = result.sensitive ? [say(total === undefined ? 'number_sums_withheld' : 'number_sums_private')] : [];
  const tables = [
    {
      caption: 'result',
      heads: columns.map(([head]) => say(head)),
      rows: [[id, ...columns.map(([, cell]) => cell)]],
      remarks,
    },
    { caption: 'answers_by_range', heads: [say('answers')], rows: bins.map((bin) => [bin.id, bin.value]) },
  ];
  return {
    says: median === null ? notes : [headline, ...notes],
    lines: [{ id, value: median, notes }, ...bins],
    tables: median === null ? [] : tables,
  };
}
