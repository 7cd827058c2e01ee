// What a picture is given: an item and its result as they came from the server, and short ways to names and numbers. Pure but for the
// words. What an option came to, and what is adopted, the server says; nothing here works it out.

import { adoptedBy, chartOf } from '../../shared/chart_model.js';
import { shareTexts, valueText } from '../../shared/chart_text.js';
import { holdsEveryBallot } from '../../shared/result_status.js';
import { joinNames } from '../../shared/sheet.js';

/** @typedef {import('../../shared/wire.js').Item} Item */
/** @typedef {import('../../shared/wire.js').Wire} Wire */
/** @typedef {import('../../shared/wire.js').Tally} Tally */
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
 * @param {{item: Item, tally: Tally, final: boolean, keeps_order?: boolean}} what `final`: the round is closed; `keeps_order`: the facilitator asked for the ballot's order
 * @param {I18n} i18n @param {boolean} [sorted] best first, instead of as on the ballot paper; by the vote's purpose if absent
 */
export function tell({ item, tally, final, keeps_order = false }, i18n, sorted) {
  const result = /** @type {Result} */ (tally.result),
    options = item.options ?? [],
    chart = chartOf(item, tally, { final, ranked: sorted }),
    places = new Map(options.map(({ id }, index) => [id, index])),
    positions = new Map(chart.rows.map(({ id }, at) => [id, at])),
    shares = shareTexts(i18n, chart);
  const label = (/** @type {string} */ id) => i18n.pick(options[places.get(id) ?? -1]?.text ?? id),
    row = (/** @type {string} */ id) => chart.rows[positions.get(id) ?? 0];
  return {
    item,
    result,
    chart,
    row,
    options,
    label,
    i18n,
    final,
    keeps_order,
    round: tally.round,
    ballots: tally.ballots,
    /** With which ballot the chart starts, if some have arrived and all are held back; otherwise 0. */
    first_shown: tally.ballots > 0 && holdsEveryBallot(tally) ? tally.ballots + (tally.needs ?? 0) : 0,
    params: item.params ?? {},
    /** What a listing is of, so that another round starts at its first page. */
    key: `${item.id}/${tally.round}`,
    adopted: adoptedBy(item, result, final),
    counted: result.turnout.counted,
    /** Ids in the order of the list. */
    order: [...positions.keys()],
    /** On the ballot paper, from 1. @param {string} id */
    number: (id) => (places.get(id) ?? 0) + 1,
    /** An option's value as it is printed. @param {string} id */
    figure: (id) => valueText(i18n, item, chart, row(id)),
    /** Its percentage, if the values are shares. @param {string} id @returns {string | undefined} */
    share: (id) => shares[positions.get(id) ?? -1],
    /** What belongs beside an option, without its ties. @param {string} id */
    notes: (id) => row(id).notes.filter(({ say }) => !say.startsWith('tied_')),
    /** @param {string[]} ids */
    names: (ids) =>
      joinNames(
        i18n,
        ids.map((id) => `\u2068${label(id).text}\u2069`),
      ),
  };
}

/** One or several, as a list. @param {string|string[]|undefined} ids */
export function listed(ids) {
  return ids === undefined ? [] : Array.isArray(ids) ? ids : [ids];
}
