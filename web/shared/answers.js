// How a cost and a date of the plan are said. Pure.

import { formatDate } from './dates.js';

/** @typedef {import('./i18n.js').I18n} I18n */

/**
 * An exact amount, or a range with both of its ends.
 * @param {Pick<I18n, 't' | 'number'>} i18n @param {{above: number | string, upto?: number | string}} cost @param {string} [money]
 */
export function costText(i18n, { above, upto }, money = '') {
  const cost = `${i18n.number(upto ?? above)} ${money}`.trim();
  if (upto === undefined) return i18n.t('cost_above', { cost });
  if (upto === above) return cost;
  return Number(above) === 0
    ? i18n.t('cost_upto', { cost })
    : i18n.t('cost_between', { low: i18n.number(above), cost });
}

/** @param {I18n} i18n @param {string} date "2027-01" or "2027-01-15" */
export const dateText = (i18n, date) =>
  formatDate(i18n, new Date(date), {
    day: date.length > 7 ? 'numeric' : undefined,
    month: 'long',
    year: 'numeric',
    timeZone: 'UTC',
  });
