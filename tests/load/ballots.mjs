// The ballots of a rehearsal's simulated participants, with a fixed list of words in several languages.

import { ballotOf as simulatedBallot } from '../../web/desk/rehearsal/ballots.js';

export { fraction, groupOf } from '../../web/desk/rehearsal/ballots.js';

// What a room may say in a word; the first are said most.
const sayings = [
  'الجودة',
  'الخبرة',
  'التصميم',
  'quality',
  'العمل معا',
  'craft',
  'الأسرة',
  'الصبر',
  'export',
  'savoir-faire',
  'الجلد الطبيعي',
  'qualité',
];

export const ballotOf = (voter, group, item, mood = 0) => simulatedBallot(voter, group, item, sayings, mood);
