// A vote's rows as the console lists and copies them. Pure.

import { barsOf } from '../../shared/in_words.js';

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

/** An apostrophe keeps a spreadsheet from reading a text as a formula, or as the start of a quoted cell. @param {string} text */
const asTextCell = (text) =>
  text
    .replace(/\s+/gu, ' ')
    .trim()
    .replace(/^(?=["=+@-])/u, "'");

/** One line for each option, with tabs between its cells, under the question and the headings. @param {I18n} i18n @param {ResultRows} model */
export function resultAsText(i18n, { caption, unit, last_column, rows }) {
  const lines = [
    ['', asTextCell(caption), unit, ...(last_column ? [last_column] : [])],
    ...rows.map(({ mark, label, figure, share, lead, why }) => [
      ...[mark, asTextCell(label.text), figure],
      ...[share, lead && i18n.t('is_adopted'), why && asTextCell(why)].filter(Boolean),
    ]),
  ];
  return lines.map((cells) => cells.join('\t').replace(/[\u200e\u200f\u2066-\u2069]/gu, '')).join('\n');
}
