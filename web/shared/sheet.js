// Draws what the server's sheet of a result says: cells and sentences become text in the reader's language. Nothing is worked
// out here, and no method is known. A page that uses this has the words `sheet` and `result`.

import { chartOf, markOf } from './chart_model.js';
import { unitOf } from './unit.js';
import { withCurrency } from './money.js';
import { decimal, shares, toNumber, written } from './numbers.js';
import { plainWords } from './text_direction.js';

/** @typedef {import('./i18n.js').I18n} I18n */
/** @typedef {import('./wire.js').Item} Item */
/** @typedef {import('./wire.js').Cell} Cell */
/** @typedef {import('./wire.js').Said} Said */
/** @typedef {import('./wire.js').Decision} Decision */

/** The messages whose numbers are amounts of money. */
const AMOUNTS = ['costs', 'spent_of', 'money_left'];

/** If a name has a comma of its own, all are quoted. @param {I18n} i18n @param {string[]} names */
export function joinNames(i18n, names) {
  const needs_quotes = names.some((name) => /[,،、，]/.test(name));
  return names.map((name) => (needs_quotes ? i18n.t('listed_name', { name }) : name)).join(i18n.t('and'));
}

/** Options by their names, joined. @param {I18n} i18n @param {Item} item @param {readonly string[]} ids */
export function namesOf(i18n, item, ids) {
  const options = item.options ?? [];
  return joinNames(
    i18n,
    ids.map((id) => i18n.pick(options.find((option) => option.id === id)?.text ?? id).text),
  );
}

/** One text of the sheet with its places filled. @param {I18n} i18n @param {Item} item @param {Said} said */
export function saidText(i18n, item, { say, ...places }) {
  /** @type {import('./i18n.js').Args} */
  const args = {};
  for (const [name, value] of Object.entries(places)) {
    if (value?.options) args[name] = namesOf(i18n, item, value.options);
    else if (value?.text) args[name] = i18n.pick(value.text).text;
    else if (AMOUNTS.includes(say)) args[name] = withCurrency(i18n.number(value), item.params);
    else args[name] = toNumber(value);
  }
  return i18n.t(say, args);
}

/** @param {I18n} i18n @param {import('./wire.js').Wire} value */
const shareText = (i18n, value) => i18n.percent(shares([value], 1)[0]);

/** @param {I18n} i18n @param {Item} item @param {Cell|undefined} cell @returns {string} an en dash where there is nothing */
export function cellText(i18n, item, cell, decimals = 2) {
  if (cell === null || cell === undefined) return '–';
  if (typeof cell !== 'object') return written(decimal(cell, decimals), i18n.lang, i18n.digits);
  if ('say' in cell) return saidText(i18n, item, cell);
  if ('text' in cell) return i18n.pick(cell.text).text;
  if ('from' in cell) {
    const end = (/** @type {import('./wire.js').Wire} */ value) =>
      cell.share ? shareText(i18n, value) : i18n.number(decimal(value));
    return `${end(cell.from)}–${end(cell.to)}`;
  }
  return shareText(i18n, cell.share);
}

/** The verdict of a closed round in a sentence. @param {I18n} i18n @param {Item} item @param {import('./wire.js').Sheet|undefined} sheet */
export const verdictText = (i18n, item, sheet) => verdictParts(i18n, item, sheet).join(i18n.t('then'));

/** The same, sentence by sentence. A poll has no headline. @param {I18n} i18n @param {Item} item @param {import('./wire.js').Sheet|undefined} sheet */
export const verdictParts = (i18n, item, sheet) =>
  (sheet?.says ?? []).filter(({ say }) => say !== 'opinion').map((said) => saidText(i18n, item, said));

/** How a page colours the verdict; `part`: some options are adopted, and places are left. @param {Decision|undefined} decision @param {Item} item @returns {'good'|'part'|'open'|'plain'} */
export function toneOf(decision, { in_favour }) {
  if (decision?.is === 'adopted') return !in_favour || decision.options?.includes(in_favour) ? 'good' : 'open';
  if (decision?.is === 'tied' && decision.options?.length) return 'part';
  return decision === undefined || decision.is === 'opinion' ? 'plain' : 'open';
}

/** @typedef {{id: string, cells: string[], lead: boolean, number: string, words: import('./dom.js').Words}} Line the first cell names the line; number and words are its two parts, which a table may set apart */
/** @typedef {{name: string, caption: string, head: string[], lines: Line[], remarks: string}} Table `caption`: the name with the question before it */

/**
 * The tables of a result, ready to be drawn, with the order and the ranks of its chart.
 * @param {I18n} i18n @param {Item} item @param {import('./wire.js').Tally|null|undefined} tally @param {{final: boolean, ranked?: boolean}} how
 * @returns {Table[]}
 */
export function tablesOf(i18n, item, tally, how) {
  // What voters wrote is counted without its capitals and marks.
  const spelt = new Map(Object.entries(tally?.result?.spellings ?? {})),
    chart = chartOf(item, tally, how),
    ranges = chart.kind === 'histogram' ? (tally?.sheet?.lines?.slice(1) ?? []) : [],
    charted = new Map(chart.rows.map((row, at) => [row.id, { row, at }])),
    placeOf = (/** @type {string} */ id) => charted.get(id)?.at ?? charted.size,
    options = chart.kind === 'histogram' && !unitOf(item) ? [{ text: item.title }] : (item.options ?? []);
  for (const { terms, first = terms[0], text } of tally?.result?.topics ?? []) spelt.set(first, text);
  for (const { id, notes = [] } of ranges) spelt.set(id, saidText(i18n, item, notes[0]));
  return (tally?.sheet?.tables ?? [])
    .map((table, at) => (at === 0 ? withValues(table, chart) : table))
    .map((table) => withRoundedShares(i18n, table, item))
    .map(({ caption, heads, rows, remarks = [] }) => ({
      name: i18n.t(caption),
      caption: `${i18n.pick(item.title).text}. ${i18n.t(caption)}`,
      head: [
        ranges.length > 0 ? i18n.t(caption) : i18n.t('option'),
        ...heads.map((head) => cellText(i18n, item, head)),
      ],
      // A head-to-head table has its rows in the order of its columns.
      lines: (caption === 'duels_table' ? rows : [...rows].sort(([a], [b]) => placeOf(a) - placeOf(b))).map(
        ([id, ...values]) => {
          const row = charted.get(id)?.row,
            index = (row?.number ?? 0) - 1,
            mark = row && markOf(chart, row),
            number = mark ? i18n.number(mark) : '',
            cells = values.map((cell) => cellText(i18n, item, cell, chart.decimals));
          // A row of something else than an option comes with its name at the end, where the others say how it went for them.
          const words =
            id === '' ? plainWords(cells.pop() ?? '') : i18n.pick(options[index]?.text ?? spelt.get(id) ?? id);
          if (id === '') cells.push('');
          return {
            id,
            cells: [`${number} ${words.text}`.trim(), ...cells],
            lead: row?.role === 'adopted',
            number,
            words,
          };
        },
      ),
      remarks: remarks.map((remark) => saidText(i18n, item, remark)).join(i18n.t('and')),
    }));
}

/**
 * The shares of one column are rounded together, as in the documents.
 * @param {I18n} i18n @param {import('./wire.js').SheetTable} table @param {Item} item @returns {import('./wire.js').SheetTable}
 */
function withRoundedShares(i18n, table, { params }) {
  const shareIn = (/** @type {any} */ cell) => (cell?.from === undefined ? cell?.share : undefined),
    columns = table.heads.map((_, at) =>
      shares(
        table.rows.map((row) => shareIn(row[at + 1]) ?? 0),
        1,
        params?.majority ?? undefined,
      ),
    );
  return {
    ...table,
    rows: table.rows.map(([id, ...cells], row) => [
      id,
      ...cells.map((cell, at) => (shareIn(cell) === undefined ? cell : { text: i18n.percent(columns[at][row]) })),
    ]),
  };
}

/**
 * The table with a column for the chart's values, unless it has one.
 * @param {import('./wire.js').SheetTable} table @param {import('./chart_model.js').ChartModel} chart @returns {import('./wire.js').SheetTable}
 */
function withValues(table, { kind, unit, rows }) {
  if (kind === 'none' || rows.length === 0 || table.heads.some((head) => Object(head).say === unit)) return table;
  const values = new Map(rows.map(({ id, value }) => [id, value]));
  return {
    ...table,
    heads: [{ say: unit }, ...table.heads],
    rows: table.rows.map(([id, ...cells]) => [id, values.get(id) ?? null, ...cells]),
  };
}
