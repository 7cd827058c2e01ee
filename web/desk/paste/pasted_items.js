// The items of a read document with the facilitator's corrections, and their definitions. Pure.

import { westernDigits } from '../../shared/numbers.js';
import { OPTIONS_MAX } from '../editor/draft.js';
import { isQuestion, legendIn } from './agenda_marks.js';

/** @typedef {import('./agenda.js').PastedItem} PastedItem */
/** @typedef {import('./agenda.js').PastedKind | 'each' | 'skip'} Treatment `each`: a question for every statement of a rating */
/**
 * @typedef {object} Corrections by the key of a line, so that they outlast edits of the text
 * @property {Record<string, boolean>} starts whether it begins an item
 * @property {Record<string, Treatment>} kinds
 * @property {Record<string, boolean>} reversed whether its scale is turned around
 */
/** @typedef {Omit<PastedItem, 'kind'> & {kind: Treatment, key: string, option_keys: string[]}} Corrected */

/** The server's limit. */
const TEXT_BYTES_MAX = 4000;
const FIRST_SCALE = ['1', '2', '3', '4', '5'];

/** @param {{options: string[], scale?: string[]}} item @returns {Treatment[]} */
export function treatmentsOf({ options, scale }) {
  /** @type {Treatment[]} */
  const lists = options.length > 1 ? ['plurality', 'approval', 'borda', 'rating'] : [];
  return [...lists, ...(scale && options.length > 0 ? /** @type {const} */ (['each']) : []), 'words', 'slide', 'skip'];
}

/** @param {PastedItem[]} items @param {Corrections} corrections @returns {Corrected[]} */
export function corrected(items, { starts, kinds, reversed }) {
  /** @type {Map<string, number>} */
  const seen = new Map();
  const keyOf = (/** @type {string} */ text) => `${seen.set(text, (seen.get(text) ?? 0) + 1).get(text)}/${text}`;
  /** @type {(Corrected & {is_changed?: boolean})[]} */
  const all = [];
  for (const item of items)
    for (const [at, text] of [item.title, ...item.options].entries()) {
      const key = keyOf(text),
        last = all[all.length - 1],
        notes = at === 0 ? (item.notes ?? []) : [];
      if (!last || (starts[key] ?? at === 0)) {
        all.push({
          key,
          title: text,
          kind: item.kind,
          scale: item.scale,
          ...(at === 0 && { max: item.max, is_personal: item.is_personal }),
          notes,
          options: [],
          option_keys: [],
          is_changed: at > 0,
        });
        continue;
      }
      last.options.push(text);
      last.option_keys.push(key);
      last.notes = [...(last.notes ?? []), ...notes];
      last.is_changed ||= at === 0;
    }
  return all.map(({ is_changed, ...item }) => {
    const allowed = treatmentsOf(item),
      is_text = item.kind === 'words' || (item.kind === 'slide' && isQuestion(item.title));
    /** @type {Treatment[]} */
    const wanted = [
      kinds[item.key],
      ...(item.is_personal && !is_changed ? /** @type {const} */ (['skip']) : []),
      is_changed && is_text ? 'plurality' : item.kind,
      isQuestion(item.title) ? 'words' : 'slide',
    ];
    const kind = wanted.find((one) => allowed.includes(one)) ?? 'slide',
      scale = item.scale ?? (kind === 'rating' ? FIRST_SCALE : undefined);
    return { ...item, kind, scale: reversed[item.key] && scale ? [...scale].reverse() : scale };
  });
}

/** Consecutive numbers make a numeric scale, and anything else grades. @param {string[]} scale worst first @param {string[]} notes one may name its ends */
function ratingOf(scale, notes) {
  const numbers = scale.map((grade) => Number(westernDigits(grade))),
    legend = notes.map(legendIn).find((one) => one?.from === scale[0] && one.to === scale[scale.length - 1]),
    ends = legend && { low: legend.low, high: legend.high };
  return numbers.every((number, at) => Number.isInteger(number) && number === numbers[0] + at)
    ? { method: 'score', params: { min: numbers[0], max: numbers[numbers.length - 1], ...ends } }
    : { method: 'majority_judgment', params: { grades: scale, missing: 'normalise' } };
}

/**
 * An item without options keeps the lines below it as its note.
 * @param {PastedItem} item @param {string} id @param {boolean} is_survey whose results cannot be live
 */
export function definitionOfPasted({ title, kind, options, notes = [], scale = FIRST_SCALE, max }, id, is_survey) {
  const lines = kind === 'slide' || kind === 'words' ? [...notes, ...options] : notes,
    note = lines.length > 0 && { note: lines.join('\n') };
  if (kind === 'slide') return { id, kind, title, ...note };
  const vote = {
    id,
    kind: 'vote',
    title,
    ...note,
    method: kind,
    role: 'poll',
    // A written question may ask for a personal detail that was not recognised as one.
    ...(!is_survey && kind !== 'words' && { results: 'live', batch: 1 }),
  };
  if (kind === 'words') return { ...vote, results: 'hidden', as: 'cards', params: { max_words: 3 } };
  const rows = options.map((text, at) => ({ id: String(at + 1), text }));
  return {
    ...vote,
    decides: false,
    options: rows,
    ...(kind === 'approval' && max && max < rows.length && { params: { max } }),
    ...(kind === 'rating' && ratingOf(scale, notes)),
  };
}

/** @param {Corrected[]} items @returns {(PastedItem & {key: string})[]} those to add */
export const wantedItems = (items) =>
  items.flatMap(
    /** @returns {(PastedItem & {key: string})[]} */ ({ kind, ...item }) => {
      if (kind !== 'each') return kind === 'skip' ? [] : [{ ...item, kind }];
      const shared = {
        kind: /** @type {const} */ ('plurality'),
        options: item.scale ?? [],
        notes: [item.title, ...(item.notes ?? [])],
      };
      return item.options.map((title, at) => ({ ...shared, key: item.option_keys[at], title }));
    },
  );

/** @param {PastedItem} item @returns {string | undefined} the key of why the server would refuse it */
export function problemOf({ title, kind, options, notes = [] }) {
  const is_list = kind !== 'slide' && kind !== 'words';
  if (is_list && options.length > OPTIONS_MAX) return 'wrong_too_many_options';
  const texts = [title, ...(is_list ? [...options, notes.join('\n')] : [[...notes, ...options].join('\n')])];
  return texts.some((text) => new TextEncoder().encode(text).length > TEXT_BYTES_MAX) ? 'paste_too_long' : undefined;
}
