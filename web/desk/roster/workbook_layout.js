// What an XLSX workbook shows besides its cell values: which sheets hold cells, and what is hidden, merged, crossed out
// or an error. read-excel-file reports none of it. Pure.

import { scanXml } from '../files/xml.js';

/** @typedef {Record<string, Uint8Array>} Parts the workbook's files, by path */
/** @typedef {{row: number, column: number}} Place both from 0 */
/**
 * @typedef {object} SheetLayout
 * @property {number} number among all sheets, from 1
 * @property {boolean} hidden
 * @property {number[]} hidden_rows by a filter or by hand, from 0
 * @property {[Place, Place][]} merged the first and last cell of each range
 * @property {Place[]} struck
 * @property {(Place & {text: string})[]} errors
 */

/** @param {string | undefined} value */
const isTrue = (value) => value === '1' || value === 'true';

/** @param {string} address such as "B7" @returns {Place} */
function placeOf(address = '') {
  const [, letters = '', digits] = /^([A-Z]+)(\d+)$/.exec(address) ?? [];
  const column = [...letters].reduce((sum, letter) => 26 * sum + letter.charCodeAt(0) - 64, 0);
  return { row: Number(digits) - 1, column: column - 1 };
}

/** @param {Uint8Array | undefined} xml @returns {boolean[]} for each cell style, whether it crosses text out */
function struckStyles(xml) {
  /** @type {boolean[]} */
  const fonts = [];
  /** @type {boolean[]} */
  const styles = [];
  let section = '';
  scanXml(xml, (name, { val = '1', fontId = '0' }) => {
    if (['fonts', 'cellStyleXfs', 'cellXfs', 'dxfs'].includes(name)) section = name;
    else if (section === 'fonts' && name === 'font') fonts.push(false);
    else if (section === 'fonts' && name === 'strike') fonts[fonts.length - 1] = isTrue(val);
    else if (section === 'cellXfs' && name === 'xf') styles.push(fonts[Number(fontId)] === true);
  });
  return styles;
}

/** @param {Uint8Array | undefined} xml @param {boolean[]} struck_styles @returns {Omit<SheetLayout, 'number' | 'hidden'>} */
function cellLayout(xml, struck_styles) {
  /** @type {ReturnType<typeof cellLayout>} */
  const layout = { hidden_rows: [], merged: [], struck: [], errors: [] };
  let row = -1;
  let tag = '';
  /** @type {Place | null} */
  let error = null;
  scanXml(
    xml,
    (name, { r, s, t, hidden, ht, ref = '' }) => {
      tag = name;
      if (name === 'row') {
        row = r ? Number(r) - 1 : row + 1;
        if (isTrue(hidden) || Number(ht) === 0) layout.hidden_rows.push(row);
      } else if (name === 'c') {
        if (struck_styles[Number(s)]) layout.struck.push(placeOf(r));
        error = t === 'e' ? placeOf(r) : null;
      } else if (name === 'mergeCell') {
        const [first, last = first] = ref.split(':');
        layout.merged.push([placeOf(first), placeOf(last)]);
      }
    },
    (text) => {
      if (error && tag === 'v' && text.trim() !== '') layout.errors.push({ ...error, text: text.trim() });
    },
  );
  return layout;
}

/** Chart, dialog and macro sheets are left out. Throws if the XML is malformed. @param {Parts} parts @returns {SheetLayout[]} */
export function worksheetLayouts(parts) {
  /** @type {Map<string, Uint8Array | undefined>} by relationship id */
  const worksheets = new Map();
  /** @type {boolean[]} */
  let struck_styles = [];
  scanXml(parts['xl/_rels/workbook.xml.rels'], (_, { Id, Type = '', Target = '' }) => {
    const xml = parts[Target.startsWith('/') ? Target.slice(1) : `xl/${Target}`];
    if (Type.endsWith('/worksheet')) worksheets.set(Id, xml);
    if (Type.endsWith('/styles')) struck_styles = struckStyles(xml);
  });
  /** @type {SheetLayout[]} */
  const layouts = [];
  let number = 0;
  scanXml(parts['xl/workbook.xml'], (tag, { name, id, state = 'visible' }) => {
    if (tag !== 'sheet' || !name) return;
    number += 1;
    if (!worksheets.has(id)) return;
    layouts.push({ number, hidden: state !== 'visible', ...cellLayout(worksheets.get(id), struck_styles) });
    worksheets.delete(id);
  });
  return layouts;
}
