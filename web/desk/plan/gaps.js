// What a funder may miss in the plan. Pure.

import { FIRST, partsOf } from './register.js';

/** @import {Project, Register} from '../../shared/register_types.d.ts' */
/** @typedef {{name: string, sections: {id: string, number?: string}[]}} Gap */

/** What a funder notices first, in that order. The other gaps follow. */
export const MAIN_GAPS = [
  'project',
  'excess',
  'open_cost',
  'cost',
  'funding',
  'lead',
  'deadline',
  'late_start',
  'indicator',
  'target',
  'idle_year',
];

/** @param {import('./register.js').Owner} owner @returns {(string | false)[]} */
const indicatorGaps = (owner) =>
  owner.indicators.flatMap(({ id, name, kind, baseline, baseline_words, targets, source }) => {
    const has_baseline = baseline !== undefined || baseline_words !== '';
    if ('sign' in owner && id === FIRST && !has_baseline && targets.length === 0)
      return [owner.indicators.length === 1 && 'target'];
    return [
      !Object.values(name).some(Boolean) && 'indicator_name',
      targets.length === 0 && 'target',
      kind === 'level' && targets.length > 0 && !has_baseline && 'baseline',
      !source && 'source',
    ];
  });

/** @param {Project} project @returns {(string | false)[]} */
const projectGaps = ({ lead, start, by, cost, funding, sources }) => [
  !Object.values(lead).some(Boolean) && 'lead',
  !by && 'deadline',
  !!cost && !cost.upto && 'open_cost',
  !!cost && Number(funding.requested) > Number(funding.needed.upto ?? funding.needed.above) && 'excess',
  !start && 'start',
  !!start && !!by && start > by && 'late_start',
  !cost && 'cost',
  Number(funding.needed.above) > Number(funding.requested) && 'funding',
  sources.some(({ name, amount }) => !name || Number(amount) === 0) && 'funder',
];

/** @param {Project} project */
const isActive = ({ planned, status }) => planned && status !== 'dropped';

/** Whether every project ends before the plan's last year. @param {Register} register */
function endsIdle({ strategy, objectives }) {
  const projects = objectives.flatMap((one) => one.projects).filter(isActive);
  return projects.length > 0 && projects.every(({ by }) => by && by.slice(0, 4) < strategy.end.slice(0, 4));
}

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
        endsIdle(register) && 'idle_year',
        ...indicatorGaps(strategy),
      ],
    ],
  ];
  for (const part of partsOf(register)) {
    if ('status' in part ? part.status === 'dropped' : part.dropped_by_room) continue;
    const own =
      'projects' in part ? [!part.projects.some(isActive) && 'project', !part.risks && 'risks'] : projectGaps(part);
    found.push([part, [part.indicators.length === 0 && 'indicator', ...own, ...indicatorGaps(part)]]);
  }
  found.push([{ id: 'governance' }, [!strategy.governance && 'governance']]);
  const all = found.flatMap(([, names]) => names);
  return [...new Set([...MAIN_GAPS.filter((name) => all.includes(name)), ...all])].flatMap((name) =>
    name ? [{ name, sections: found.filter(([, names]) => names.includes(name)).map(([section]) => section) }] : [],
  );
}
