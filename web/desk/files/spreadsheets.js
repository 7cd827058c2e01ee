// Writes spreadsheets. Entry of an on-demand bundle (web/build/desk.mjs).

import writeXlsx from 'write-excel-file/universal';

/** @typedef {{text: string, is_rtl?: boolean, colour?: string} | {number: number} | {date: string}} Cell a date is "2027-03-15" or "2027-03" */

/** Text is formatted as text, also where it is empty, so that nothing typed there becomes a formula or a date. @param {Cell} cell @param {boolean} is_rtl */
function contentOf(cell, is_rtl) {
  if ('number' in cell) return { value: cell.number, type: Number, format: '#,##0' };
  if ('date' in cell)
    return { value: new Date(cell.date), type: Date, format: cell.date.length > 7 ? 'yyyy-mm-dd' : 'yyyy-mm' };
  return {
    value: cell.text,
    type: String,
    format: '@',
    wrap: true,
    align: /** @type {'right' | 'left'} */ ((cell.is_rtl ?? is_rtl) ? 'right' : 'left'),
    ...(cell.colour && { backgroundColor: cell.colour }),
  };
}

/**
 * @param {Cell[][]} rows the first has the headings
 * @param {{name: string, widths: number[], is_rtl: boolean}} sheet @returns {Promise<Blob>}
 */
export function writeSpreadsheet(rows, { name, widths, is_rtl }) {
  const cells = rows.map((row, at) =>
    row.map((cell) => ({
      ...contentOf(cell, is_rtl),
      alignVertical: /** @type {const} */ ('top'),
      ...(at === 0 && { fontWeight: /** @type {const} */ ('bold') }),
    })),
  );
  const columns = widths.map((width) => ({ width }));
  return writeXlsx(cells, { sheet: name, columns, rightToLeft: is_rtl, stickyRowsCount: 1 }).toBlob();
}
