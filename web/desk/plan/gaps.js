// What a funder may miss in the plan. Pure.

import { toNumber } from '../../shared/numbers.js';
import { FIRST_INDICATOR, STRATEGY, indicatorIds, partsOf, rowIds } from './outline.js';

/** @typedef {import('./outline.js').Values} Values */
/** @typedef {{name: string, sections: {target: string, number?: string}[]}} Gap */

export const GOVERNANCE = 'governance';

/** @param {Values} values @param {{target: string, sign?: T}} owner @returns {(string | false)[]} */
function indicatorGaps(values, owner) {
  return indicatorIds(values, owner).flatMap((id) => {
    const has = (/** @type {string} */ field) => `${owner.target}:indicator/${id}/${field}` in values,
      is_given = id === FIRST_INDICATOR && !!owner.sign;
    if (is_given && !has('baseline') && !has('target')) return [];
    return [
      !is_given && !has('name') && 'indicator_name',
      !has('target') && !has('target_date') && 'target',
      has('target') && !has('baseline') && 'baseline',
      !has('source') && 'source',
    ];
  });
}

/** @param {Values} values @param {import('./outline.js').Project} project @returns {(string | false)[]} */
function projectGaps(values, { target, by, cost, funding }) {
  const start = values[`${target}:start`],
    list = `${target}:funding`;
  return [
    !start && 'start',
    !!start && !!by && start > by && 'late_start',
    !cost && 'cost',
    toNumber(funding.needed.above) > toNumber(funding.requested) && 'funding',
    rowIds(values, list).some((id) => !values[`${list}/${id}/amount`] || !values[`${list}/${id}/source`]) && 'funder',
  ];
}

/** @param {import('./outline.js').Outline} outline @param {Values} values @returns {Gap[]} each kind once, with where it is */
export function gapsOf(outline, values) {
  const lacks = (/** @type {string} */ field) => !values[`${STRATEGY}:${field}`] && field,
    strategy = { target: STRATEGY };
  /** @type {[Gap['sections'][0], (string | false)[]][]} */
  const found = [
    [strategy, [!outline.vision && lacks('vision'), lacks('background'), ...indicatorGaps(values, strategy)]],
  ];
  for (const part of partsOf(outline)) {
    const own = 'projects' in part ? [!values[`${part.target}:risks`] && 'risks'] : projectGaps(values, part);
    found.push([
      part,
      [indicatorIds(values, part).length === 0 && 'indicator', ...own, ...indicatorGaps(values, part)],
    ]);
  }
  found.push([{ target: GOVERNANCE }, [lacks('governance')]]);
  return [...new Set(found.flatMap(([, names]) => names))].flatMap((name) =>
    name ? [{ name, sections: found.filter(([, names]) => names.includes(name)).map(([section]) => section) }] : [],
  );
}
