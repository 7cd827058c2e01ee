// Reads a figure as people type it, such as "120 000", "1,5 M€" or "20 firms", in the unit of its field. A text is understood whole
// or not at all. server/plain/typed_figure.cpp does the same, and both are tested against tests/vectors/figures.json. Pure.

import { powerInUnit, threeDecimalsSign } from './figure_unit.js';
import { LANGUAGES } from './languages.js';
import { westernDigits } from './numbers.js';

/** @typedef {''|'.'|','} Point a decimal sign; '' if it is unknown */
/**
 * @typedef {object} FigureField
 * @property {string} lang the reader's
 * @property {string[]} units the field's unit in each language that has it
 * @property {boolean} [is_money] even if the unit is no known currency
 * @property {boolean} [is_whole] fractions are not allowed, so "1.200" is 1200
 * @property {boolean} [has_four_decimals] instead of at most three; only the console has such fields
 */
/**
 * @typedef {object} Digits
 * @property {string} whole
 * @property {string} fraction
 * @property {Point} ambiguous the only sign, if it could also separate thousands
 * @property {Point} point the writer's decimal sign, if the number shows it
 */
/** @typedef {Digits & {power: number, is_negative: boolean}} Figure */

const LENGTH_MAX = 300;
const PARTS = /^([-−–]?)(\D*)(\d+(?:[.,٫٬'’ ]\d+)*)([^]*)$/u;

/** @param {FigureField} field */
const thousandsSign = ({ lang }) => LANGUAGES[lang]?.thousands.replace('٬', ',');

/** @param {string} number digits with single signs between them @param {FigureField} field @returns {Digits | null} */
function digitsIn(number, field) {
  const groups = number.split(/\D/u),
    signs = [...number.replace(/\d/gu, '').replace(/['’]/gu, ' ')],
    last = signs[signs.length - 1] ?? '',
    has_fraction = /[.,٫]/u.test(last) && signs.indexOf(last) === signs.length - 1,
    fraction = has_fraction ? groups.splice(-1)[0] : '',
    isGroup = (/** @type {string} */ { length }, /** @type {number} */ at) =>
      at === 0
        ? length <= 3 && signs[0] !== '٫'
        : signs[at - 1] === signs[0] && (length === 3 || (length === 2 && signs[0] === ',' && at + 1 < groups.length));
  // "12,0000" is more likely mistyped thousands.
  const decimals = field.has_four_decimals && (number[0] === '0' || last !== thousandsSign(field)) ? 4 : 3;
  if (fraction.length > decimals || (groups.length > 1 && !groups.every(isGroup))) return null;
  const digits = { whole: groups.join(''), fraction };
  if (last !== '.' && last !== ',') return { ...digits, ambiguous: '', point: '' };
  if (!has_fraction) return { ...digits, ambiguous: '', point: last === '.' ? ',' : '.' };
  return signs.length === 1 && fraction.length === 3 && number[0] !== '0'
    ? { ...digits, ambiguous: last, point: '' }
    : { ...digits, ambiguous: '', point: last };
}

/** @param {string} typed @param {FigureField} field @returns {Figure | 'unreadable' | 'other-unit'} */
export function figureIn(typed, field) {
  if (typed.length > LENGTH_MAX) return 'unreadable';
  const text = westernDigits(typed)
    .replace(/\p{Cf}/gu, '')
    .replace(/\p{Z}/gu, ' ') // a tab separates two cells, and never thousands
    .replace(/،/gu, ',')
    .replace(/^ +|[ .,;؛]+$/gu, '')
    // ".5" is a half, but the dot of "Rs.500" ends a word.
    .replace(/^(\D*[^\p{L}\d]|)(?=[.,٫]\d)/u, (before) => `${before}0`);
  const [, minus, before, number, rest] = PARTS.exec(text) ?? [];
  if (!number) return 'unreadable';
  // "1200,-" has no cents.
  const has_no_cents = /^[.,][-–—]/u.test(rest),
    after = has_no_cents ? rest.slice(2) : rest,
    digits = digitsIn(has_no_cents ? `${number}${rest[0]}00` : number, field),
    units = field.units.filter(Boolean);
  if (!digits) return 'unreadable';
  for (const unit of units.length > 0 ? units : ['']) {
    const power = powerInUnit(before, after, unit, field);
    if (power !== null) return { ...digits, power, is_negative: minus !== '' };
  }
  return /\d/u.test(after) ? 'unreadable' : 'other-unit';
}

/** @param {Figure} figure @param {boolean} [as_thousands] how to read an ambiguous sign @returns {string} an exact decimal without needless zeros */
export function valueOf({ whole, fraction, power, is_negative }, as_thousands = false) {
  const length = whole.length + power + (as_thousands ? fraction.length : 0),
    digits = (whole + fraction).padEnd(length, '0'),
    size = `${digits.slice(0, length)}.${digits.slice(length)}`.replace(/^0+(?=\d)|\.0*$|0+$/gu, '');
  return is_negative && size !== '0' ? `-${size}` : size;
}

/**
 * A sign before three digits separates thousands only if the reader's language writes them so, and the currency has no such decimals.
 * @param {string} typed @param {FigureField} field
 * @returns {{readings: string[], is_other_unit?: boolean}} no reading if it is refused, and two if the user must be asked
 */
export function readFigure(typed, field) {
  const figure = figureIn(typed, field);
  if (typeof figure === 'string') return { readings: [], is_other_unit: figure === 'other-unit' };
  const { ambiguous, power, whole } = figure;
  if (!ambiguous) return { readings: [valueOf(figure)] };
  const is_thousands =
    (field.is_whole || ambiguous === thousandsSign(field)) &&
    power === 0 &&
    whole.length <= 3 &&
    !field.units.some((unit) => threeDecimalsSign(unit) === ambiguous);
  return { readings: [valueOf(figure, true), ...(is_thousands ? [] : [valueOf(figure)])] };
}
