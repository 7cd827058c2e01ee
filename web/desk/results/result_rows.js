// A vote's rows as the console lists and copies them. Pure.

import { barsOf } from '../../shared/in_words.js';
import { textDirection } from '../../shared/text_direction.js';

/** @typedef {import('../../shared/bars.js').Model & {last_column?: string}} ResultRows */

/**
 * Where the server has counted the people behind each option's points, they take the place of the percentages.
 * @param {I18n} i18n @param {Item} item @param {import('../../shared/wire.js').Tally | null} tally
 * @param {Parameters<typeof barsOf>[3]} how @returns {ResultRows}
 */
export function resultRows(i18n, item, tally, how) {
  const model = barsOf(i18n, item, tally, how),
    people = model.shown && tally?.supporters;
  if (!people) return model;
  const ids = (item.options ?? []).map(({ id }) => id),
    rows = model.rows.map((row) => ({ ...row, share: i18n.number(people[ids.indexOf(row.id)]) }));
  return { ...model, rows, last_column: i18n.t('result_people') };
}

/** @param {string} text */
const withoutDirectionMarks = (text) => text.replace(/[\u200e\u200f\u2066-\u2069]/gu, '');

/**
 * An apostrophe keeps a spreadsheet from reading a text as a formula, and an invisible word joiner from reading it as a quoted cell.
 * A right-to-left mark gives its direction to a row whose mostly Arabic text begins with a Latin word.
 * @param {string} text
 */
function asTextCell(text) {
  const cell = withoutDirectionMarks(text)
    .replace(/\s+/gu, ' ')
    .trim()
    .replace(/^(?=[=+@-])/u, "'")
    .replace(/^(?=")/u, '\u2060');
  return textDirection(cell) === 'rtl' ? `\u200f${cell}` : cell;
}

/**
 * One line for each option, with tabs between its cells, between the headings and the turnout.
 * @param {I18n} i18n @param {ResultRows} model @param {string} turnout
 */
export function resultAsText(i18n, { caption, unit, last_column, rows }, turnout) {
  const lines = [
    ['', asTextCell(caption), unit, ...(last_column ? [last_column] : [])],
    ...rows.map(({ mark, label, figure, share, lead, why }) => [
      withoutDirectionMarks(mark),
      asTextCell(label.text),
      withoutDirectionMarks(figure),
      ...[share && withoutDirectionMarks(share), lead && i18n.t('is_adopted'), why && asTextCell(why)].filter(Boolean),
    ]),
    ['', asTextCell(turnout)],
  ];
  return lines.map((cells) => cells.join('\t')).join('\n');
}
