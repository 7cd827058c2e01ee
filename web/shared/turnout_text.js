// Puts the server's attendance into words, the same on every screen. Pure.

/** @typedef {import('./wire.js').Attendance} Attendance */

/** @type {Record<string, string>} */
const TOTALS = { 'head-count': 'present', 'checked-in': 'present', joined: 'joined' };

/**
 * "Voted: 12 of 20 who joined".
 * @param {Pick<import('./i18n.js').I18n, 't'>} i18n @param {import('./wire.js').Item} item @param {Attendance} attendance
 * @param {number | string} [voted] replaces the first number
 */
export function turnoutText({ t }, { form }, attendance, voted = attendance.voted) {
  const { source = '', of = 0 } = attendance,
    verb = ['texts', 'number'].includes(form?.ballot ?? '') ? 'responded' : 'voted',
    total = of > 0 ? TOTALS[source] : 'count';
  return t(total ? `${verb}_${total}` : 'responded_invited', { voted, voters: of });
}

/** "12 of 20", or "12" if nobody knows the total. @param {import('./i18n.js').I18n} i18n @param {number} count @param {number} [of] */
export const outOfText = (i18n, count, of) => (of ? i18n.t('n_of_m', { a: count, b: of }) : i18n.number(count));
