// Puts the server's attendance into words, the same on every screen. Pure.

const PRESENT = ['voted_present', 'responded_present'];

/** The message for ballots, and that for written answers, by the source of the total. @type {Record<string, string[]>} */
const MESSAGES = {
  'head-count': PRESENT,
  'checked-in': PRESENT,
  joined: ['voted_joined', 'responded_joined'],
  eligible: ['responded_invited', 'responded_invited'],
  none: ['voted_count', 'responded_count'],
};

/**
 * "Voted: 12 of 20 who joined".
 * @param {Pick<import('./i18n.js').I18n, 't'>} i18n @param {import('./wire.js').Item} item
 * @param {import('./wire.js').Attendance} attendance @param {number | string} [voted] replaces the first number
 */
export function turnoutText({ t }, { form }, attendance, voted = attendance.voted) {
  const { source = 'none', of = 0 } = attendance,
    [of_ballots, of_answers] = (of > 0 && MESSAGES[source]) || MESSAGES.none;
  return t(['texts', 'number'].includes(form?.ballot ?? '') ? of_answers : of_ballots, { voted, voters: of });
}
