// From an outcome to the next ballot: what a closed vote came to, as options that can be ticked and reworded, and the vote that takes them.
// What was decided is ticked already; between equals at the last place the program only asks. Pure.

import { isByTables } from '../../shared/projects.js';
import { currentRound } from '../../shared/current_round.js';
import { roleOf } from '../../shared/purpose.js';
import { sameForm } from '../../shared/same_form.js';
import { itemsInOrder, tallyOf } from '../../shared/store.js';
import { SOURCES_MAX } from '../../shared/wire.js';
import { ELECTORATE, FIRST_QUESTION, hasCosts, kindOf } from '../editor/catalogue.js';
import { OPTIONS_MAX } from '../editor/draft.js';
import { firstValues, paramsOf, valuesOf } from '../editor/draft_rule.js';
import { derivedVote } from '../editor/derived_vote.js';
import { changesMeaning, withSafeIds, withTableNumbers } from '../editor/ids.js';
import { definitionOf } from '../editor/item_definition.js';
import { purposeIn } from '../editor/purpose.js';
import { reworded as inOneLanguage } from '../editor/revision.js';
import { followUpRole } from '../editor/role.js';
import { isSameWording, spellingOf } from '../paste/spelling.js';
import { isWaitingForOptions } from '../state/steps.js';
import { isEditable } from '../state/ui.js';
import { withdrawnOptions } from '../state/withdrawn.js';
import { groupsWithProjects, updateMethod } from './item_update.js';
import { hasOutcome, outcomesOf, sourceRound } from './outcomes.js';
import { runoffOf, tiedIn } from './runoff.js';
import { basisOf, changesOf, isAnnulled, keptOptions, optionsFrom, sourceOf } from './source_changes.js';

/** @typedef {import('../../shared/i18n.js').Words} Words */
/** @typedef {import('../../shared/wire.js').Option} Option */
/** @typedef {(text: T | undefined) => Words} Pick in the facilitator's language */
/** @typedef {import('./outcomes.js').Outcome} Outcome */
/**
 * @typedef {object} Carry what the facilitator said by hand; all else follows from the outcome
 * @property {string} item whose outcome goes on
 * @property {number} round
 * @property {string} into the vote that takes it; '' for one that is made on the spot, or TIE_BREAK_ONLY
 * @property {Record<string, {ticked?: boolean, text?: T, twice?: boolean}>} marks by outcome; `twice`: two tables work on it
 * @property {string[]} [left_out] categories whose ideas are not offered
 * @property {T} title of a vote that is made, and its rule
 * @property {string} method
 * @property {number | null} seats null: as many as fit the options
 * @property {boolean} [updating] `into` was made from this outcome, which has changed since
 * @property {string} [tie_method] how an election's tie was settled, such as by lot
 * @property {T} [runoff] the title of a runoff, which is made instead
 * @property {boolean} meant somebody asked for it or changed something, or a vote waits for it: the next key puts it on the ballot, and else leads on
 * @property {number} tried how often it was to be put there
 */
/**
 * @typedef {Outcome & {ticked: boolean, text: T, twice: boolean, own: string[], asked: boolean, locked: boolean}} Row `own`: the options on the ballot that it takes the place of; `asked`:
 * whether it comes along is still to be said; `locked`: its working group has written something, so it stays
 */

/** In place of a vote: the tie is settled, and the options go nowhere. No item can have this id. */
export const TIE_BREAK_ONLY = '#tie-break';

/** The votes that can take options: the one that waits for them first, then those to come. @param {State} state @param {Item} item @returns {Item[]} */
export function ballotsFor(state, item) {
  const items = itemsInOrder(state),
    at = items.indexOf(item);
  const free = [...items.slice(at + 1), ...items.slice(0, Math.max(0, at))].filter(
    (other) =>
      isEditable(state, other) &&
      other.form?.ballot !== 'texts' &&
      !other.in_favour &&
      !other.runoff_of &&
      // Candidates do not belong on an unrelated ballot.
      (item.role !== 'election' ||
        other.role === 'election' ||
        !other.options?.length ||
        sourceOf(state, other) === item) &&
      other !== item,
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
  const round = currentRound(item);
  /** @param {import('../../shared/wire.js').Source} [source] */
  const isThis = (source) => source?.item === item.id && source.round === round;
  return itemsInOrder(state).some(
    ({ options = [], runoff_of, based_on }) =>
      !runoff_of && options.some(({ from = [] }) => isThis(based_on) || from.some(isThis)),
  );
}

/** Whether the next step after a vote is to carry on: something was decided or is to be asked, and no ballot has it yet. @param {State} state @param {Item} item */
export function isToCarry(state, item) {
  if (!hasOutcome(item) || state.workshop?.self_paced) return false;
  const round = currentRound(item),
    votes = itemsInOrder(state).filter(({ runoff_of }) => !runoff_of);
  const is_done =
    isCarried(state, item) && !votes.some((vote) => isWaitingForOptions(vote) && vote.carries === item.id);
  if (!is_done && isCut(state, { item: item.id, round })) return true;
  const { outcomes } = is_done ? { outcomes: [] } : outcomesOf(state, item, round);
  const waiting = votes.some(({ carries, status }) => carries === item.id && status === 'waiting');
  // A decision on the last item ends the agenda. A tie or a list of ideas still needs a vote.
  const is_decided = tallyOf(state, item.id, round)?.result?.decision?.is === 'adopted';
  if (is_decided && !waiting && votes[votes.length - 1] === item) return false;
  return outcomes.filter(({ is }) => is !== 'out').length >= 2 || (waiting && outcomes.length > 0);
}

/** @param {State} state @param {Item} item @param {Item} [target] the vote that takes it @returns {Carry} */
export function beginCarry(state, item, target) {
  const is_tied = tiedIn(state, item).length > 0,
    // A vote that takes its options from another is not suggested, and a tie alone is no reason to add to a finished ballot.
    free = ballotsFor(state, item).filter(
      ({ carries = '', options = [] }) =>
        carries === item.id || (!state.items[carries] && !(is_tied && options.length > 0)),
    ),
    into = target ?? free.find((other) => other.carries === item.id && isWaitingForOptions(other)) ?? free[0],
    updating = into !== undefined && changesOf(state, into)?.source === item;
  return {
    item: item.id,
    round: sourceRound(item),
    into: into?.id ?? (is_tied ? TIE_BREAK_ONLY : ''),
    marks: {},
    title: FIRST_QUESTION,
    method: 'dots',
    seats: null,
    ...(updating && { updating }),
    // A stray press must not annul a vote.
    meant: updating ? updateMethod(state, into) !== 'repeat' : into?.carries === item.id,
    tried: 0,
  };
}

/** How the outcome has changed since the vote that takes it was made. @param {State} state @param {Carry} carry */
export function changesIn(state, { item, into }) {
  const changes = state.items[into] && changesOf(state, state.items[into]);
  return changes?.source.id === item ? changes : null;
}

/** In any of their languages, because an idea need not be in the facilitator's. @param {T} a @param {T} b */
function shareAWording(a, b) {
  const [ours, theirs] = [a, b].map((text) =>
    (typeof text === 'string' ? [text] : Object.values(text)).map(spellingOf),
  );
  return ours.some((one) => theirs.some((other) => isSameWording(one, other)));
}

/** @param {State} state @param {Carry} carry @param {Pick} pick @returns {{rows: Row[], places: number}} `places` only while it is to be asked who gets them */
export function rowsOf(state, carry, pick) {
  const item = state.items[carry.item];
  if (!item) return { rows: [], places: 0 };
  const { outcomes, places } = outcomesOf(state, item, carry.round, carry.left_out),
    into = state.items[carry.into] ?? null,
    there = into?.options ?? [],
    came = outcomes.map((outcome) => optionsFrom(state, there, item, outcome, outcomes)),
    again = came.some((own) => own.length > 0),
    written = groupsWithProjects(state, into),
    { added = [], removed = [], reworded = [], tied = [] } = changesIn(state, carry) ?? {};
  const is_answered =
    (again && tied.length === 0) ||
    outcomes.some(({ id, is }) => is === 'tied' && carry.marks[id]?.ticked !== undefined);
  const rows = outcomes.map((outcome, index) => {
    const mark = carry.marks[outcome.id] ?? {};
    const same = there.filter(({ text, from }) => !from && shareAWording(text, outcome.option.text));
    const own = came[index].length > 0 ? came[index] : same.slice(0, 1),
      [first] = own,
      locked = own.some(({ id }) => written.includes(id)),
      keeps_text = first && !reworded.includes(first) && !isOlder(outcome, pick(first.text).text, pick);
    const is_new = added.some(({ id }) => id === outcome.id),
      // Of a poll, what has moved up takes the place of what has moved down.
      is_wanted = outcome.is === 'in' ? !again || is_new : is_new && outcome.count === undefined && !outcome.proposed,
      stays = first && !removed.includes(first) && !tied.some(({ id }) => id === outcome.id);
    return {
      ...outcome,
      own: own.map(({ id }) => id),
      text: mark.text ?? (keeps_text ? first.text : outcome.option.text),
      ticked: locked || (mark.ticked ?? (first ? stays : is_wanted)),
      twice: mark.twice === true && own.length === 0,
      asked: !is_answered && outcome.is === 'tied',
      locked,
    };
  });
  return { rows, places: is_answered ? 0 : places };
}

/** A room may keep all tied priorities. Other selections keep their number of places. @param {Item} item */
export const mayAddPlaces = (item) => roleOf(item) === 'priorities' && item.form?.result !== 'budget';

/** How many options the tie-break adopts beyond the places. @param {State} state @param {Carry} carry @param {string[]} chosen */
export function addedPlaces(state, { item, round }, chosen) {
  const decision = tallyOf(state, item, round)?.result?.decision;
  return Math.max(0, chosen.length - (decision?.tie_break?.places ?? decision?.places ?? 0));
}

/**
 * The tie-break that these ticks amount to: some of the options tied for the last places go on.
 * @param {State} state @param {Carry} carry @param {Pick} pick
 * @returns {string[] | null} the chosen options; null if there is nothing new to record
 */
export function tieBreakOf(state, carry, pick) {
  const decision = tallyOf(state, carry.item, carry.round)?.result?.decision,
    earlier = decision?.tie_break;
  const { options: ballot = [], runoff_of, agreement } = state.items[carry.item] ?? {};
  if (agreement?.list) return null; // it rests on the tie as it was settled
  if (!decision || (!earlier && decision.is !== 'tied') || ballot.length === 0 || runoff_of || carry.runoff)
    return null;
  /** A group that stays because it has written something was not chosen. @param {Row} row */
  const isChosen = ({ id, ticked, locked }) =>
    locked ? (carry.marks[id]?.ticked ?? earlier?.options.includes(id)) : ticked;
  const tied = earlier?.among ?? decision.open ?? [],
    { rows } = rowsOf(state, carry, pick),
    chosen = rows.filter((row) => tied.includes(row.id) && isChosen(row)).map(({ id }) => id),
    winners = rows.filter(({ id, is }) => is === 'in' && !tied.includes(id));
  if (chosen.length === 0 || (addedPlaces(state, carry, chosen) > 0 && !mayAddPlaces(state.items[carry.item])))
    return null;
  // A ballot without any clear winner is a runoff, which is still to decide.
  if (winners.length > 0 && !winners.some(({ ticked }) => ticked)) return null;
  const dropped = earlier?.options.filter((id) => !chosen.includes(id)) ?? [];
  if (earlier && dropped.length === 0 && chosen.length === earlier.options.length) return null;
  // Another vote, such as that of the working groups, may already rest on the earlier choice.
  const isRelied = itemsInOrder(state)
    .filter((other) => other.id !== carry.into && !other.runoff_of)
    .flatMap(({ options = [] }) => options.flatMap(({ from = [] }) => from))
    .some(({ item, options }) => item === carry.item && options.some((id) => dropped.includes(id)));
  return isRelied ? null : chosen;
}

/** Whether the words on the ballot are those of a text that no longer speaks for its stack. What the facilitator wrote is nobody's, and stays. @param {Outcome} outcome @param {string} words @param {Pick} pick */
function isOlder({ said = [], option }, words, pick) {
  const is_same = (/** @type {string} */ text) => sameForm(text) === sameForm(words);
  return said.some(is_same) && !is_same(pick(option.text).text);
}

/** The text as it was changed in one language. The others stay only if it means the same. @param {Row} row @param {string} words @param {Pick} pick @returns {T} */
export function reworded({ option: { text: old } }, words, pick) {
  const text = inOneLanguage(old, words, (one) => pick(one).text);
  if (typeof text === 'string' || typeof old === 'string' || !changesMeaning(old, text)) return text;
  return Object.fromEntries(Object.entries(text).filter(([lang, wording]) => wording !== old[lang]));
}

/**
 * The options of a ballot after this: those it has keep their ids and places, two that mean the same now are one, and new ones stand at the end.
 * @param {State} state @param {Row[]} rows @param {Carry} carry @returns {Partial<Option>[]}
 */
function carriedOptions(state, rows, carry) {
  const { item, round } = carry,
    into = state.items[carry.into] ?? null,
    written = groupsWithProjects(state, into),
    gone = into ? [...withdrawnOptions(state, into), ...(changesIn(state, carry)?.removed ?? [])] : [];
  /** @param {Row} row @param {import('../../shared/wire.js').Source[]} [before] */
  const from = ({ options }, before = []) => [
    ...before.filter((source) => source.item !== item && !isAnnulled(state, source)),
    { item, round, options },
  ];
  const kept = (into?.options ?? []).flatMap((option) => {
    const row = rows.find(({ own }) => own.includes(option.id));
    if (!row) return gone.includes(option) && !written.includes(option.id) ? [] : [option];
    if (row.own[0] !== option.id && !isByTables(into)) return [];
    // Lead, cost or category may have been corrected since.
    const detail = row.proposed || row.categorised ? { detail: row.option.detail } : {};
    const image = row.option.image ? { image: row.option.image } : {};
    // The second table of a combined priority keeps its own title for as long as the first does.
    const first = into?.options?.find(({ id }) => id === row.own[0]),
      text = first !== option && row.text === first?.text ? option.text : row.text;
    if (row.ticked) return [{ ...image, ...option, ...detail, text, from: from(row, option.from) }];
    return option.from ? [] : [option];
  });
  const fresh = rows.filter(({ ticked, own }) => ticked && own.length === 0);
  const option = (/** @type {Row} */ row) => ({ ...row.option, text: row.text, from: from(row) });
  const all = [...kept, ...fresh.flatMap((row) => (row.twice ? [option(row), option(row)] : [option(row)]))];
  if (!into || !isByTables(into)) return all;
  if (into.settled) return withTableNumbers(all, into.options ?? []);
  // Nobody has sat down yet, so the tables are numbered in the order of the result.
  /** @param {Partial<Option>} table */
  const rankOf = ({ from: sources }) =>
    rows.findIndex(({ options }) => sources?.some((one) => one.options === options));
  return all.sort((a, b) => rankOf(a) - rankOf(b)).map((table, at) => ({ ...table, id: String(at + 1) }));
}

/**
 * What is sent to the server, and what is still to be said before.
 * @param {State} state @param {Carry} carry @param {string} id of a vote that is made @param {Pick} pick
 * @returns {{what: Record<string, any> & {options: Partial<Option>[]}, wrong: import('../editor/draft.js').Wrong[]}}
 */
export function ballotOf(state, carry, id, pick) {
  const source = state.items[carry.item];
  if (carry.runoff !== undefined) {
    const wrong = isBare(carry.runoff) ? [{ at: 'question' }] : [];
    return { what: runoffOf(state, source, { id, title: carry.runoff }), wrong };
  }
  if (carry.into === TIE_BREAK_ONLY) {
    const wrong = tieBreakOf(state, carry, pick) ? [] : [{ at: 'tied', key: 'carry_asks_first' }];
    return { what: { title: source.title, options: [] }, wrong };
  }
  const { rows, places } = rowsOf(state, carry, pick),
    into = state.items[carry.into] ?? null,
    options = withinSourceLimit(carriedOptions(state, rows, carry), rows);
  /** @type {import('../editor/draft.js').Wrong[]} */
  const wrong = [];
  if (places > 0) wrong.push({ at: 'tied', key: 'carry_asks_first' });
  const bare = rows.find(({ ticked, text }) => ticked && isBare(text));
  if (bare) wrong.push({ at: bare.id, key: 'wrong_title' });
  // Whoever is asked to help with one project alone can still say so.
  const least = carry.updating ? Math.min(1, rows.length) : into?.carries === carry.item ? 1 : 2;
  if (options.length < least) wrong.push({ at: 'ticked', key: 'carry_too_few' });
  if (options.length > OPTIONS_MAX) wrong.push({ at: 'ticked', key: 'wrong_too_many_options' });
  const sources = options.flatMap(({ from = [] }) => from.flatMap((source) => source.options)).length;
  if (sources > SOURCES_MAX)
    wrong.push({ at: 'ticked', key: 'carry_too_many', args: { n: sources, most: SOURCES_MAX } });
  if (into) {
    const unfit = [...withdrawnOptions(state, into), ...(changesIn(state, carry)?.removed ?? []), ...keptOptions(into)],
      kept = options.filter(({ id: own }) => unfit.some((other) => other.id === own) && into.settled),
      has_lost_source = into.carries !== undefined && !state.items[into.carries],
      is_its_source = has_lost_source || (into.carries ?? source.id) === source.id;
    /** @type {Partial<Item>} */
    const changes = {
      params: fittedParams(into, options.length),
      ...(is_its_source && { based_on: basisOf(state, source, kept) }),
      ...((has_lost_source || options.length === 0) && { carries: (sourceOf(state, into) ?? source).id }),
    };
    const what = { ...definitionOf(into, changes), options };
    if (updateMethod(state, into) !== 'replace') return { what, wrong };
    // The vote form gives ids to options that still need costs.
    return { what: needsCosts(state, carry) ? what : /** @type {typeof what} */ (withSafeIds(what, into)), wrong };
  }
  if (isBare(carry.title)) wrong.push({ at: 'question' });
  const rule = ruleOf(carry, options.length, pick),
    { seats, ...defaults } = rule.params;
  const vote = derivedVote(
    source,
    { id, title: carry.title, options, method: carry.method, params: seats ? { seats } : {}, carries: carry.item },
    { groups: state.workshop?.groups, defaults },
  );
  const params = fittedParams({ params: vote.params, form: kindOf(carry.method) }, options.length);
  const role = followUpRole(source, carry.method, purposeIn(carry.method, vote));
  return {
    what: { ...vote, ...(role && { role }), options, params, based_on: basisOf(state, source) },
    wrong: [...wrong, ...rule.wrong],
  };
}

/**
 * A topic is found again by any of its ideas, so the largest topics name only their first ones if the vote would have too many sources.
 * @param {Partial<Option>[]} options whose new sources are shortened in place @param {Row[]} rows
 */
function withinSourceLimit(options, rows) {
  const sources = options.flatMap(({ from = [] }) => from),
    of_topics = sources.filter((source) => rows.some((row) => row.topic && row.options === source.options));
  for (let excess = sources.flatMap((source) => source.options).length - SOURCES_MAX; excess > 0; excess--) {
    const [largest] = of_topics.sort((a, b) => b.options.length - a.options.length);
    if (!largest || largest.options.length === 1) break;
    largest.options = largest.options.slice(0, -1);
  }
  return options;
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
  const { params, wrong } = paramsOf(kind, values, { item: null, many, pick: words });
  // The budget is asked for together with the costs.
  if (!hasCosts(kind)) return { params, wrong };
  delete params.budget;
  return { params, wrong: wrong.filter(({ at }) => at !== 'budget') };
}

/** Chosen: five priorities are a strategy that people remember; of a short list, half of it. @param {number} many */
export const seatsFor = (many) => Math.max(1, Math.min(5, many >> 1));

/** Costs are typed in the vote's own form. @param {State} state @param {Carry} carry */
export const needsCosts = (state, { into, method, runoff }) =>
  runoff === undefined && into !== TIE_BREAK_ONLY && hasCosts(state.items[into]?.form ?? kindOf(method));
