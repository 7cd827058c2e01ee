// Splits a result's table that is wider than the screen. Pure.

import { LEGIBLE } from '../fit.js';

/** @typedef {import('../../shared/sheet.js').Table} Table */

const PADDING = 1; // of a cell, in ems
const HEAD_LINES = 3;
const NAME_SHARE = 1 / 3; // of the width, as in result_tables.css

/**
 * @param {Table} table
 * @param {number} width in units of --u
 * @param {(text: string) => number} widthOf in ems
 * @returns {number[][]} the columns of each part, without the first, which all parts repeat
 */
export function columnGroups({ head, lines }, width, widthOf) {
  const ems = width / LEGIBLE,
    [, ...widths] = head.map(
      (title, column) =>
        PADDING +
        Math.max(
          widthOf(title) / HEAD_LINES,
          ...[...title.split(' '), ...lines.map(({ cells }) => cells[column] ?? '')].map(widthOf),
        ),
    );
  const room = ems * (1 - NAME_SHARE),
    groups = [/** @type {number[]} */ ([])];
  let used = 0;
  widths.forEach((own, at) => {
    const needed = Math.min(own, ems * NAME_SHARE);
    if (used > 0 && used + needed > room) {
      groups.push([]);
      used = 0;
    }
    groups[groups.length - 1].push(at + 1);
    used += needed;
  });
  return groups;
}
