// Splits a result's table that is wider than the screen. Pure.

import { LEGIBLE } from '../fitting.js';

/** @typedef {import('../../shared/sheet.js').Table} Table */

const PADDING = 1; // of a cell, in ems
const NAME_SHARE = 0.4; // of the width, beyond which names wrap

/**
 * @param {Table} table
 * @param {number} width in units of --u
 * @param {(text: string) => number} widthOf in ems
 * @returns {number[][]} the columns of each part, without the first, which all parts repeat
 */
export function columnGroups({ head, lines }, width, widthOf) {
  const ems = width / LEGIBLE,
    [names, ...widths] = head.map(
      (title, column) =>
        PADDING + Math.max(...[...title.split(' '), ...lines.map(({ cells }) => cells[column] ?? '')].map(widthOf)),
    );
  const room = ems - Math.min(names, ems * NAME_SHARE),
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
