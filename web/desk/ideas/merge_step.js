// What follows the close of a round of ideas: the board, or the vote on its topics. Pure.

import { isAnnounced } from '../../shared/announced.js';
import { currentRound } from '../../shared/current_round.js';
import { isCards } from '../../shared/stacks.js';
import { repeatAmong } from '../paste/spelling.js';
import { isWaitingForOptions } from '../state/steps.js';
import { isCarrying, outcomeKey } from '../state/ui.js';
import { ballotsFor, isCarried } from './carry.js';
import { isMostlySorted, outcomesOf } from './outcomes.js';

/** It is offered once: for revealed ideas that are neither sorted nor carried yet. @param {State} state @param {import('../state/ui.js').Ui} ui */
export const mergesNext = (state, ui) => (/** @type {Item} */ item) => {
  if (!isCards(item) || !isAnnounced(item)) return false;
  if (ui.merge_offered.includes(outcomeKey(item)) || isCarrying(state, ui) || isCarried(state, item)) return false;
  const { outcomes } = outcomesOf(state, item, currentRound(item));
  return (
    outcomes.length >= 2 &&
    !isMostlySorted(outcomes) &&
    outcomes.every(({ options, topic }) => topic || options.length === 1)
  );
};

/**
 * The step that gives the topics to the vote that waits for them. It needs no form if no idea is left over and no two topics have one title.
 * @param {State} state @param {Item} item @returns {import('../state/steps.js').Step | null} null unless the ideas are sorted
 */
export function topicsStep(state, item) {
  const { outcomes } = outcomesOf(state, item, currentRound(item)),
    [vote] = ballotsFor(state, item);
  if (!isMostlySorted(outcomes) || vote?.carries !== item.id || !isWaitingForOptions(vote)) return null;
  const is_ready =
    outcomes.every(({ topic, categorised }) => topic && !categorised) &&
    !repeatAmong(outcomes, ({ option: { text } }) => (typeof text === 'string' ? text : Object.values(text)[0]));
  return { do: 'carry', item: item.id, is_ready };
}
