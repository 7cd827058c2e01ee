// Writes a document's headings, lists and tables as the text that the agenda's reader takes, in Markdown's manner. Pure.

/** @typedef {{heading?: number, mark?: string, level?: number, is_bold?: boolean}} Format */

/** @typedef {{lines: string[], across?: unknown, down?: unknown}} Cell with the columns and rows that it covers */

const SPAN_MAX = 30;
const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

/** @param {'bullet' | 'letter' | 'number'} kind @param {number} count from 1 @param {number} level from 0 */
export const listMark = (kind, count, level) =>
  kind === 'bullet' ? '•◦▪'[level % 3] : kind === 'letter' ? `${LETTERS[(count - 1) % LETTERS.length]})` : `${count}.`;

/** Tabs become spaces, because they would make a table. @param {string} text @param {Format} format @returns {string[]} */
export function paragraphLines(text, { heading, mark, level = 0, is_bold }) {
  const lines = text.split('\n').map((line) => line.replace(/\t+/gu, '  ').trim());
  if (!lines.some(Boolean)) return [''];
  return lines.filter(Boolean).map((line, at) => {
    const shown = is_bold && !heading ? `**${line}**` : line;
    if (at > 0) return mark ? `${'  '.repeat(level)}${shown}` : shown;
    return `${heading ? `${'#'.repeat(heading)} ` : '  '.repeat(level)}${mark ? `${mark} ` : ''}${shown}`;
  });
}

/** A merged cell leaves empty ones, unless it is the whole row. @param {Cell[][]} rows @returns {string[][][]} */
function inColumns(rows) {
  /** For each column, how many more rows the cell above covers. @type {number[]} */
  const covered = [];
  const spanOf = (/** @type {unknown} */ span) => Math.min(Math.max(1, Number(span) || 1), SPAN_MAX);
  return rows.map((cells) => {
    /** @type {string[][]} */
    const laid = [];
    for (const { lines, across, down } of cells) {
      for (; covered[laid.length] > 0; laid.push([])) covered[laid.length] -= 1;
      for (let at = 0; at < (cells.length > 1 ? spanOf(across) : 1); at++) {
        covered[laid.length] = spanOf(down) - 1;
        laid.push(at === 0 ? lines : []);
      }
    }
    for (let at = laid.length; at < covered.length; at++) covered[at] = Math.max(0, (covered[at] ?? 0) - 1);
    return laid;
  });
}

/** @param {Cell[][]} table @returns {string[]} */
export function tableLines(table) {
  const rows = inColumns(table);
  const cellText = (/** @type {string[]} */ lines) =>
    lines
      .map((line) =>
        line
          .replace(/^\s*#+ |\*\*/gu, '')
          .replace(/\|/gu, '\\|')
          .trim(),
      )
      .filter(Boolean)
      .join('<br>');
  // A table that frames a whole page is only its layout.
  if (rows.every((cells) => cells.length <= 1) || rows.flat(2).some((line) => line.startsWith('|')))
    return rows.flat(2);
  return ['', ...rows.map((cells) => `| ${cells.map(cellText).join(' | ')} |`), ''];
}

/** @param {string[]} lines */
export const outlineText = (lines) =>
  lines
    .join('\n')
    .replace(/\n{3,}/gu, '\n\n')
    .replace(/^\n+|\s+$/gu, '');
