// When closing a vote needs a second press, and when moving on closes it. Pure.

import { awaitedPapers } from '../../shared/awaited_papers.js';
import { isByTables } from '../../shared/projects.js';
import { isAnyoneMissing, turnoutOf } from './turnout.js';
import { hasTooFewToClose } from './warnings.js';

/** Closing it early costs little: it decides nothing, and it can be reopened, which a secret vote cannot. @param {Item} item */
export const isPlainPoll = (item) =>
  item.kind === 'vote' && !item.decides && item.secrecy !== 'secret' && !isByTables(item);

/** @param {State} state @param {Item} item */
export const asksBeforeClosing = (state, item) =>
  awaitedPapers(state, item) > 0 ||
  (!isPlainPoll(item) && (hasTooFewToClose(state, item) || isAnyoneMissing(turnoutOf(state, item))));

/**
 * The open poll on the projector, if showing `target` moves past it. A look back and a quick question only interrupt it.
 * @param {State} state @param {string} target an item's id @returns {Item | undefined}
 */
export function pollLeftBehind(state, target) {
  const { items, order, stage, workshop } = state,
    poll = items[stage.item ?? ''];
  if (poll?.status !== 'open' || !isPlainPoll(poll) || workshop?.self_paced) return undefined;
  if (awaitedPapers(state, poll) > 0) return undefined;
  return order.indexOf(target) > order.indexOf(poll.id) ? poll : undefined;
}
