// Whether merging similar ideas is the next step of the day. Pure.

import { standingRound } from '../../shared/result.js';
import { isCards } from '../../shared/stacks.js';
import { isCarried } from './carry.js';
import { outcomesOf } from './outcomes.js';
import { canSort, isCarrying, outcomeKey } from '../state/ui.js';

/** It is offered once: for revealed ideas that nobody has merged or carried yet. @param {State} state @param {import('../state/ui.js').Ui} ui */
export const mergesNext = (state, ui) => (/** @type {Item} */ item) => {
  if (!isCards(item) || !canSort(item) || !item.revealed) return false;
  if (ui.merge_offered.includes(outcomeKey(item)) || isCarrying(state, ui) || isCarried(state, item)) return false;
  const { outcomes } = outcomesOf(state, item, standingRound(item));
  return outcomes.length >= 2 && outcomes.every(({ options }) => options.length === 1);
};
