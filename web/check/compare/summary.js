// What the comparison keeps of a verified log, and which logs it leaves out. Pure.

import { toNumber } from '../../shared/numbers.js';

/** @typedef {import('../../shared/wire.js').T} T */
/**
 * @typedef {object} Standing
 * @property {string} id
 * @property {T} text
 * @property {number | null} rank null if the option is annulled
 * @property {number | null} share from 0 to 1
 * @property {boolean} adopted
 * @property {boolean} is_carried it came from an earlier vote, so its id says nothing outside its workshop
 */
/** @typedef {{problem: string, entry?: number}} Problem the key of a message, and the first wrong entry of an altered log */
/** @typedef {{voters: number, plan: any}} Served what the server adds from `comparison.json`, because the recount has no plan */
/**
 * @typedef {object} Vote the official round of a closed vote with options
 * @property {string} id
 * @property {T} title
 * @property {string} method
 * @property {string} rules equal for votes with the same method and parameters
 * @property {number} ballots
 * @property {number} voters 0 if nobody knows the total
 * @property {Standing[]} options annulled ones last
 */
/**
 * @typedef {object} Projects
 * @property {number} count
 * @property {Record<string, number> | null} by_status also has `overdue`; null until the plan is tracked
 * @property {import('../../shared/wire.js').Cost | null} cost
 * @property {import('../../shared/wire.js').Cost} [approved_cost]
 * @property {number} uncosted
 * @property {string} money
 */
/**
 * @typedef {object} Summary
 * @property {string} code
 * @property {T} title
 * @property {boolean} is_sample
 * @property {number} created seconds since 1970
 * @property {number} entries
 * @property {boolean} is_proven
 * @property {number} unproven_updates
 * @property {number | null} participants as in the documents; only the server supplies it
 * @property {Vote[]} votes
 * @property {T[]} open_votes their titles
 * @property {string} priorities the id of the vote that adopted the plan's objectives; '' if there is none
 * @property {Projects | null} projects null unless the server gave the plan
 */

/** @param {Summary} workshop @returns {'proven' | 'unproven'} */
export const verificationOf = ({ is_proven }) => (is_proven ? 'proven' : 'unproven');

export const STATUSES = ['done', 'in-progress', 'not-started', 'dropped'];

/** @param {import('../../shared/wire.js').Item} item @param {import('../../shared/wire.js').Tally[]} tallies @param {string[]} carried @returns {Vote[]} */
function voteOf(item, tallies, carried) {
  const round = item.rounds?.find((one) => one.round === (item.stands ?? item.round)),
    tally = tallies.find((one) => one.item === item.id && one.round === round?.round),
    result = tally?.result;
  if (round?.status !== 'closed' || round.void || !tally || !result?.turnout.counted || item.method === 'sheets')
    return [];
  const base = item.form?.shares ? toNumber(result.base.value) : 0,
    adopted = result.decision?.is === 'opinion' ? [] : (result.decision?.options ?? []);
  const isCarried = (/** @type {string} */ id) => carried.includes(`${item.id}/${id}`);
  /** @type {Standing[]} */
  const options = [];
  for (const tier of result.ranking) {
    const rank = options.length + 1;
    for (const { id, text } of item.options ?? []) {
      if (![tier].flat().includes(id) || round.void_options?.[id]) continue;
      const share = base > 0 ? toNumber(result.scores[id] ?? 0) / base : null;
      options.push({ id, text, rank, share, adopted: adopted.includes(id), is_carried: isCarried(id) });
    }
  }
  for (const { id, text } of item.options ?? [])
    if (round.void_options?.[id])
      options.push({ id, text, rank: null, share: null, adopted: false, is_carried: isCarried(id) });
  const { id, title, method = '', params = {} } = item,
    { ballots } = tally,
    voters = tally.attendance?.of ?? 0;
  return options.length === 0
    ? []
    : [{ id, title, method, rules: JSON.stringify([method, params]), ballots, voters, options }];
}

/** The same projects as on the plan page. @param {any} plan @param {string} today as in "2028-03-15" @returns {Projects} */
function projectsOf(plan, today) {
  /** @type {{status?: string, by?: string, void?: boolean, planned?: boolean}[]} */
  const all = plan.objectives.flatMap((/** @type {any} */ objective) => objective.projects),
    followed = all.filter((one) => !one.void && (one.planned || one.status)),
    by_status = Object.fromEntries([...STATUSES, 'overdue'].map((name) => [name, 0]));
  for (const { status = 'not-started', by } of followed) {
    by_status[status] += 1;
    if (by && by < today.slice(0, by.length) && status !== 'done' && status !== 'dropped') by_status.overdue += 1;
  }
  return {
    count: followed.length,
    by_status: plan.tracked ? by_status : null,
    cost: plan.current_cost ?? null,
    approved_cost: plan.approved_cost,
    uncosted: plan.uncosted ?? 0,
    money: plan.money ?? '',
  };
}

/**
 * @param {import('../examine.js').Examined} examined
 * @param {Served | undefined} served
 * @param {string} today
 * @returns {Summary | Problem}
 */
export function summarise({ end, finding, workshop, tallies = [], overview }, served, today) {
  if (end === 'bad-code' || end === 'bad-key') return { problem: 'compare_bad_anchor' };
  if (finding?.newer) return { problem: 'compare_newer' };
  if (finding?.fault?.what === 'code') return { problem: 'compare_other_code' };
  if (finding?.fault?.entry) return { problem: 'compare_altered_at', entry: finding.fault.entry };
  if (finding?.verdict === 'altered') return { problem: 'compare_altered' };
  if (end !== 'done' || !finding || !workshop || !overview) return { problem: 'compare_no_log' };
  return {
    code: workshop.code,
    title: workshop.title,
    is_sample: workshop.sample,
    created: finding.created,
    entries: finding.entries,
    is_proven: finding.verdict === 'sound',
    unproven_updates: finding.unproven_updates,
    participants: served?.voters ?? null,
    // The winner of a runoff is already adopted in the vote that it settles.
    votes: workshop.items
      .filter(({ runoff_of }) => !runoff_of)
      .flatMap((item) => voteOf(item, tallies, overview.carried)),
    open_votes: workshop.items.filter(({ status }) => status === 'open').map(({ title }) => title),
    priorities: served?.plan.item ?? overview.priorities,
    projects: served ? projectsOf(served.plan, today) : null,
  };
}

/**
 * Of several logs of one workshop, a proven one is preferred, then the longest, then the first.
 * @param {Summary[]} all @returns {Summary[]} one for each workshop, the oldest first
 */
export function withoutRepeats(all) {
  const best = [...all].sort((a, b) => Number(b.is_proven) - Number(a.is_proven) || b.entries - a.entries);
  const isFirst = (/** @type {Summary} */ one) =>
    best.find(({ code, created }) => code === one.code && created === one.created) === one;
  return all.filter(isFirst).sort((a, b) => a.created - b.created);
}
