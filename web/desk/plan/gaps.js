// What a funder may miss in the plan. Pure.

import { FIRST, partsOf } from './register.js';

/** @import {Project, Register} from '../../shared/register_types.d.ts' */
/** @typedef {{name: string, sections: {id: string, number?: string}[]}} Gap */

/** @param {import('./register.js').Owner} owner @returns {(string | false)[]} */
const indicatorGaps = (owner) =>
  owner.indicators.flatMap(({ id, name, kind, baseline, baseline_words, targets, source }) => {
    const has_baseline = baseline !== undefined || baseline_words !== '';
    if ('sign' in owner && id === FIRST && !has_baseline && targets.length === 0) return [];
    return [
      !Object.values(name).some(Boolean) && 'indicator_name',
      targets.length === 0 && 'target',
      kind === 'level' && targets.length > 0 && !has_baseline && 'baseline',
      !source && 'source',
    ];
  });

/** @param {Project} project @returns {(string | false)[]} */
const projectGaps = ({ start, by, cost, funding, sources }) => [
  !start && 'start',
  !!start && !!by && start > by && 'late_start',
  !cost && 'cost',
  Number(funding.needed.above) > Number(funding.requested) && 'funding',
  sources.some(({ name, amount }) => !name || Number(amount) === 0) && 'funder',
];

/** @param {Register} register @returns {Gap[]} each kind once, with where it is */
export function gapsOf(register) {
  const { strategy } = register;
  /** @type {[Gap['sections'][0], (string | false)[]][]} */
  const found = [
    [
      strategy,
      [
        !strategy.voted_vision && !strategy.vision && 'vision',
        !strategy.background && 'background',
        ...indicatorGaps(strategy),
      ],
    ],
  ];
  for (const part of partsOf(register)) {
    if ('status' in part ? part.status === 'dropped' : part.dropped_by_room) continue;
    const own = 'projects' in part ? [!part.risks && 'risks'] : projectGaps(part);
    found.push([part, [part.indicators.length === 0 && 'indicator', ...own, ...indicatorGaps(part)]]);
  }
  found.push([{ id: 'governance' }, [!strategy.governance && 'governance']]);
  return [...new Set(found.flatMap(([, names]) => names))].flatMap((name) =>
    name ? [{ name, sections: found.filter(([, names]) => names.includes(name)).map(([section]) => section) }] : [],
  );
}
