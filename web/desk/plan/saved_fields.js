// The values that the server has for the plan's fields. Pure.

import { ANSWERS, isSameRow } from './register.js';

/** @import {Change, Register, SavedField} from '../../shared/register_types.d.ts' */
/** @import {Place} from './register.js' */

const READING_FIELDS = ['reading', 'women', 'reached', 'note'];

/** Null if it clears its field. @param {Change} change */
export const valueOf = ({ field, value }) => (value === '' && !ANSWERS.includes(field) ? null : value);

/** @param {SavedField[]} fields @returns {(at: Place) => SavedField | undefined} */
function indexOf(fields) {
  const hashOf = (/** @type {Place} */ at) => JSON.stringify([at.subject, at.indicator, at.funding, at.field, at.key]),
    index = new Map(fields.map((one) => [hashOf(one), one]));
  return (at) => index.get(hashOf(at));
}

/** Readings that were set aside count as empty. @param {SavedField[]} fields @returns {(at: Place) => string | null} */
export function savedValues(fields) {
  const find = indexOf(fields),
    clearings = fields.filter(({ field, value }) => field === 'readings_cleared' && value === 'on');
  const isSetAside = (/** @type {SavedField} */ saved) =>
    READING_FIELDS.includes(saved.field) && clearings.some((one) => isSameRow(one, saved) && one.entry > saved.entry);
  return (at) => {
    const saved = find(at);
    return saved && !isSetAside(saved) ? valueOf(saved) : null;
  };
}

/** What the server has lost because a backup was restored. @param {Register} before @param {Register} now @returns {Change[]} */
export function lostChanges(before, now) {
  const find = indexOf(now.fields);
  return before.fields.flatMap(({ entry, ...change }) => {
    const saved = find(change),
      is_older = entry > now.entry || (saved && saved.entry < entry);
    return is_older && change.value && change.value !== saved?.value ? [change] : [];
  });
}
