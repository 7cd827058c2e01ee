// How a cost and a date of the plan are said. Pure.

import { formatDate } from './dates.js';

/** @typedef {import('./i18n.js').I18n} I18n */

/** @param {I18n} i18n @param {import('./wire.js').Cost} cost @param {string} [money] */
export const costText = (i18n, { above, upto }, money = '') =>
  i18n.t(upto === undefined ? 'cost_above' : 'cost_upto', { cost: `${i18n.number(upto ?? above)} ${money}`.trim() });

/** @param {I18n} i18n @param {string} date "2027-01" or "2027-01-15" */
export const dateText = (i18n, date) =>
  formatDate(i18n, new Date(date), {
    day: date.length > 7 ? 'numeric' : undefined,
    month: 'long',
    year: 'numeric',
    timeZone: 'UTC',
  });
