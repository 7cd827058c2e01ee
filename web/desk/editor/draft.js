// The limits and types that the editing of votes shares. Pure.

import { hasBegun } from '../../shared/current_round.js';

/** @typedef {Record<string, any>} Values of the fields of one method */
/** @typedef {{at: string, args?: Record<string, number | string>, key?: string}} Wrong  `at`: the field; `key`: of the sentence, `wrong_AT` if absent */

/** The server's bound on one item. */
export const OPTIONS_MAX = 200;

/** Once voting on it was open, a vote keeps its secrecy. @param {Item | null} item */
export function isSecrecyLocked(item) {
  return item !== null && (item.settled === true || hasBegun(item));
}
