// Applies a sheet's layout to its values, so that the rows say what the organiser sees in the spreadsheet. Pure.

/**
 * @typedef {object} RowMarks
 * @property {boolean} hidden
 * @property {number[]} struck the columns that are crossed out
 * @property {number[]} merged the columns whose text belongs to a merged cell that begins in an earlier row
 */

/**
 * @param {string[][]} values all rows of one width
 * @param {import('./workbook_layout.js').SheetLayout} layout
 * @returns {{rows: string[][], marks: Map<number, RowMarks>}} `marks` by row, from 0
 */
export function shownSheet(values, layout) {
  const rows = values.map((cells) => [...cells]);
  /** @type {Map<number, RowMarks>} */
  const marks = new Map();
  /** @param {number} row */
  function marksOf(row) {
    const found = marks.get(row) ?? { hidden: false, struck: [], merged: [] };
    marks.set(row, found);
    return found;
  }
  for (const row of layout.hidden_rows) marksOf(row).hidden = true;
  for (const { row, column } of layout.struck) marksOf(row).struck.push(column);
  for (const { row, column, text } of layout.errors) if (rows[row]?.[column] !== undefined) rows[row][column] = text;
  for (const { row, column } of layout.percents)
    if (rows[row]?.[column]) rows[row][column] = `${Number((100 * Number(rows[row][column])).toPrecision(12))}%`;

  // A merged cell counts for each of its filled rows. It is not repeated sideways, where it is usually a title.
  const is_filled = rows.map((cells) => cells.some((cell) => cell !== ''));
  /** @type {Map<number, number>} the last merged row of each column; only a damaged file has ranges that overlap */
  const merged_until = new Map();
  for (const [{ row: top, column }, last] of [...layout.merged].sort(([a], [b]) => a.row - b.row)) {
    if (!rows[top]?.[column] || top <= (merged_until.get(column) ?? -1)) continue;
    merged_until.set(column, last.row);
    for (let row = top + 1; row <= last.row && row < rows.length; row++) {
      if (!is_filled[row]) continue;
      rows[row][column] = rows[top][column];
      marksOf(row).merged.push(column);
    }
  }
  return { rows, marks };
}
