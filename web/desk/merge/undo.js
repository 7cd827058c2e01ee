// The commands that take back a merge, an unmerge or a new title. Pure.

import { afterAct } from '../ideas/sorting.js';

/** @typedef {import('../ideas/sorting.js').Joining} Joining */

/**
 * Only groups that the commands touched are restored, so what another console merged elsewhere stays.
 * @param {readonly string[][]} before the merged groups @param {readonly Joining[]} acts @returns {Joining[]}
 */
export function undoOf(before, acts) {
  const after = acts.reduce(afterAct, [...before]);
  /** @param {readonly string[][]} some @param {readonly string[][]} others */
  const onlyIn = (some, others) =>
    some.filter((group) => others.every((other) => other.join('\n') !== group.join('\n')));
  return [
    ...onlyIn(after, before).map((options) => /** @type {Joining} */ ({ do: 'part', options })),
    ...onlyIn(before, after).map((options) => /** @type {Joining} */ ({ do: 'merge', options })),
  ];
}
