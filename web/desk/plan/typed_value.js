// From what is typed into a field of the plan to what is saved, and back. Pure.

import { dateText } from '../../shared/answers.js';
import { LANGUAGES } from '../../shared/languages.js';
import { westernDigits } from '../../shared/numbers.js';
import { readFigure } from '../../shared/typed_figure.js';
import { numberText, whenText } from './wording.js';

/** @typedef {keyof typeof DATE_PARTS} DateType */
/** @typedef {'line' | 'sentence' | 'text' | 'news' | DateType | 'number' | 'amount' | 'whole'} FieldType the last two are money */
/** @typedef {{value: string} | {problem: string}} Reading */

export const PERCENT = /[%٪]/u;
/** How many of year, month and day each type of date may have. */
const DATE_PARTS = { month: [2], period: [1, 2], deadline: [2, 3], date: [1, 2, 3] };
const FIGURES = { number: /^-?\d{1,12}(?:\.\d{1,4})?$/u, amount: /^\d{1,12}(?:\.\d\d?)?$/u, whole: /^\d{1,12}$/u };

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

/** @param {I18n} i18n @param {string} text @returns {string[]} year, month and day, as far as it has them */
function dateParts(i18n, text) {
  const lettersOf = (/** @type {string} */ words) => plain(words).replace(/\bde\b|\P{L}/gu, ''),
    numbers = text.match(/\d+/gu) ?? [],
    year = numbers.find(({ length }) => length === 4),
    named = monthsOf(year).find((one) => lettersOf(dateText(i18n, one)) === lettersOf(text)),
    parts = text.split(/[\s./-]+/u);
  if (named) return [...named.split('-'), ...numbers.filter((one) => one !== year)];
  return parts[0].length === 4 ? parts : parts.reverse();
}

/** @param {I18n} i18n @param {DateType} type @param {string} typed @returns {Reading} */
function readDate(i18n, type, typed) {
  const parts = dateParts(i18n, plain(typed)),
    value = parts.map((part) => part.padStart(2, '0')).join('-'),
    exists = YEAR.test(parts[0]) && new Date(value).toJSON()?.startsWith(value);
  if (exists && DATE_PARTS[type].includes(parts.length)) return { value };
  return { problem: i18n.t(DATE_PARTS[type].includes(1) ? 'strategy_wrong_date' : 'strategy_wrong_month') };
}

/** A saved number as it can be typed again. A fourth decimal tells "1.234" from a thousand. @param {I18n} i18n @param {string} value */
export const typedNumber = ({ lang }, value) =>
  value.replace(/^-?[1-9]\d*\.\d{3}$/u, '$&0').replace('.', LANGUAGES[lang]?.thousands === '.' ? ',' : '.');

/** @param {I18n} i18n @param {keyof typeof FIGURES} type @param {string} typed @param {string[]} units @returns {Reading} */
function figureReading(i18n, type, typed, units) {
  const is_money = type !== 'number',
    { readings, is_other_unit } = readFigure(typed, { lang: i18n.lang, units, is_money, has_four_decimals: !is_money }),
    [value = '', other] = readings,
    [unit] = units;
  if (other !== undefined && !FIGURES[type].test(other)) return { problem: i18n.t('amount_if', { a: value }) };
  if (other !== undefined) return { problem: i18n.t('amount_which', { a: value, b: typedNumber(i18n, other) }) };
  if (FIGURES[type].test(value)) return { value };
  if (!is_other_unit) return { problem: i18n.t(`strategy_wrong_${type}`) };
  if (is_money) return { problem: i18n.t(unit ? 'amount_currency' : 'strategy_no_currency', { money: unit }) };
  return { problem: i18n.t(unit ? 'strategy_other_unit' : 'strategy_no_unit', { unit }) };
}

/** @param {FieldType} type @returns {type is DateType} */
const isDate = (type) => type in DATE_PARTS;

/** @param {FieldType} type */
export const isWorded = (type) => !isDate(type) && !(type in FIGURES);

/**
 * @param {I18n} i18n @param {FieldType} type @param {string} typed
 * @param {Pick<import('../../shared/register_types.d.ts').Register, 'limits' | 'money'>} register
 * @param {string[]} [units] the unit of a number, and then its translations @returns {Reading}
 */
export function readTyped(i18n, type, typed, { limits, money }, units = []) {
  if (typed.trim() === '') return { value: '' };
  if (isDate(type)) return readDate(i18n, type, typed);
  if (type === 'amount' || type === 'whole') return figureReading(i18n, type, typed, [money]);
  if (type === 'number') return figureReading(i18n, type, typed, units);
  const lines = typed.split('\n').map((line) => line.replace(/\p{Cc}/gu, ' ').trim()),
    value = lines.join(type === 'text' ? '\n' : ' ').trim();
  if (lengthOf(value) > limits[type])
    return { problem: i18n.t('strategy_too_long', { most: limits[type], count: lengthOf(value) }) };
  const has_long_line = lines.some((line) => lengthOf(line) > limits.paragraph);
  return has_long_line ? { problem: i18n.t('strategy_long_paragraph', { most: limits.paragraph }) } : { value };
}

/** For a form that is submitted. Throws the problem. @param {Reading} reading */
export function validValue(reading) {
  if ('problem' in reading) throw new Error(reading.problem);
  return reading.value;
}

/** A saved value for a reader. @param {I18n} i18n @param {FieldType} type @param {string} value */
export function valueText(i18n, type, value) {
  if (value === '' || isWorded(type)) return value;
  return isDate(type) ? whenText(i18n, value) : numberText(i18n, value);
}
