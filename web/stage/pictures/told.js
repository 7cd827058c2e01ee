// What a picture is given: an item and its result as they came from the server, and short ways to names and numbers. Pure but for the
// words. What an option came to, and what is adopted, the server says; nothing here works it out.

import { compare, fixed, rational } from '../../shared/numbers.js';
import { adoptedBy, saidText } from '../../shared/sheet.js';

/** @typedef {import('../../shared/wire.js').Item} Item */
/** @typedef {import('../../shared/wire.js').Wire} Wire */
/** @typedef {import('../../shared/wire.js').Tally} Tally */
/** @typedef {import('../../shared/wire.js').SheetLine} SheetLine */
/** @typedef {import('../../shared/i18n.js').I18n} I18n */
/**
 * @typedef {object} More what single forms tell beside the common members
 * @property {Record<string, any>} [stats]
 * @property {Record<string, any>} [measures]
 * @property {Round[]} [rounds]
 * @property {Wire} [quota]
 * @property {string[]} [bought]
 * @property {Record<string, string>} [spellings]
 */
/** @typedef {{votes: Record<string, Wire>, exhausted: Wire, elected?: string|string[], eliminated?: string|string[], tied?: string[], quota?: Wire}} Round */
/** @typedef {import('../../shared/wire.js').Result & More} Result */
/** @typedef {ReturnType<typeof tell>} Told */

/**
 * @param {{item: Item, tally: Tally, final: boolean}} what `final`: the round is closed
 * @param {I18n} i18n @param {boolean} [sorted] best first, instead of as on the ballot paper
 */
export function tell({ item, tally, final }, i18n, sorted = true) {
  const result = /** @type {Result} */ (tally.result),
    sheet = tally.sheet ?? {};
  const options = item.options ?? [];
  const places = new Map(options.map(({ id }, index) => [id, index]));
  const lines = new Map((sheet.lines ?? []).map((line) => [line.id, line]));
  const label = (/** @type {string} */ id) => i18n.pick(options[places.get(id) ?? -1]?.text ?? id);
  const notes = (/** @type {string} */ id) =>
    (lines.get(id)?.notes ?? []).filter(({ say }) => !say.startsWith('tied_'));
  const best = lines.size >= options.length ? [...lines.keys()] : result.ranking.flat();
  const paper = options.map(({ id }) => id);
  return {
    item,
    result,
    sheet,
    options,
    label,
    i18n,
    final,
    round: tally.round,
    params: item.params ?? {},
    /** What a listing is of, so that another round starts at its first page. */
    key: `${item.id}/${tally.round}`,
    /** Gold is for these. */
    adopted: adoptedBy(result, final),
    counted: result.turnout.counted,
    /** Ids in the order of the list. */
    order: sorted ? [...new Set([...best.filter((id) => places.has(id)), ...paper])] : paper,
    /** On the ballot paper, from 1. @param {string} id */
    number: (id) => (places.get(id) ?? 0) + 1,
    /** @param {string} id @returns {SheetLine|undefined} */
    line: (id) => lines.get(id),
    /** What belongs beside an option, without its ties. @param {string} id */
    notes,
    /** @param {string} id */
    noted: (id) => notes(id).map((said) => saidText(i18n, item, said)),
    /** @param {string[]} ids */
    names: (ids) => ids.map((id) => `\u2068${label(id).text}\u2069`).join(i18n.t('and')),
    /** With one decimal, or none where it is whole. @param {Wire} value */
    short: (value) => i18n.number(fixed(rational(value), 1)),
  };
}

/**
 * A share in whole percent: one form for a round, whatever comes in. What is not nothing is never 0 %, and what is not all never 100 %.
 * @param {I18n} i18n @param {Wire} part @param {Wire} whole
 */
export function percentOf(i18n, part, whole) {
  if (compare(whole, 0) <= 0) return i18n.percent('0');
  const a = rational(part),
    b = rational(whole);
  const rounded = fixed({ n: 100n * a.n * b.d, d: a.d * b.n }, 0);
  if (rounded === '0' && a.n !== 0n) return `<${i18n.percent('1')}`;
  if (rounded === '100' && compare(part, whole) !== 0) return `>${i18n.percent('99')}`;
  return i18n.percent(rounded);
}

/** One or several, as a list. @param {string|string[]|undefined} ids */
export function listed(ids) {
  return ids === undefined ? [] : Array.isArray(ids) ? ids : [ids];
}
