// From an outcome to the next ballot: what a closed vote came to, as options that can be ticked and reworded, and the vote that takes them.
// What was decided is ticked already; between equals at the last place the program only asks. Pure.

import { categoriesOf } from '../../shared/categories.js';
import { standingRound } from '../../shared/result.js';
import { stacksOf } from '../../shared/stacks.js';
import { itemsInOrder, tallyOf } from '../../shared/store.js';
import { ELECTORATE, FIRST_QUESTION, hasCosts, kindOf } from '../editor/catalogue.js';
import { OPTIONS_MAX } from '../editor/draft.js';
import { firstValues, paramsOf, valuesOf } from '../editor/draft_rule.js';
import { derivedVote } from '../editor/derived_vote.js';
import { withSafeIds } from '../editor/ids.js';
import { definitionOf } from '../editor/item_definition.js';
import { reworded as inOneLanguage } from '../editor/revision.js';
import { isSameWording, spellingOf } from '../paste/spelling.js';
import { projectOptions } from '../projects/options.js';
import { sameForm } from '../../shared/same_form.js';
import { categoriesOfTerm, categoryLabel } from './categories.js';
import { isWaitingForOptions } from '../state/steps.js';
import { currentItem, hasBallots, isCarrying, outcomeKey, roundOf } from '../state/ui.js';

/** @typedef {import('../../shared/i18n.js').Words} Words */
/** @typedef {import('../../shared/wire.js').Option} Option */
/** @typedef {(text: T | undefined) => Words} Pick in the facilitator's language */
/**
 * @typedef {object} Outcome one thing that may go on
 * @property {string} id of an option, or the text that speaks for its stack
 * @property {string[]} options all that it stands for, as `from` names them
 * @property {Partial<Option> & {text: T}} option what goes along
 * @property {number} [count] ideas in the stack
 * @property {string[]} [said] the texts in the stack, as people wrote them
 * @property {boolean} [proposed] it is a project, on which nothing has been decided
 * @property {boolean} [categorised] its option's detail names its categories
 * @property {'in'|'tied'|'out'} is `tied`: with others for the last places
 */
/**
 * @typedef {object} Carry what the facilitator said by hand; all else follows from the outcome
 * @property {string} item whose outcome goes on
 * @property {number} round
 * @property {string} into the vote that takes it; '' for one that is made on the spot
 * @property {Record<string, {ticked?: boolean, text?: T, twice?: boolean}>} marks by outcome; `twice`: two tables work on it
 * @property {string[]} [left_out] categories whose ideas are not offered
 * @property {T} title of a vote that is made, and its rule
 * @property {string} method
 * @property {number | null} seats null: as many as fit the options
 * @property {boolean} meant somebody asked for it or changed something, or a vote waits for it: the next key puts it on the ballot, and else leads on
 * @property {number} tried how often it was to be put there
 */
/**
 * @typedef {Outcome & {ticked: boolean, text: T, twice: boolean, own: string[], asked: boolean}} Row `own`: the options on the ballot that it takes the place of; `asked`:
 * whether it comes along is still to be said
 */

/** Chosen: more than a phone shows with little scrolling is no ballot for a hall. */
const PLACES = 12;
/** The server's bound on all that the options of one item came from. */
const SOURCES_MAX = 200;

/** @param {State} state @param {Item} item @param {number} round @param {string[]} [left_out] categories @returns {{outcomes: Outcome[], places: number}} the first ones first; `places`: for how many the tied ones stand */
export function outcomesOf(state, item, round, left_out = []) {
  const result = tallyOf(state, item.id, round)?.result,
    record = roundOf(item, round);
  if (!result || record?.status !== 'closed' || record.void !== undefined) return { outcomes: [], places: 0 };
  if (item.form?.ballot === 'sheets') {
    const projects = projectOptions(item, result, record.void_options ?? {}, state.workshop);
    return { outcomes: projects.map((one) => ({ ...one, options: [one.id], is: 'in', proposed: true })), places: 0 };
  }
  return item.form?.ballot === 'texts'
    ? ideasOf(item, result, record.stacks, left_out)
    : optionsOf(item, result, record);
}

/** @param {Item} item @param {import('../../shared/wire.js').Result} result @param {string[][] | undefined} joined @param {string[]} left_out */
function ideasOf(item, result, joined, left_out) {
  const categorised = categoriesOf(item).length > 0;
  /** @param {string} term */
  const chosen = (term) => categoriesOfTerm(item, result, term).filter(({ id }) => !left_out.includes(id));
  const stacks = stacksOf(result, joined).filter(({ term }) => !categorised || chosen(term).length > 0),
    last = stacks[PLACES - 1]?.count,
    is_tied = stacks.length > PLACES && stacks[PLACES].count === last;
  /** @param {number} count @returns {Outcome['is']} */
  const fate = (count) => (count < (last ?? 0) ? 'out' : is_tied && count === last ? 'tied' : 'in');
  const outcomes = stacks.map(({ term, text, count, ideas }) => ({
    id: term,
    options: ideas.map((idea) => idea.term),
    option: categorised ? { text, detail: categoryLabel(chosen(term)) } : { text },
    ...(categorised && { categorised }),
    count,
    said: ideas.map((idea) => idea.text),
    is: fate(count),
  }));
  return { outcomes, places: is_tied ? PLACES - stacks.filter(({ count }) => fate(count) === 'in').length : 0 };
}

/** @param {Item} item @param {import('../../shared/wire.js').Result} result @param {import('../../shared/wire.js').Round} record */
function optionsOf(item, { decision, ranking }, { void_options = {} }) {
  const adopted = decision?.options ?? [],
    open = decision?.open ?? [];
  const known = new Map((item.options ?? []).map((option) => [option.id, option]));
  const order = new Set([...adopted, ...open, ...ranking.flat(), ...known.keys()]);
  /** @type {Outcome[]} */
  const outcomes = [...order].flatMap((id) => {
    const option = known.get(id);
    if (!option || void_options[id] !== undefined) return [];
    const { text, detail, image, answers } = option,
      more = { ...(detail ? { detail } : {}), ...(image ? { image } : {}), ...(answers ? { answers } : {}) };
    return {
      id,
      options: [id],
      option: { text, ...more },
      is: adopted.includes(id) ? 'in' : open.includes(id) ? 'tied' : 'out',
    };
  });
  return { outcomes, places: open.length > 0 ? (decision?.places ?? 0) : 0 };
}

/** The votes that can take options: the one that waits for them first, then those to come. @param {State} state @param {Item} item @returns {Item[]} */
export function ballotsFor(state, item) {
  const items = itemsInOrder(state),
    at = items.indexOf(item);
  const free = [...items.slice(at + 1), ...items.slice(0, Math.max(0, at))].filter(
    (other) =>
      other.kind === 'vote' &&
      other.status === 'waiting' &&
      other.form?.ballot !== 'texts' &&
      !other.in_favour &&
      other !== item &&
      !hasBallots(state, other),
  );
  const waits = (/** @type {Item} */ other) => other.carries === item.id;
  return [...free.filter(waits), ...free.filter((other) => !waits(other))];
}

/** Says so where it stands; nothing for all other items. @param {I18n} i18n @param {State} state @param {Item} item */
export const waitsWords = (i18n, state, item) =>
  isWaitingForOptions(item) && state.items[item.carries ?? '']
    ? i18n.t('waits_for', { title: i18n.pick(state.items[item.carries ?? '']?.title).text })
    : '';

/** Whether the rest of a long result is still on its way. What is cut must not become a ballot. @param {State} state @param {{item: string, round: number}} of */
export const isCut = (state, { item, round }) => tallyOf(state, item, round)?.short === true;

/** Whether a ballot has options from its outcome. @param {State} state @param {Item} item */
export function isCarried(state, item) {
  const round = standingRound(item);
  return itemsInOrder(state).some(({ options = [] }) =>
    options.some(({ from = [] }) => from.some((source) => source.item === item.id && source.round === round)),
  );
}

/** Whether the next step after a vote is to carry on: something was decided or is to be asked, and no ballot has it yet. @param {State} state @param {Item} item */
export function isToCarry(state, item) {
  if (item.kind !== 'vote' || item.status !== 'closed' || state.workshop?.self_paced) return false;
  const round = standingRound(item),
    votes = itemsInOrder(state);
  const is_done = isCarried(state, item);
  if (!is_done && isCut(state, { item: item.id, round })) return true;
  const { outcomes } = is_done ? { outcomes: [] } : outcomesOf(state, item, round);
  const waiting = votes.some(({ carries, status }) => carries === item.id && status === 'waiting');
  // A decision on the last item ends the agenda. A tie or a list of ideas still needs a vote.
  const is_decided = tallyOf(state, item.id, round)?.result?.decision?.is === 'adopted';
  if (is_decided && !waiting && votes[votes.length - 1] === item) return false;
  return outcomes.filter(({ is }) => is !== 'out').length >= 2 || (waiting && outcomes.length > 0);
}

/** The same for the next key: what was not wanted is not offered again, unless a vote that has no options asks for it. @param {State} state @param {import('../state/ui.js').Ui} ui */
export const carriesNext = (state, ui) => (/** @type {Item} */ item) => {
  const is_here = currentItem(state, ui) === item;
  return isToCarry(state, item) && !(is_here && (isCarrying(state, ui) || ui.passed === outcomeKey(item)));
};

/** @param {State} state @param {Item} item @returns {Carry} */
export function beginCarry(state, item) {
  const [first] = ballotsFor(state, item);
  return {
    item: item.id,
    round: standingRound(item),
    into: first?.id ?? '',
    marks: {},
    title: FIRST_QUESTION,
    method: 'dots',
    seats: null,
    meant: first?.carries === item.id,
    tried: 0,
  };
}

/** @param {State} state @param {Carry} carry @param {Pick} pick @returns {{rows: Row[], places: number}} `places` only while it is to be asked who gets them */
export function rowsOf(state, carry, pick) {
  const item = state.items[carry.item];
  if (!item) return { rows: [], places: 0 };
  const { outcomes, places } = outcomesOf(state, item, carry.round, carry.left_out),
    there = state.items[carry.into]?.options ?? [];
  const came = outcomes.map(({ options }) =>
    there.filter(({ from = [] }) =>
      from.some((source) => source.item === item.id && source.options.some((each) => options.includes(each))),
    ),
  );
  const again = came.some((own) => own.length > 0);
  const is_answered = again || outcomes.some(({ id, is }) => is === 'tied' && carry.marks[id]?.ticked !== undefined);
  const rows = outcomes.map((outcome, index) => {
    const mark = carry.marks[outcome.id] ?? {};
    const same = there.filter(
      ({ text, from }) =>
        !from && isSameWording(spellingOf(pick(text).text), spellingOf(pick(outcome.option.text).text)),
    );
    const own = came[index].length > 0 ? came[index] : same.slice(0, 1),
      [first] = own;
    return {
      ...outcome,
      own: own.map(({ id }) => id),
      text: mark.text ?? (first && !isOlder(outcome, pick(first.text).text, pick) ? first.text : outcome.option.text),
      ticked: mark.ticked ?? (first !== undefined || (!again && outcome.is === 'in')),
      twice: mark.twice === true && own.length === 0,
      asked: !is_answered && outcome.is === 'tied',
    };
  });
  return { rows, places: is_answered ? 0 : places };
}

/**
 * A vote between the equal ones alone, for the places that are left: the same question again.
 * @param {State} state @param {Carry} carry @param {Pick} pick @returns {Partial<Carry>}
 */
export function runOff(state, carry, pick) {
  const { rows, places } = rowsOf(state, carry, pick),
    { title, params } = state.items[carry.item];
  return {
    into: '',
    title,
    // Only a single-choice vote can require a majority.
    method: places > 1 && params?.majority === undefined ? 'approval' : 'plurality',
    seats: places,
    marks: Object.fromEntries(rows.map(({ id, asked }) => [id, { ...carry.marks[id], ticked: asked }])),
  };
}

/**
 * The tie-break that these ticks amount to: some of the options tied for the last places go on, and no more than there are places.
 * @param {State} state @param {Carry} carry @param {Pick} pick
 * @returns {string[] | null} the chosen options; null if there is nothing new to record
 */
export function tieBreakOf(state, carry, pick) {
  const decision = tallyOf(state, carry.item, carry.round)?.result?.decision,
    earlier = decision?.tie_break;
  if (!decision || (!earlier && decision.is !== 'tied') || !state.items[carry.item]?.options?.length) return null;
  const tied = earlier?.among ?? decision.open ?? [],
    { rows } = rowsOf(state, carry, pick),
    chosen = rows.filter(({ id, ticked }) => ticked && tied.includes(id)).map(({ id }) => id),
    winners = rows.filter(({ id, is }) => is === 'in' && !tied.includes(id));
  if (chosen.length === 0 || chosen.length > (earlier?.places ?? decision.places ?? 0)) return null;
  // A ballot without any clear winner is a runoff, which is still to decide.
  if (winners.length > 0 && !winners.some(({ ticked }) => ticked)) return null;
  const dropped = earlier?.options.filter((id) => !chosen.includes(id)) ?? [];
  if (earlier && dropped.length === 0 && chosen.length === earlier.options.length) return null;
  // Another vote, such as that of the working groups, may already rest on the earlier choice.
  const isRelied = itemsInOrder(state)
    .filter(({ id }) => id !== carry.into)
    .flatMap(({ options = [] }) => options.flatMap(({ from = [] }) => from))
    .some(({ item, options }) => item === carry.item && options.some((id) => dropped.includes(id)));
  return isRelied ? null : chosen;
}

/** Whether the words on the ballot are those of a text that no longer speaks for its stack. What the facilitator wrote is nobody's, and stays. @param {Outcome} outcome @param {string} words @param {Pick} pick */
function isOlder({ said = [], option }, words, pick) {
  const is_same = (/** @type {string} */ text) => sameForm(text) === sameForm(words);
  return said.some(is_same) && !is_same(pick(option.text).text);
}

/** The words as they were changed in one language; the others go along. @param {Row} row @param {string} words @param {Pick} pick @returns {T} */
export const reworded = ({ option }, words, pick) => inOneLanguage(option.text, words, (text) => pick(text).text);

/**
 * The options of a ballot after this: those it has keep their ids and places, two that mean the same now are one, and new ones stand at the end.
 * @param {readonly Option[]} there @param {Row[]} rows @param {Carry} carry @returns {Partial<Option>[]}
 */
export function carriedOptions(there, rows, { item, round }) {
  /** @param {Row} row @param {import('../../shared/wire.js').Source[]} [before] */
  const from = ({ options }, before = []) => [
    ...before.filter((source) => source.item !== item),
    { item, round, options },
  ];
  const kept = there.flatMap((option) => {
    const row = rows.find(({ own }) => own.includes(option.id));
    if (!row) return [option];
    if (row.own[0] !== option.id) return [];
    // Lead, cost or category may have been corrected since.
    const detail = row.proposed || row.categorised ? { detail: row.option.detail } : {};
    const image = row.option.image ? { image: row.option.image } : {};
    if (row.ticked) return [{ ...image, ...option, ...detail, text: row.text, from: from(row, option.from) }];
    return option.from ? [] : [option];
  });
  const fresh = rows.filter(({ ticked, own }) => ticked && own.length === 0);
  const option = (/** @type {Row} */ row) => ({ ...row.option, text: row.text, from: from(row) });
  return [...kept, ...fresh.flatMap((row) => (row.twice ? [option(row), option(row)] : [option(row)]))];
}

/**
 * What is sent to the server, and what is still to be said before.
 * @param {State} state @param {Carry} carry @param {string} id of a vote that is made @param {Pick} pick
 * @returns {{what: Record<string, unknown> & {options: Partial<Option>[]}, wrong: import('../editor/draft.js').Wrong[]}}
 */
export function ballotOf(state, carry, id, pick) {
  const { rows, places } = rowsOf(state, carry, pick),
    into = state.items[carry.into] ?? null,
    options = carriedOptions(into?.options ?? [], rows, carry);
  /** @type {import('../editor/draft.js').Wrong[]} */
  const wrong = [];
  if (places > 0) wrong.push({ at: 'tied', key: 'carry_asks_first' });
  const bare = rows.find(({ ticked, text }) => ticked && isBare(text));
  if (bare) wrong.push({ at: bare.id, key: 'wrong_title' });
  // Whoever is asked to help with one project alone can still say so.
  const least = into?.carries === carry.item ? 1 : 2;
  if (options.length < least) wrong.push({ at: 'ticked', key: 'carry_too_few' });
  if (options.length > OPTIONS_MAX) wrong.push({ at: 'ticked', key: 'wrong_too_many_options' });
  const sources = options.flatMap(({ from = [] }) => from.flatMap((source) => source.options)).length;
  if (sources > SOURCES_MAX)
    wrong.push({ at: 'ticked', key: 'carry_too_many', args: { n: sources, most: SOURCES_MAX } });
  if (into) {
    const what = { ...definitionOf(into, { params: fittedParams(into, options.length) }), options };
    // The vote form gives ids to options that still need costs.
    return { what: needsCosts(state, carry) ? what : /** @type {typeof what} */ (withSafeIds(what, into)), wrong };
  }
  if (isBare(carry.title)) wrong.push({ at: 'question' });
  const rule = ruleOf(carry, options.length, pick),
    { seats, ...defaults } = rule.params;
  const vote = derivedVote(
    state.items[carry.item],
    { id, title: carry.title, options, method: carry.method, params: seats ? { seats } : {}, carries: carry.item },
    { groups: state.workshop?.groups, defaults },
  );
  const params = fittedParams({ params: vote.params, form: kindOf(carry.method) }, options.length);
  return { what: { ...vote, options, params }, wrong: [...wrong, ...rule.wrong] };
}

/** A rule that was planned for a longer list must not ask for more than the options allow. @param {{params?: Record<string, any>, form?: {ballot?: string}}} vote @param {number} count of options */
export function fittedParams({ params, form }, count) {
  const { dots = 0, cap = dots, use_all, min = 0 } = params ?? {};
  if (use_all && cap * count < dots) return { ...params, use_all: false };
  return form?.ballot === 'approval' && min > count ? { ...params, min: count } : params;
}

/** @param {T} text */
const isBare = (text) =>
  (typeof text === 'string' ? [text] : Object.values(text)).some((words) => String(words).trim() === '');

/** @param {Carry} carry @param {number} many options @param {Pick} pick */
function ruleOf({ method, seats }, many, pick) {
  const kind = kindOf(method),
    words = (/** @type {T | undefined} */ text) => pick(text).text;
  const values = {
    ...firstValues(kind, words),
    ...valuesOf({ fields: ELECTORATE }, {}, words),
    seats: seats ?? seatsFor(many),
  };
  const { params, wrong } = paramsOf(kind, values, { item: null, many, pick: words, point: '' });
  // The budget is asked for together with the costs.
  if (!hasCosts(kind)) return { params, wrong };
  delete params.budget;
  return { params, wrong: wrong.filter(({ at }) => at !== 'budget') };
}

/** Chosen: five priorities are a strategy that people remember; of a short list, half of it. @param {number} many */
export const seatsFor = (many) => Math.max(1, Math.min(5, many >> 1));

/** Costs are typed in the vote's own form. @param {State} state @param {Carry} carry */
export const needsCosts = (state, { into, method }) => hasCosts(state.items[into]?.form ?? kindOf(method));
