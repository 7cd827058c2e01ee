// The items of a read document with the facilitator's corrections, and their definitions. Pure.

import { westernDigits } from '../../shared/numbers.js';
import { NO_UNIT } from '../../shared/unit.js';
import { OPTIONS_MAX } from '../editor/draft.js';
import { isQuestion, legendIn } from './agenda_marks.js';
import { asLines, wordingsOf } from './imported_texts.js';

/** @typedef {import('./agenda.js').PastedItem} PastedItem */
/** @typedef {import('./agenda.js').PastedKind | 'each' | 'skip'} Treatment `each`: a question for every statement of a rating */
/**
 * @typedef {object} Corrections by the key of a line, so that they outlast edits of the text
 * @property {Record<string, boolean>} starts whether it begins an item
 * @property {Record<string, Treatment>} kinds
 * @property {Record<string, boolean>} reversed whether its scale is turned around
 */
/** @typedef {[string, import('../../shared/translator.js').Args]} Change a message that says how the import differs from a form */
/**
 * @typedef {object} Imported an item of a document or an XLSForm
 * @property {Treatment} kind
 * @property {T} title
 * @property {T[]} options
 * @property {T[]} [notes]
 * @property {T[]} [scale] worst first
 * @property {number} [max] options that may be chosen
 * @property {Record<string, number | string>} [params] a form's limits, which suit only this kind
 * @property {boolean} [shuffle]
 * @property {boolean} [is_personal]
 * @property {Change[]} [changes] only a form's items have them
 */
/** @typedef {Imported & {key: string, option_keys: string[]}} Corrected */

/** The server's limit. */
const TEXT_BYTES_MAX = 4000;
const FIRST_SCALE = ['1', '2', '3', '4', '5'];

/** @param {Imported} item @returns {Treatment[]} */
export function treatmentsOf({ options, scale }) {
  /** @type {Treatment[]} */
  const lists = options.length > 1 ? ['plurality', 'approval', 'borda', 'rating'] : ['number'];
  return [...lists, ...(scale && options.length > 0 ? /** @type {const} */ (['each']) : []), 'words', 'slide', 'skip'];
}

/** @param {PastedItem[]} items @param {Corrections} corrections @returns {Corrected[]} */
export function corrected(items, { starts, kinds, reversed }) {
  /** @type {Map<string, number>} */
  const seen = new Map();
  const keyOf = (/** @type {string} */ text) => `${seen.set(text, (seen.get(text) ?? 0) + 1).get(text)}/${text}`;
  /** @type {(PastedItem & {key: string, option_keys: string[], is_changed?: boolean})[]} */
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

/**
 * A form's rows cannot be split or joined. Those for which the agenda has no room are left out.
 * @param {(Imported & {key: string})[]} items @param {Corrections} corrections @param {number} room @returns {Corrected[]}
 */
export function correctedForm(items, { kinds, reversed }, room) {
  return items.map((item) => {
    const { key, options, changes = [] } = item,
      wanted = kinds[key] ?? (item.is_personal ? 'skip' : item.kind),
      scale = item.scale ?? (wanted === 'rating' ? FIRST_SCALE : undefined);
    room -= wanted === 'each' ? options.length : Number(wanted !== 'skip');
    return {
      ...item,
      kind: room < 0 ? 'skip' : wanted,
      params: wanted === item.kind ? item.params : undefined,
      scale: reversed[key] && scale ? [...scale].reverse() : scale,
      option_keys: options.map((_, at) => `${key}/${at}`),
      changes: room < 0 ? [['form_no_room', {}]] : changes,
    };
  });
}

/** @param {Corrected[]} items @returns {Change[]} how many have no room, if any */
export function overflowOf(items) {
  const count = items.filter(({ changes }) => changes?.[0]?.[0] === 'form_no_room').length;
  return count > 0 ? [['form_overflow', { count }]] : [];
}

/** @param {Treatment} kind */
const hasOptions = (kind) => !['slide', 'words', 'number'].includes(kind);

/** Consecutive numbers make a numeric scale, and anything else grades. @param {T[]} scale worst first @param {T[]} notes one may name its ends */
function ratingOf(scale, notes) {
  const numberOf = (/** @type {T} */ grade) => Number(westernDigits(wordingsOf(grade)[0])),
    numbers = scale.map(numberOf),
    legend = notes
      .flatMap(wordingsOf)
      .map(legendIn)
      .find((one) => one && numberOf(one.from) === numbers[0] && numberOf(one.to) === numbers[numbers.length - 1]),
    ends = legend && { low: legend.low, high: legend.high };
  return numbers.every((number, at) => Number.isInteger(number) && number === numbers[0] + at)
    ? { method: 'score', params: { min: numbers[0], max: numbers[numbers.length - 1], ...ends } }
    : { method: 'majority_judgment', params: { grades: scale, missing: 'normalise' } };
}

/**
 * An item without options keeps the lines below it as its note.
 * @param {Imported} item @param {string} id @param {boolean} is_survey whose results cannot be live
 */
export function definitionOfPasted(
  { title, kind, options, notes = [], scale = FIRST_SCALE, max, params, shuffle },
  id,
  is_survey,
) {
  const lines = hasOptions(kind) ? notes : [...notes, ...options],
    note = lines.length > 0 && { note: asLines(lines) };
  if (kind === 'slide') return { id, kind, title, ...note };
  const vote = {
    id,
    kind: 'vote',
    title,
    ...note,
    method: kind,
    role: 'poll',
    // A written question may ask for a personal detail that was not recognised as one.
    ...(!is_survey && kind !== 'words' && { results: 'live' }),
    ...(params && { params }),
  };
  if (kind === 'words') return { ...vote, results: 'hidden', as: 'cards', params: params ?? { max_words: 3 } };
  if (kind === 'number') return { ...vote, options: [{ id: '1', text: NO_UNIT }] };
  const rows = options.map((text, at) => ({ id: String(at + 1), text }));
  return {
    ...vote,
    decides: false,
    options: rows,
    ...(shuffle && { shuffle }),
    ...(kind === 'approval' && max && max < rows.length && { params: { max } }),
    ...(kind === 'rating' && ratingOf(scale, notes)),
  };
}

/** @param {Corrected[]} items @returns {(Imported & {key: string})[]} those to add */
export const wantedItems = (items) =>
  items.flatMap(
    /** @returns {(Imported & {key: string})[]} */ ({ kind, ...item }) => {
      if (kind !== 'each') return kind === 'skip' ? [] : [{ ...item, kind }];
      const shared = {
        kind: /** @type {const} */ ('plurality'),
        options: item.scale ?? [],
        notes: [item.title, ...(item.notes ?? [])],
      };
      return item.options.map((title, at) => ({ ...shared, key: item.option_keys[at], title }));
    },
  );

/** @param {Imported} item @returns {string | undefined} the key of why the server would refuse it */
export function problemOf({ title, kind, options, notes = [] }) {
  const is_list = hasOptions(kind);
  if (is_list && options.length > OPTIONS_MAX) return 'wrong_too_many_options';
  const texts = [title, ...(is_list ? [...options, asLines(notes)] : [asLines([...notes, ...options])])];
  return texts.flatMap(wordingsOf).some((text) => new TextEncoder().encode(text).length > TEXT_BYTES_MAX)
    ? 'paste_too_long'
    : undefined;
}
