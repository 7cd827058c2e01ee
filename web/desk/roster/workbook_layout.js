// What an XLSX workbook shows besides its cell values: which sheets hold cells, and what is hidden, merged, crossed out
// or an error. read-excel-file reports none of it. Pure.

import { scanXml } from '../files/xml.js';

/** @typedef {Record<string, Uint8Array>} Parts the workbook's files, by path */
/** @typedef {{row: number, column: number}} Place both from 0 */
/**
 * @typedef {object} SheetLayout
 * @property {number} number among all sheets, from 1
 * @property {boolean} hidden
 * @property {number} cells from A1 to `last_cell`
 * @property {string} last_cell in the last row and the last column that have a value
 * @property {number[]} hidden_rows by a filter or by hand, from 0
 * @property {[Place, Place][]} merged the first and last cell of each range
 * @property {Place[]} struck
 * @property {Place[]} percents
 * @property {(Place & {text: string})[]} errors
 */

/** Excel's limit. */
const ROWS_MAX = 1_048_576;

/** @param {string | undefined} value */
const isTrue = (value) => value === '1' || value === 'true';

/** @param {string} address such as "B7" @returns {Place} */
function placeOf(address = '') {
  const [, letters = '', digits] = /^([A-Z]+)(\d+)$/.exec(address) ?? [];
  const column = [...letters].reduce((sum, letter) => 26 * sum + letter.charCodeAt(0) - 64, 0);
  return { row: Number(digits) - 1, column: column - 1 };
}

/** @typedef {{is_struck: boolean, is_percent: boolean}} Style */

/** @param {Uint8Array | undefined} xml @returns {Style[]} those of cells */
function cellStyles(xml) {
  /** @type {boolean[]} */
  const fonts = [];
  /** @type {Style[]} */
  const styles = [];
  const percent_formats = new Set(['9', '10']);
  let section = '';
  scanXml(xml, (name, { val = '1', fontId = '0', numFmtId, formatCode = '' }) => {
    if (['fonts', 'cellStyleXfs', 'cellXfs', 'dxfs'].includes(name)) section = name;
    else if (name === 'numFmt' && /[0#] ?%/.test(formatCode)) percent_formats.add(numFmtId);
    else if (section === 'fonts' && name === 'font') fonts.push(false);
    else if (section === 'fonts' && name === 'strike') fonts[fonts.length - 1] = isTrue(val);
    else if (section === 'cellXfs' && name === 'xf')
      styles.push({ is_struck: fonts[Number(fontId)] === true, is_percent: percent_formats.has(numFmtId) });
  });
  return styles;
}

/** @param {Uint8Array | undefined} xml @param {Style[]} styles @returns {Omit<SheetLayout, 'number' | 'hidden'>} */
function cellLayout(xml, styles) {
  /** @type {ReturnType<typeof cellLayout>} */
  const layout = { cells: 0, last_cell: '', hidden_rows: [], merged: [], struck: [], percents: [], errors: [] };
  let row = -1;
  let cell = { row, column: -1, letters: '' };
  const extent = { rows: 0, columns: 0, letters: '' };
  let tag = '';
  /** @type {Place | null} */
  let error = null;
  scanXml(
    xml,
    (name, { r, s, t, hidden, ht, ref = '' }) => {
      tag = name;
      if (name === 'row') {
        row = r ? Number(r) - 1 : row + 1;
        if (!(row < ROWS_MAX)) throw new RangeError('not the number of a row');
        cell.column = -1;
        if (isTrue(hidden) || Number(ht) === 0) layout.hidden_rows.push(row);
      } else if (name === 'c') {
        if (styles[Number(s)]?.is_struck) layout.struck.push(placeOf(r));
        if (styles[Number(s)]?.is_percent && (t ?? 'n') === 'n') layout.percents.push(placeOf(r));
        error = t === 'e' ? placeOf(r) : null;
        if (r !== undefined && !/^[A-Z]{1,3}\d{1,7}$/.test(r)) throw new RangeError('not the address of a cell');
        cell = r ? { ...placeOf(r), letters: r.replace(/\d/g, '') } : { row, column: cell.column + 1, letters: '' };
      } else if (name === 'v' || name === 'is') {
        extent.rows = Math.max(extent.rows, row + 1, cell.row + 1);
        if (cell.column >= extent.columns) Object.assign(extent, { columns: cell.column + 1, letters: cell.letters });
      } else if (name === 'mergeCell') {
        const [first, last = first] = ref.split(':');
        layout.merged.push([placeOf(first), placeOf(last)]);
      }
    },
    (text) => {
      if (error && tag === 'v' && text.trim() !== '') layout.errors.push({ ...error, text: text.trim() });
    },
  );
  return { ...layout, cells: extent.rows * Math.max(1, extent.columns), last_cell: extent.letters + extent.rows };
}

/** Chart, dialog and macro sheets are left out. Throws if the XML is malformed. @param {Parts} parts @returns {SheetLayout[]} */
export function worksheetLayouts(parts) {
  /** @type {Map<string, Uint8Array | undefined>} by relationship id */
  const worksheets = new Map();
  /** @type {Style[]} */
  let styles = [];
  scanXml(parts['xl/_rels/workbook.xml.rels'], (_, { Id, Type = '', Target = '' }) => {
    const xml = parts[Target.startsWith('/') ? Target.slice(1) : `xl/${Target}`];
    if (Type.endsWith('/worksheet')) worksheets.set(Id, xml);
    if (Type.endsWith('/styles')) styles = cellStyles(xml);
  });
  /** @type {SheetLayout[]} */
  const layouts = [];
  let number = 0;
  scanXml(parts['xl/workbook.xml'], (tag, { name, id, state = 'visible' }) => {
    if (tag !== 'sheet' || !name) return;
    number += 1;
    if (!worksheets.has(id)) return;
    layouts.push({ number, hidden: state !== 'visible', ...cellLayout(worksheets.get(id), styles) });
    worksheets.delete(id);
  });
  return layouts;
}
