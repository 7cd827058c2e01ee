// A result's chart model in the reader's words, as the rows of a bar list. The phone, the console and the results page share it.

import { chartOf, isNumber, markOf } from './chart_model.js';
import { classTexts, noteTexts, remarkTexts, shareTexts, unitText, valueText } from './chart_text.js';
import { leanOf, strengthOf } from './rating_classes.js';

/** @typedef {import('./i18n.js').I18n} I18n */
/** @typedef {import('./wire.js').Item} Item */
/** @typedef {import('./wire.js').Tally} Tally */

/** @param {number} lean @returns {import('./bars.js').Shade} */
const shadeOf = (lean) => ({ side: lean < 0 ? 'low' : 'high', strength: strengthOf(lean) });

/**
 * What bars.js draws.
 * @param {I18n} i18n @param {Item} item @param {Tally|null|undefined} tally without one the options stand there alone
 * @param {{final: boolean, ranked?: boolean, shown?: boolean, numbered?: boolean, marks?: Map<string, string>}} how final: the round is closed; numbered: as on the ballot, until then; marks stand beside my own choices
 * @returns {import('./bars.js').Model}
 */
export function barsOf(i18n, item, tally, { final, ranked, shown = true, numbered = false, marks = new Map() }) {
  const chart = chartOf(item, shown ? tally : null, { final, ranked }),
    shares = shareTexts(i18n, chart),
    is_diverging = chart.kind === 'diverging',
    is_plane = chart.kind === 'plane',
    options = item.options ?? [];
  return {
    rows: chart.rows.map((row, at) => {
      const mark = numbered && !(final && shown) ? row.number : markOf(chart, row),
        notes = noteTexts(i18n, item, row.notes);
      return {
        id: row.id,
        mark: mark ? i18n.number(mark) : '',
        label: i18n.pick(options[row.number - 1].text),
        count: isNumber(row.value) ? String(row.value) : undefined,
        figure: shown ? valueText(i18n, item, chart, row) : '',
        share: shares[at] ?? '',
        length: is_diverging || is_plane ? 0 : row.length,
        colour: row.colour,
        parts: row.parts
          .filter(({ people }) => people > 0)
          .map(({ people, from, to, lean }) => ({ text: i18n.number(people), from, to, ...shadeOf(lean) })),
        lead: row.role === 'adopted',
        mine: marks.has(row.id),
        note: marks.get(row.id),
        why: [...notes, ...(row.role === 'tied' ? [i18n.t('is_tied')] : [])].join(' · '),
      };
    }),
    kind: chart.kind,
    has_scale: !!chart.scale,
    zero: chart.zero,
    shown,
    unit: unitText(i18n, chart),
    legend: shown
      ? classTexts(i18n, item, chart).map((text, at, all) => ({ text, ...shadeOf(leanOf(at, all.length)) }))
      : [],
    remarks: shown ? remarkTexts(i18n, item, tally?.result, chart) : [],
    caption: i18n.pick(item.title).text,
  };
}
