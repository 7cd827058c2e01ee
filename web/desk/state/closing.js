// When closing a vote needs a second press, and when moving on closes it. Pure.

import { awaitedPapers } from '../../shared/awaited_papers.js';
import { quorumCount } from '../../shared/electorate.js';
import { isByTables } from '../../shared/projects.js';
import { isAnyoneMissing, missingWords, turnoutOf } from './turnout.js';
import { hasTooFewToClose } from './warnings.js';

/** Closing it early costs little: it decides nothing, and it can be reopened, which a secret vote cannot. @param {Item} item */
export const isPlainPoll = (item) =>
  item.kind === 'vote' && !item.decides && item.secrecy !== 'secret' && !isByTables(item);

/** @param {State} state @param {Item} item */
export const lacksQuorum = (state, item) => turnoutOf(state, item).voted < (quorumCount(state, item)?.needed ?? 0);

/** Why closing needs a second press. @param {I18n} i18n @param {State} state @param {Item} item */
export function closingWarning(i18n, state, item) {
  if (!lacksQuorum(state, item)) return missingWords(i18n, item, turnoutOf(state, item));
  return i18n.t(item.secrecy === 'secret' ? 'close_no_quorum_secret' : 'close_no_quorum');
}

/** @param {State} state @param {Item} item */
export const asksBeforeClosing = (state, item) =>
  awaitedPapers(state, item) > 0 ||
  (!isPlainPoll(item) &&
    (hasTooFewToClose(state, item) || lacksQuorum(state, item) || isAnyoneMissing(turnoutOf(state, item))));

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
