// What a vote is for, as in include/sawt/purpose.hpp. Pure.

import { itemsInOrder } from './store.js';

/** @typedef {'poll' | 'motion' | 'selection'} Purpose */
/** @typedef {Pick<import('./wire.js').Item, 'decides' | 'in_favour' | 'priorities' | 'params' | 'form'>} Vote */

/** @param {Vote} vote @returns {Purpose} */
export const purposeOf = ({ decides, in_favour }) => (!decides ? 'poll' : in_favour ? 'motion' : 'selection');

/** Unless the vote says so itself: if it selects several options by a method that is not meant for elections. @param {Vote} vote */
export function setsPriorities(vote) {
  const { priorities, params, form } = vote,
    elects = form?.ballot === 'choice' || ['rounds', 'committee'].includes(form?.result ?? '');
  return purposeOf(vote) === 'selection' && (priorities ?? (!elects && (params?.seats ?? 1) > 1));
}

/** The key of an export's name. A meeting without priorities or working groups gets minutes. @param {string} format @param {import('./store.js').State} state */
export function fileKeyOf(format, state) {
  const makesPlan = (/** @type {Vote} */ vote) => setsPriorities(vote) || vote.form?.ballot === 'sheets';
  return format === 'plan' && !itemsInOrder(state).some(makesPlan) ? 'file_minutes' : `file_${format}`;
}
