// While a countdown that closes the vote is running, phones promise to send unsent text before it ends. Closing such a vote
// by hand therefore shortens the countdown instead. Pure.

/** Phones send in the last 2.5 seconds, and the server rounds the end down to a whole second. */
export const COLLECT_SECONDS = 4;

/** This console's estimate of the server's clock may be behind by so much. */
const CLOCK_ERROR_MS = 500;

/** The ballot forms that phones send by themselves. @type {readonly (string | undefined)[]} */
const FORMS = ['texts', 'pairs'];

/** @param {Item} item */
export const promisesToCollect = ({ form, then, ends }) =>
  FORMS.includes(form?.ballot) && then === 'close' && ends !== undefined;

/** Whether the vote is in its last seconds, in which phones send what was typed. @param {Item} item @param {number} now server time */
export const isCollecting = (item, now) =>
  promisesToCollect(item) && Number(item.ends) - now <= COLLECT_SECONDS * 1000 + CLOCK_ERROR_MS;
