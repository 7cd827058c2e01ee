// The one rule by which a page asks again for whatever was refused or lost: ever more seldom, and never together with the whole hall
// (exponential backoff with jitter).

const FIRST_MS = 250;
const LONGEST_MS = 8000;
/** The longest pause for what nobody is waiting for. */
export const SELDOM_MS = 60000;

/** @param {number} failures in a row before this one @returns {number} milliseconds: the upper half of a pause that doubles */
export const pauseAfter = (failures, longest = LONGEST_MS, random = Math.random()) =>
  (Math.min(longest, FIRST_MS * 2 ** failures) * (1 + random)) / 2;
