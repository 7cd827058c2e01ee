// Which warning applies to a vote whose secret responses would stay hidden or be exposed. Pure.

import { isWithheld, secretBallotsIn } from '../../shared/result_status.js';
import { itemsInOrder, tallyOf } from '../../shared/store.js';
import { isWaitingForOptions } from './steps.js';
import { attendanceOf } from './turnout.js';

/**
 * @typedef {object} Warning
 * @property {'secret_open'|'secret_close'|'secret_timer'|'secret_papers'|'withheld'} kind
 * @property {Item} item the vote that it is about
 */

/** @param {State} state */
const limitOf = (state) => state.workshop?.group_limit ?? 1;

/** @param {State} state @param {Item | undefined} item @param {number} count */
const isTooFew = (state, item, count) =>
  item?.secrecy === 'secret' && !item.params?.reasons && limitOf(state) > 1 && count < limitOf(state);

/** Whether a secret vote would be withheld even if everybody in the room took part. @param {State} state @param {Item | undefined} item */
export const hasTooFewToOpen = (state, item) => isTooFew(state, item, state.room.attendance?.of ?? Infinity);

/** Whether a secret vote would be withheld if it closed now. @param {State} state @param {Item} item */
export function hasTooFewToClose(state, item) {
  const tally = tallyOf(state, item.id),
    is_by_hands_only = !!tally?.ballots && secretBallotsIn(tally) === 0;
  return !is_by_hands_only && isTooFew(state, item, secretBallotsIn(tally));
}

/** @param {State} state @param {Item} item @param {boolean} closing the facilitator has pressed "close" once @returns {Warning | null} */
export function warningFor(state, item, closing) {
  const source = isWaitingForOptions(item) ? state.items[item.carries ?? ''] : undefined;
  if (source && needsAskingAgain(state, source)) return { kind: 'withheld', item: source };
  // A survey's respondents come after it opens, and the dialog that ends it has its own warning.
  if (item.kind !== 'vote' || state.workshop?.self_paced) return null;
  const kind = item.secrecy === 'secret' ? secretWarning(state, item, closing) : null;
  return kind && { kind, item };
}

/** @param {State} state @param {Item} item @param {boolean} closing @returns {Warning['kind'] | null} */
function secretWarning(state, item, closing) {
  if (item.status === 'waiting') return hasTooFewToOpen(state, item) ? 'secret_open' : null;
  if (item.status === 'closed') return needsAskingAgain(state, item) ? 'withheld' : null;
  if (attendanceOf(state, item).exposed_phones) return 'secret_papers';
  if (!hasTooFewToClose(state, item)) return null;
  if (closing) return 'secret_close';
  return item.ends !== undefined && item.then === 'close' ? 'secret_timer' : null;
}

/** Withheld, and not yet repeated as an anonymous vote. @param {State} state @param {Item} item */
function needsAskingAgain(state, item) {
  if (item.status !== 'closed' || !isWithheld(tallyOf(state, item.id))) return false;
  const items = itemsInOrder(state),
    title = JSON.stringify(item.title);
  return !items
    .slice(items.indexOf(item) + 1)
    .some((later) => later.kind === 'vote' && later.secrecy !== 'secret' && JSON.stringify(later.title) === title);
}
