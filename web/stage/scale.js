// Splits a list into pages. Pure.

/**
 * Pages of nearly equal length: 13 lines on pages of 12 are 7 and 6, not 12 and 1.
 * @template Line
 * @param {Line[]} lines
 * @param {number} most
 * @returns {Line[][]}
 */
export function pagesOf(lines, most) {
  const count = Math.max(1, Math.ceil(lines.length / most));
  const size = Math.ceil(lines.length / count);
  return Array.from({ length: count }, (_, page) => lines.slice(page * size, (page + 1) * size)).filter(
    (page, index) => page.length > 0 || index === 0,
  );
}
