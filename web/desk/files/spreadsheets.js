// Reads and writes spreadsheets. Entry of an on-demand bundle (web/build/desk.mjs).

import writeXlsx from 'write-excel-file/universal';

import { FILE_BYTES_MAX, readTableFile } from '../roster/table_file.js';

export { decodeAnyText as readAnyText } from '../roster/table_file.js';

/** Cells keep their line breaks. @param {File} file @returns {ReturnType<typeof readTableFile>} */
export const readSpreadsheet = async (file) =>
  file.size > FILE_BYTES_MAX
    ? { problem: 'too_big' }
    : readTableFile(new Uint8Array(await file.arrayBuffer()), { keeps_lines: true });

/**
 * Every cell is formatted as text, also the empty ones, so that nothing typed there becomes a formula or a date.
 * @param {{text: string, is_rtl?: boolean, colour?: string}[][]} rows the first has the headings
 * @param {{name: string, widths: number[], is_rtl: boolean}} sheet @returns {Promise<Blob>}
 */
export function writeSpreadsheet(rows, { name, widths, is_rtl }) {
  const cells = rows.map((row, at) =>
    row.map(({ text, is_rtl: is_right = is_rtl, colour }) => ({
      // Spreadsheets read _x000D_ as the character with that number.
      value: text.replace(/_(?=x[\da-f]{4}_)/giu, '_x005F_'),
      type: String,
      format: '@',
      wrap: true,
      alignVertical: /** @type {const} */ ('top'),
      align: /** @type {'right' | 'left'} */ (is_right ? 'right' : 'left'),
      ...(colour && { backgroundColor: colour }),
      ...(at === 0 && { fontWeight: /** @type {const} */ ('bold') }),
    })),
  );
  const columns = widths.map((width) => ({ width }));
  return writeXlsx(cells, { sheet: name, columns, rightToLeft: is_rtl, stickyRowsCount: 1 }).toBlob();
}
