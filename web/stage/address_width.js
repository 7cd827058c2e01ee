// The width of the join address, from which the style sheets choose a size that keeps it on one line.

import { canBeTyped } from '../shared/qr.js';

/**
 * An upper estimate for the bold face, in ems. It is at least 1, because style sheets divide by it.
 * @param {{url: string, host: string} | null | undefined} join
 */
export function addressWidth(join) {
  const characters = join && canBeTyped(join) ? [...join.host] : [];
  const widthOf = (/** @type {string} */ character) =>
    /[.:ijl]/.test(character) ? 0.3 : /[mwMW]/.test(character) ? 0.95 : 0.6;
  return Math.max(1, Math.ceil(characters.reduce((sum, character) => sum + widthOf(character), 0) * 10) / 10);
}
