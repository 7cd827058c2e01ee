// The date of the programs that tests start. With the library in SAWT_PRELOAD, each test file begins on the same morning, whatever
// the real date is. Node.js and the browsers keep the real one.

const FIRST_MINUTE = Date.parse('2027-01-15T08:00:00Z');
const MINUTE_MS = 60_000;

/** Tests with certificates or PostgreSQL set SAWT_REAL_DATE, because those follow the real clock. */
const is_fixed = Boolean(process.env.SAWT_PRELOAD) && process.env.SAWT_REAL_DATE !== '1';

/** The shift is a whole number of minutes, so both clocks begin a new minute together. */
export const clock_shift_ms = is_fixed ? FIRST_MINUTE - Math.floor(Date.now() / MINUTE_MS) * MINUTE_MS : 0;

/** Like `Date.now`, by the servers' clock. */
export const serverNow = () => Date.now() + clock_shift_ms;
