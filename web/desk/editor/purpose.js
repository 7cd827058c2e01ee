// The purpose of a vote that is being edited, and the members of its definition that state it. Pure.

import { purposeOf } from '../../shared/purpose.js';
import { kindOf } from './catalogue.js';
import { fittingRole } from './role.js';

/** @typedef {import('../../shared/purpose.js').Purpose} Purpose */

/** In an agenda file these decide, but a new one starts as a poll. */
const PLAIN_CHOICES = ['plurality', 'approval', 'borda'];

/** @param {string} method @returns {Purpose[]} */
export const purposesFor = (method) =>
  method === 'plurality' ? ['poll', 'motion', 'selection'] : method === 'number' ? ['poll'] : ['poll', 'selection'];

/** @param {string} method @returns {Purpose} of a new vote */
export const firstPurpose = (method) => (kindOf(method).asks || PLAIN_CHOICES.includes(method) ? 'poll' : 'selection');

/** @param {string} method @param {Definition} value */
export const purposeIn = (method, { decides = !kindOf(method).asks, in_favour }) =>
  purposeOf({ decides, in_favour: method === 'plurality' ? in_favour : undefined });

/**
 * Members that are undefined are to be removed.
 * @param {string} method @param {Purpose} purpose @param {string} [in_favour] of a motion @returns {Definition}
 */
export function purposeFields(method, purpose, in_favour) {
  const decides = purpose !== 'poll';
  return {
    decides: decides === !kindOf(method).asks ? undefined : decides,
    in_favour: purpose === 'motion' ? in_favour : undefined,
    priorities: undefined,
    role: fittingRole(method, purpose),
  };
}

/** An anonymous poll that becomes a decision takes the meeting's secrecy. @param {Definition} value @param {Purpose} from @param {Purpose} to */
export const secrecyAfterChange = ({ secrecy }, from, to) =>
  from === 'poll' && to !== 'poll' && secrecy === 'pseudonymous' ? { secrecy: undefined } : {};

/**
 * A purpose that was chosen stays, if the new method can serve it. Otherwise the vote gets the usual one of that method.
 * @param {Definition} value @param {string} from @param {string} to @param {boolean} is_survey whose questions are polls
 * @returns {Definition} changes to the value
 */
export function purposeAfterChange(value, from, to, is_survey) {
  const purpose = purposeIn(from, value),
    stays = (is_survey || purpose !== firstPurpose(from)) && purposesFor(to).includes(purpose),
    next = stays ? purpose : firstPurpose(to);
  const fields = { ...purposeFields(to, next, value.in_favour), ...secrecyAfterChange(value, purpose, next) };
  const role = value.role ?? (value.priorities ? 'priorities' : undefined),
    was_chosen = next === purpose && (value.priorities || role !== fittingRole(from, purpose));
  return was_chosen ? { ...fields, role: fittingRole(to, next, role) } : fields;
}
