// What the main button and the next key do. Pure.

import { itemsInOrder } from '../../shared/store.js';
import { carriesNext } from '../ideas/carry.js';
import { mergesNext } from '../ideas/merge_step.js';
import { nextStep } from '../state/steps.js';

/** @param {State} state @param {import('../state/ui.js').Ui} ui @param {Item | null} item the current one */
export function upcomingStep(state, ui, item) {
  const [carries, merges] = [carriesNext(state, ui), mergesNext(state, ui)];
  return nextStep(item, state.stage, itemsInOrder(state), ui.seen, carries, merges, state.questions?.list);
}
