// A vote while it is being written: from an item to the fields of the form, and from the fields to an item as the agenda
// file has it, with everything that is still wrong. Pure.

import { ELECTORATE, METHODS, hasCosts, hasOptions, kindOf } from './catalogue.js';
import { chartsFor } from './chart_types.js';
import { imageOf } from '../images/image_draft.js';
import { trimmed } from '../paste/cells.js';
import { wireCost, withCost } from '../paste/costs.js';
import { isChanged, readList } from '../paste/paste.js';
import { firstValues, paramsOf, valuesOf } from './draft_rule.js';
import { suffixFor, withIds } from './ids.js';
import { createReviser, oneLine } from './revision.js';
import { isWeighted } from '../../shared/result_status.js';
import { secrecyOf } from '../../shared/secrecy.js';

/** @typedef {import('../../shared/wire.js').Item} Item */
/** @typedef {import('../../shared/wire.js').T} T */
/** @typedef {import('../paste/paste.js').Line} Line */
/** @typedef {{text: string, detail?: string, answers?: string[]}} About of the option with this text: its second line, and the lines of an analysis that it answers */
/** @typedef {Record<string, any>} Values of the fields of one method */
/**
 * @typedef {object} Draft
 * @property {string} question
 * @property {string} note under the question
 * @property {string} speaker_note
 * @property {About[]} about what was changed of single options
 * @property {(import('../images/image_draft.js').ImageDraft & {text: string})[]} images changed images, by their option's text
 * @property {string} text one option a line; "project; cost" for a budget
 * @property {Record<string, boolean>} same whether a rewritten line is still the same entry, where the facilitator said so
 * @property {string[]} kept lines that would be left out, and are wanted all the same
 * @property {boolean} plain lines are taken as they are
 * @property {string} lifted the heading of the list that went up into the question
 * @property {import('../paste/costs.js').Point} point the sign before a fraction in costs, where the facilitator was asked
 * @property {string} method
 * @property {Record<string, Values>} rules by method, so that trying another one loses nothing
 * @property {Values} electorate who may vote and how many must, whatever the method
 * @property {boolean} live the room sees results while it votes
 * @property {number | null} batch votes that are shown together; null leaves it to the workshop, 0 is a mistyped size
 * @property {boolean} shuffle
 * @property {string} chart '' for automatic
 * @property {number} seconds of the countdown that begins when it opens; 0 for none
 * @property {boolean} closes at zero
 * @property {import('../../shared/wire.js').Secrecy} secrecy
 * @property {''|'cards'} as how texts that people write are shown; '' is a cloud
 * @property {string} carries the vote whose outcome becomes the options; '' for none
 * @property {boolean} [cards] without a number of eligible voters, a quorum counts the voting cards
 * @property {boolean | null} decides whether it adopts anything; null: as its kind usually does
 */
/** @typedef {(text: T | undefined) => string} Pick the words that the facilitator sees */
/** @typedef {{at: string, args?: Record<string, number | string>, key?: string}} Wrong  `at`: the field; `key`: of the sentence, `wrong_AT` if absent */

/** The server's bound on one item. */
export const OPTIONS_MAX = 200;
/** The sizes that "Show in batches" accepts. */
export const BATCH_SIZES = { least: 2, most: 1000 };

/** @returns {Draft} */
export function blank() {
  return {
    question: '',
    note: '',
    speaker_note: '',
    about: [],
    images: [],
    text: '',
    same: {},
    kept: [],
    plain: false,
    lifted: '',
    point: '',
    method: METHODS[0],
    rules: {},
    electorate: valuesOf({ fields: ELECTORATE }, {}, String),
    live: true,
    batch: 1,
    shuffle: false,
    chart: '',
    seconds: 0,
    closes: false,
    secrecy: 'pseudonymous',
    as: '',
    carries: '',
    decides: null,
  };
}

/** The values of the method that is chosen, made when they are first asked for. @param {Draft} draft @param {Pick} pick */
export function rulesOf(draft, pick) {
  return (draft.rules[draft.method] ??= firstValues(kindOf(draft.method), pick));
}

/** @param {Item} item @param {Pick} pick @returns {Draft} */
export function draftOf(item, pick) {
  const { params = {}, method = '' } = item,
    kind = kindOf(method, item);
  const names = (item.options ?? []).map((option) => oneLine(pick(option.text)));
  const lines = (item.options ?? []).map((option, index) =>
    hasCosts(kind) ? withCost(names[index], params.costs?.[option.id]) : names[index],
  );
  return {
    ...blank(),
    question: pick(item.title),
    note: item.note ? pick(item.note) : '',
    speaker_note: item.speaker_note ? pick(item.speaker_note) : '',
    text: lines.join('\n'),
    method,
    rules: { [method]: valuesOf(kind, params, pick) },
    electorate: valuesOf({ fields: ELECTORATE }, params, pick),
    live: item.results === 'live',
    batch: item.batch ?? null,
    shuffle: item.shuffle === true,
    chart: item.chart ?? '',
    seconds: item.seconds ?? 0,
    closes: item.then === 'close',
    secrecy: secrecyOf(item),
    as: item.as ?? '',
    carries: item.carries ?? '',
    decides: item.decides === undefined || item.decides === !kind.asks ? null : item.decides,
  };
}

/**
 * The lines of the form: pasted ones are read as a list, an item's own ones stand as they are. `changed`: the list would be another
 * one if its lines were taken as they are.
 * @param {Draft} draft @param {Item | null} item @param {Pick} pick @returns {import('../paste/paste.js').Pasted & {changed: boolean}}
 */
export function linesOf({ text, method, question, plain, lifted, point }, item, pick) {
  const costs = hasCosts(kindOf(method, item));
  const reading = { costs, titled: question.trim() !== '', lifted, point, own: ownLines(item, pick) };
  const as_is = readList(text, { ...reading, plain: true }),
    read = readList(text, reading);
  return { ...(plain ? as_is : read), changed: isChanged(read, as_is) };
}

/** @param {Item | null} item @param {Pick} pick @returns {Map<string, {name: string, cost: string | null}>} by the line that stands in the form */
function ownLines(item, pick) {
  const { options = [], method = '', params = {} } = item ?? {};
  return new Map(
    options.map((option) => {
      const name = oneLine(pick(option.text)),
        cost = hasCosts(kindOf(method, item)) ? params.costs?.[option.id] : undefined;
      return [trimmed(withCost(name, cost)), { name, cost: cost === undefined ? null : String(cost) }];
    }),
  );
}

/** @param {Draft} draft @param {Line} line */
export const isKept = ({ kept }, { left, text }) => left === '' || kept.includes(text);

/**
 * @param {Draft} draft @param {string} id of the item @param {Item | null} item what it replaces @param {Pick} pick
 * @param {string} [suffix] of new options' ids
 * @returns {{what: Record<string, any>, wrong: Wrong[], notices: import('./revision.js').Notice[]}}
 */
export function voteOf(draft, id, item, pick, suffix = suffixFor(item)) {
  const { lines, question, point } = linesOf(draft, item, pick),
    { method } = draft,
    kind = kindOf(method, item);
  const kept = hasOptions(kind) ? lines.filter((line) => isKept(draft, line)) : [];
  const title = draft.question.trim() || (question === draft.lifted ? '' : (question ?? ''));
  const reviser = createReviser(pick, draft.same),
    old = item?.options ?? [];
  const revised = reviser.list(
    'options',
    old,
    kept.map((line) => line.text),
  );
  const options = withIds(revised, old, 'o', suffix)
    .map((option) => withAbout(option, draft.about, pick, reviser))
    .map((option) => withImage(option, draft.images, pick, reviser));
  const note = reviser.text(item?.note, draft.note),
    speaker_note = reviser.text(item?.speaker_note, draft.speaker_note);
  /** @type {Wrong[]} */
  const wrong = [];
  if (title === '') wrong.push({ at: 'question' });
  const waits = hasOptions(kind) && draft.carries !== '';
  if (hasOptions(kind) && kept.length < 2 && !waits) wrong.push({ at: 'options' });
  if (kept.length > OPTIONS_MAX) wrong.push({ at: 'options', key: 'wrong_too_many_options' });
  const bare = kept.find((line) => line.cost === null);
  if (hasCosts(kind) && bare) wrong.push(wrongCost(bare));
  // Of a list that is still to grow nobody knows how long it will be.
  const around = { item, many: waits ? Infinity : kept.length, pick, point, reviser, cards: draft.cards };
  const { params, wrong: of_rule } = paramsOf(kind, { ...rulesOf(draft, pick), ...draft.electorate }, around);
  if (hasCosts(kind))
    params.costs = Object.fromEntries(options.map((option, index) => [option.id, wireCost(kept[index].cost ?? '0')]));
  if (draft.secrecy === 'secret' && isWeighted({ params }, [])) wrong.push({ at: 'secrecy', key: 'secret_no_weights' });
  const batch = draft.secrecy === 'secret' ? null : draft.batch;
  if (batch === 0) wrong.push({ at: 'batch', key: 'wrong_number', args: BATCH_SIZES });
  // Categories need cards. A saved vote that has categories without them stays as it is.
  const as = params.categories && !item?.params?.categories ? 'cards' : draft.as;
  return {
    notices: reviser.notices,
    wrong: [...wrong, ...of_rule],
    what: {
      ...(note ? { note } : {}),
      ...(speaker_note ? { speaker_note } : {}),
      ...(draft.seconds > 0 ? { seconds: draft.seconds, then: draft.closes ? 'close' : 'warn' } : {}),
      id,
      kind: 'vote',
      title: title && reviser.text(item?.title, title),
      ...(hasOptions(kind) ? { options } : {}),
      method,
      params,
      results: isLive(draft) ? 'live' : 'hidden',
      ...(batch === null ? {} : { batch }),
      secrecy: draft.secrecy,
      ...(hasOptions(kind) ? { shuffle: draft.shuffle } : as ? { as } : {}),
      ...(chartsFor(method).includes(draft.chart) ? { chart: draft.chart } : {}),
      ...(waits ? { carries: draft.carries } : {}),
      ...(draft.decides === null ? {} : { decides: draft.decides }),
    },
  };
}

/** @param {import('../../shared/wire.js').Option} option @param {About[]} about @param {Pick} pick @param {import('./revision.js').Reviser} reviser */
function withAbout({ detail: old_detail, answers: old_answers, ...option }, about, pick, reviser) {
  const said = about.find(({ text }) => text === pick(option.text)),
    detail = said?.detail === undefined ? old_detail : reviser.text(old_detail, said.detail),
    answers = said?.answers ?? old_answers ?? [];
  return { ...option, ...(detail ? { detail } : {}), ...(answers.length > 0 ? { answers } : {}) };
}

/** @param {import('../../shared/wire.js').Option} option @param {Draft['images']} images @param {Pick} pick @param {import('./revision.js').Reviser} reviser */
function withImage({ image: old, ...option }, images, pick, reviser) {
  const changed = images.find(({ text }) => text === pick(option.text)),
    image = changed ? imageOf(changed, reviser) : old;
  return image ? { ...option, image } : option;
}

/** @param {Line} line without a cost that is clear @returns {Wrong} */
function wrongCost({ text, amount = '', open }) {
  const key = open ? 'wrong_open_amount' : amount === '' ? 'wrong_costs' : 'wrong_amount';
  return { at: 'options', key, args: { option: text, ...(amount === '' ? {} : { amount }) } };
}

/** Of a secret vote the room sees nothing while it votes; the wish is kept for the case that it becomes another kind. @param {Draft} draft */
export function isLive({ live, secrecy }) {
  return live && secrecy !== 'secret';
}

/** Once voting on it was open, a vote keeps its secrecy. @param {Item | null} item */
export function isSecrecyLocked(item) {
  return item !== null && (item.settled === true || item.status !== 'waiting' || item.round > 1);
}
