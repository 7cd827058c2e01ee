// When closing a vote needs a second press, and when moving on closes it. Pure.

import { isByTables } from '../../shared/projects.js';
import { needsSubmitting } from '../../shared/purpose.js';
import { joinFacts } from '../components/format.js';
import { progressOf } from '../projects/model.js';
import { attendanceOf, cutOffIn, missingWords } from './turnout.js';
import { hasTooFewToClose } from './warnings.js';

/** Closing it early costs little: it decides nothing, and it can be reopened, which a counted secret vote cannot. @param {Item} item */
export const isPlainPoll = (item) =>
  item.kind === 'vote' && !item.decides && item.secrecy !== 'secret' && !isByTables(item);

/** @param {State} state @param {Item} item */
export const lacksQuorum = (state, item) => attendanceOf(state, item).quorum_met === false;

/** @param {I18n} i18n @param {Item} item @param {boolean} has_too_few it would be withheld, and so could be reopened */
export const noQuorumWarning = (i18n, item, has_too_few) =>
  i18n.t(item.secrecy === 'secret' && !has_too_few ? 'close_no_quorum_secret' : 'close_no_quorum');

/** Why closing needs a second press. @param {I18n} i18n @param {State} state @param {Item} item */
export function closingWarning(i18n, state, item) {
  if (attendanceOf(state, item).exposed_phones) return i18n.t('close_exposes_phones');
  if (lacksQuorum(state, item)) return noQuorumWarning(i18n, item, hasTooFewToClose(state, item));
  // Nothing tells when a budget or a working group's sheet is complete.
  const collects = !needsSubmitting(item) && !isByTables(item) && item.form?.ballot !== 'budget';
  // A phone shows its ballot from an annulled vote as complete, but does not send it by itself.
  const follows_annulled = !!item.rounds?.[item.round - 1]?.earlier?.length;
  return joinFacts(
    missingWords(i18n, state, item),
    collects &&
      !!attendanceOf(state, item).missing &&
      i18n.t(follows_annulled ? 'close_needs_resending' : 'close_collects'),
  );
}

/** @param {State} state @param {Item} item */
export function asksBeforeClosing(state, item) {
  const { awaits_papers = false, complete, exposed_phones } = attendanceOf(state, item);
  if (awaits_papers || isPlainPoll(item)) return awaits_papers;
  const is_unfinished = !complete || progressOf(state, item, item.round).incomplete > 0 || cutOffIn(state, item) > 0;
  return is_unfinished || Boolean(exposed_phones) || hasTooFewToClose(state, item) || lacksQuorum(state, item);
}

/** What a countdown may do at zero. @param {State} state @param {Item} item @param {'warn' | 'close'} [wanted] */
export const atZero = (state, item, wanted = 'warn') => (attendanceOf(state, item).holds_timer ? 'warn' : wanted);

/**
 * The open poll on the projector, if showing `target` moves past it. A look back and a quick question only interrupt it.
 * @param {State} state @param {string} target an item's id @returns {Item | undefined}
 */
export function pollLeftBehind(state, target) {
  const { items, order, stage, workshop } = state,
    poll = items[stage.item ?? ''];
  if (poll?.status !== 'open' || !isPlainPoll(poll) || workshop?.self_paced) return undefined;
  if (attendanceOf(state, poll).awaits_papers) return undefined;
  return order.indexOf(target) > order.indexOf(poll.id) ? poll : undefined;
}

/** Closes a vote that is about to be edited or cleared, where a phone's unsent ballot must not arrive. @param {string} item @returns {Act} */
export const closeWithoutCollecting = (item) => /** @type {Act} */ ({ do: 'close', item, collect: false });
