// What the preview shows: an item as the server would report it, with made-up results of the right shape. Nothing is counted here. Pure.

import { words } from '#words/samples';
import { isSwot } from '../../shared/categories.js';
import { toNumber } from '../../shared/numbers.js';
import { firstValues, paramsOf } from '../editor/draft_rule.js';
import { purposeIn } from '../editor/purpose.js';
import { build, kindOfDraft, pickIn } from './item_draft.js';

/** @typedef {import('../../shared/wire.js').Item} Item */
/** @typedef {import('../../shared/wire.js').Lang} Lang */

/** The result layout and unit of each method, as in the server's table. A star marks scores that are shares of a whole. */
const FORMS = {
  sums: 'plurality:votes* approval:votes* qa_upvotes:votes* dots:points* allocation:points* borda:points quadratic:net_votes pairwise_comparison:wins',
  ratings: 'agreement:agreement score:ratings',
  grades: 'majority_judgment:grades',
  estimates: 'delphi:ratings',
  matrix: 'priority_matrix:total',
  duels: 'condorcet:duels ranked_pairs:places schulze:places',
  rounds: 'irv:votes stv:votes star:points',
  budget: 'pb_greedy:votes pb_mes:votes',
  committee: 'seq_pav:gain seq_phragmen:load',
  concordance: 'concordance:places',
  words: 'words:mentions',
  sheets: 'sheets:answers',
};
const VOTES = [10, 7, 4, 2, 8, 5, 3, 6, 9, 1];
const VOTERS = 23;
/** Mistakes that leave parameters which cannot be drawn. */
const UNDRAWABLE = ['min', 'max', 'dots', 'total', 'credits', 'grades', 'axes', 'steps', 'seats', 'max_words'];

/** @param {string} method @returns {Omit<import('../../shared/wire.js').Form, 'ballot'>} */
export function formOf(method) {
  for (const [result, methods] of Object.entries(FORMS)) {
    const [, unit, star] = new RegExp(`\\b${method}:(\\w+)(\\*?)`).exec(methods) ?? [];
    if (unit) return { result: /** @type {any} */ (result), unit, shares: star === '*' };
  }
  return { result: 'sums', unit: 'votes', shares: false };
}

/** The chart's layout, as the server would report it. @param {string} method @param {import('../../shared/wire.js').Params} params @param {number} options @returns {import('../../shared/wire.js').ChartLayout} */
export function chartLayoutOf(
  method,
  { grades, axes = [], model, min = 0, max = grades ? grades.length - 1 : 10 },
  options,
) {
  const { result, unit } = formOf(method);
  /** @type {Record<string, Partial<import('../../shared/wire.js').ChartLayout>>} */
  const layouts = {
    sums: unit !== 'wins' ? {} : model === 'bradley_terry' ? { unit: 'ability' } : { scale: [0, 100] },
    ratings: { kind: 'diverging', unit: 'mean', scale: [min, max] },
    grades: { kind: 'diverging', unit: 'grade', scale: [min, max] },
    estimates: { kind: 'range', unit: 'median', scale: [min, max] },
    matrix: axes.length > 1 ? { kind: 'plane' } : {},
    duels: { unit: 'duel_wins' },
    rounds: unit === 'votes' ? { unit: 'last_votes' } : {},
    committee: { unit: 'votes' },
    concordance: { unit: 'mean_rank', scale: [Math.max(2, options), 1] },
    words: { kind: 'terms' },
    sheets: { kind: 'none' },
  };
  return { kind: 'bars', unit, ranked: method === 'borda', ...layouts[result] };
}

/** @param {Lang} lang @param {string} key @returns {string[]} */
const samples = (lang, key) => (words[lang] ?? words.en)[key].split('|');

/** The draft as an open item. What is still empty gets a placeholder. @param {import('./item_draft.js').Draft} draft @returns {Item} */
export function previewItem(draft) {
  const { what, wrong } = build(draft),
    { lang } = draft.languages,
    kind = kindOfDraft(draft),
    pick = pickIn(draft.languages);
  const item = /** @type {Item} */ ({ title: '…', ...what, status: 'open', round: 1, revealed: true });
  if (item.kind !== 'vote') return item;
  const defaults = () =>
    paramsOf(kind, firstValues(kind, pick), { item: null, many: Infinity, pick, point: '' }).params;
  const blanks = samples(lang, 'sample_options').map((text, at) => ({ id: `${at + 1}`, text }));
  const params = wrong.some(({ at }) => UNDRAWABLE.includes(at))
      ? { ...item.params, ...defaults(), quorum: undefined }
      : item.params,
    options = item.options?.length === 0 ? blanks : item.options,
    chart = chartLayoutOf(draft.method, params ?? {}, options?.length ?? 0);
  return {
    ...item,
    form: { ballot: kind.ballot ?? 'choice', ...formOf(draft.method), chart },
    decides: purposeIn(draft.method, draft.value) !== 'poll',
    params,
    options,
  };
}

/** @param {Item} item @param {Lang} lang */
function wordResult({ as, params: { categories = [] } = {} }, lang) {
  const key = isSwot(categories) ? 'simulated_swot' : as === 'cards' ? 'simulated_ideas' : 'simulated_words',
    terms = samples(lang, key).slice(0, 10);
  /** @param {(at: number) => unknown} value */
  const byTerm = (value) => Object.fromEntries(terms.map((term, at) => [term, value(at)]));
  return {
    ranking: terms,
    scores: byTerm((at) => (as === 'cards' ? Math.max(1, 3 - at) : Math.ceil(12 / (at + 1)))),
    ...(categories.length > 0 && { categories: byTerm((at) => [categories[at % categories.length].id]) }),
  };
}

/** An option's figure and statistics, for layouts that have them. @param {Item} item @param {number} at @param {number} rank */
function figuresOf({ form, params = {}, options = [] }, at, rank) {
  const { grades, axes = [], min = 0, max = grades ? grades.length - 1 : 10 } = params;
  const liking = (/** @type {number} */ shift) => 0.2 + 0.065 * VOTES[(at + shift) % VOTES.length],
    onScale = (/** @type {number} */ share) => Math.round(min + (max - min) * Math.min(1, Math.max(0, share)));
  const marks = [-0.3, -0.15, -0.15, 0, 0, 0, 0, 0.15, 0.15, 0.3].map((spread) => onScale(liking(0) + spread));
  const distribution = Object.fromEntries(marks.map((mark) => [mark, marks.filter((each) => each === mark).length])),
    [q1, median, q3] = [marks[2], marks[4], marks[7]];
  const means = axes.map((axis, shift) => [
    axis.id,
    `${Math.round(10 * (axis.min + (axis.max - axis.min) * liking(3 * shift)))}/10`,
  ]);
  /** @type {Record<string, {value?: import('../../shared/wire.js').Cell, stats?: object}>} */
  const layouts = {
    ratings: { value: `${marks.reduce((sum, mark) => sum + mark)}/${marks.length}`, stats: { distribution } },
    grades: { value: { text: grades?.[median] ?? '' }, stats: { distribution } },
    estimates: { value: median, stats: { q1, median, q3 } },
    matrix: { value: means[0]?.[1], stats: Object.fromEntries(means) },
    duels: { value: options.length - rank },
    concordance: { value: rank },
  };
  return layouts[form?.result ?? ''] ?? {};
}

/** @param {Item} item @param {Lang} lang @returns {import('../../shared/wire.js').Tally} */
export function sampleTally(item, lang) {
  const { id, form, params = {} } = item,
    ids = (item.options ?? []).map((option) => option.id),
    votesOf = (/** @type {string} */ option) => VOTES[ids.indexOf(option) % VOTES.length];
  const ballots = ids.length > 0 ? ids.reduce((sum, option) => sum + votesOf(option), 0) : VOTERS,
    each = params.dots ?? params.total ?? 1,
    scores = Object.fromEntries(ids.map((option) => [option, each * votesOf(option)])),
    ranking = [...ids].sort((a, b) => scores[b] - scores[a]);
  const figures = ids.map((option, at) => figuresOf(item, at, ranking.indexOf(option) + 1));
  let left = toNumber(params.budget ?? 0);
  const bought =
    form?.result === 'budget'
      ? ranking.filter((option) => (left -= toNumber(params.costs?.[option] ?? 0)) >= 0)
      : undefined;
  const result = {
    scores,
    ranking,
    bought,
    winners: bought ?? ranking.slice(0, params.seats ?? 1),
    tie: null,
    base: { of: form?.unit ?? '', value: each * ballots },
    turnout: { ballots, empty: 0, invalid: 0, counted: ballots, weight: ballots },
    rounds: [{ votes: scores, exhausted: 0 }],
    stats: Object.fromEntries(ids.map((option, at) => [option, figures[at].stats])),
    ...(form?.result === 'words' && wordResult(item, lang)),
  };
  const lines = ids.map((option, at) => ({
    id: option,
    place: ranking.indexOf(option) + 1,
    value: figures[at].value ?? scores[option],
  }));
  return {
    item: id,
    round: 1,
    entry: 0,
    ballots,
    voters: ballots + 3,
    result: /** @type {any} */ (result),
    sheet: { lines },
  };
}

/** The message that makes the projector's page show an item. @param {Pick<import('../../shared/store.js').State, 'workshop' | 'stage' | 'join'>} state @param {Item} item @param {Lang} lang */
export function sampleWelcome({ workshop, stage: { theme, corner }, join }, item, lang) {
  const tally = item.kind === 'vote' ? sampleTally(item, lang) : undefined,
    voters = tally?.voters ?? VOTERS;
  const list = samples(lang, 'simulated_questions')
    .slice(0, 4)
    .map((text, at) => ({ question: at, text, state: 'approved', votes: VOTES[at] }));
  return {
    type: 'welcome',
    entry: 0,
    workshop: {
      ...workshop,
      sample: true,
      rehearsal: false,
      self_paced: false,
      items: [item],
      stage: {
        view: 'item',
        item: item.id,
        round: null,
        qr: false,
        frozen: false,
        questions: 'open',
        lang,
        theme,
        corner,
      },
    },
    tallies: tally ? [tally] : [],
    room: { connected: voters, here: voters, voters, voted: tally?.ballots ?? 0, item: item.id, saving: true },
    questions: { entry: 0, list, more: 0 },
    join,
  };
}
