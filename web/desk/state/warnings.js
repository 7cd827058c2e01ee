// Which warning applies to a vote whose secret responses are withheld or would be exposed. Pure.

import { isWithheld, secretBallotsIn } from '../../shared/result_status.js';
import { itemsInOrder, tallyOf } from '../../shared/store.js';
import { isWaitingForOptions } from './steps.js';
import { attendanceOf } from './turnout.js';
import { canReopen } from './ui.js';

/**
 * @typedef {object} Warning
 * @property {'secret_papers'|'reopenable'|'withheld'} kind `reopenable`: withheld, but not final
 * @property {Item} item the vote that it is about
 */

const PRESENT_MIN = 3;

/**
 * Whether a secret vote would be withheld if it closed now. The rule is that of server/record/counting-rules.txt.
 * @param {State} state @param {Item} item @param {number} [present] the number that the chair is confirming
 */
export function hasTooFewToClose(state, item, present) {
  const { group_limit = 1, self_paced } = state.workshop ?? {},
    tally = tallyOf(state, item.id),
    ballots = secretBallotsIn(tally),
    is_by_hands_only = !!tally?.ballots && ballots === 0;
  if (item.secrecy !== 'secret' || item.params?.reasons || group_limit <= 1 || is_by_hands_only) return false;
  const { voted, of = Infinity, members = state.room.cards?.valid } = attendanceOf(state, item),
    has_whole_body = !!members && ballots >= members,
    has_all_present = !self_paced && ballots >= PRESENT_MIN && voted >= (present ?? of);
  return ballots < group_limit && !has_whole_body && !has_all_present;
}

/** @param {State} state @param {Item} item @returns {Warning | null} */
export function warningFor(state, item) {
  const source = isWaitingForOptions(item) ? state.items[item.carries ?? ''] : undefined;
  if (source && needsAskingAgain(state, source)) return withheldWarning(source);
  // The dialog that ends a survey has its own warning.
  if (item.secrecy !== 'secret' || state.workshop?.self_paced) return null;
  if (needsAskingAgain(state, item)) return withheldWarning(item);
  return attendanceOf(state, item).exposed_phones ? { kind: 'secret_papers', item } : null;
}

/** @param {Item} item @returns {Warning} */
const withheldWarning = (item) => ({ kind: canReopen(item) ? 'reopenable' : 'withheld', item });

/** Withheld, and not yet repeated as an anonymous vote. @param {State} state @param {Item} item */
function needsAskingAgain(state, item) {
  if (item.status !== 'closed' || !isWithheld(tallyOf(state, item.id))) return false;
  const items = itemsInOrder(state),
    title = JSON.stringify(item.title);
  return !items
    .slice(items.indexOf(item) + 1)
    .some((later) => later.kind === 'vote' && later.secrecy !== 'secret' && JSON.stringify(later.title) === title);
}
