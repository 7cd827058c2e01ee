// From what is typed into a field of the plan to what is saved, and back. Pure.

import { readNumber } from '../../phone/kinds/number/typed_number.js';
import { dateText } from '../../shared/answers.js';
import { westernDigits } from '../../shared/numbers.js';

/** @typedef {'line' | 'sentence' | 'text' | 'month' | 'date' | 'number' | 'amount'} FieldType a `date` is a month or a year */
/** @typedef {{value: string} | {problem: string}} Reading */

export const PERCENT = /[%٪]/u;

/** @param {string} text */
const lengthOf = (text) => [...text].length;

/** @param {string} text */
const plain = (text) =>
  westernDigits(text)
    .replace(/\p{Cf}/gu, '')
    .replace(/\s+/gu, ' ')
    .trim()
    .toLowerCase();

const YEAR = /^(?:19[7-9]|2[01]\d)\d$/u;

/** None if it is not a year. */
const monthsOf = (year = '') =>
  Array.from({ length: YEAR.test(year) ? 12 : 0 }, (_, at) => `${year}-${String(at + 1).padStart(2, '0')}`);

/** @param {I18n} i18n @param {string} typed @param {boolean} may_be_year @returns {Reading} */
function readDate(i18n, typed, may_be_year) {
  const parts = plain(typed).split(/[\s./-]+/u),
    [year, month, ...rest] = parts[0].length === 4 ? parts : parts.reverse(),
    is_year = YEAR.test(year) && rest.length === 0;
  if (is_year && month === undefined && may_be_year) return { value: year };
  if (is_year && /^(?:0?[1-9]|1[0-2])$/u.test(month)) return { value: `${year}-${month.padStart(2, '0')}` };
  const named = monthsOf(/\d{4}/u.exec(plain(typed))?.[0]).find((one) => plain(dateText(i18n, one)) === plain(typed));
  return named ? { value: named } : { problem: i18n.t(may_be_year ? 'strategy_wrong_date' : 'strategy_wrong_month') };
}

/** @param {I18n} i18n @param {string} typed @param {boolean} is_amount @param {string} money @returns {Reading} */
function readFigure(i18n, typed, is_amount, money) {
  const [value = '', other] = is_amount
    ? readNumber(i18n, typed, money)
    : readNumber(i18n, typed.replace(PERCENT, ''), '');
  if (other !== undefined) return { problem: i18n.t('amount_which', { a: value, b: other }) };
  if (/^-?\d{1,12}(?:\.\d\d?)?$/u.test(value) && !(is_amount && value.startsWith('-'))) return { value };
  return { problem: is_amount && money ? i18n.t('amount_currency', { money }) : i18n.t('strategy_wrong_number') };
}

/** @param {I18n} i18n @param {FieldType} type @param {string} typed @param {import('./outline.js').Outline} outline @returns {Reading} */
export function readTyped(i18n, type, typed, { limits, money }) {
  if (typed.trim() === '') return { value: '' };
  if (type === 'month' || type === 'date') return readDate(i18n, typed, type === 'date');
  if (type === 'number' || type === 'amount') return readFigure(i18n, typed, type === 'amount', money);
  const lines = typed.split('\n').map((line) => line.replace(/\p{Cc}/gu, ' ').trim()),
    value = lines.join(type === 'text' ? '\n' : ' ').trim();
  if (lengthOf(value) > limits[type])
    return { problem: i18n.t('strategy_too_long', { most: limits[type], count: lengthOf(value) }) };
  const has_long_line = lines.some((line) => lengthOf(line) > limits.paragraph);
  return has_long_line ? { problem: i18n.t('strategy_long_paragraph', { most: limits.paragraph }) } : { value };
}

/** A figure is saved without its sign, so only the unit can carry it. @param {string} typed @param {string} [unit] */
export const losesPercent = (typed, unit = '') => PERCENT.test(typed) && !PERCENT.test(unit);

/** What a field says that it has understood; '' for texts. @param {I18n} i18n @param {FieldType} type @param {string} value */
export function understood(i18n, type, value) {
  if (value === '') return '';
  if (type === 'number' || type === 'amount') return i18n.number(Number(value));
  return (type === 'month' || type === 'date') && value.length > 4 ? dateText(i18n, value) : '';
}
