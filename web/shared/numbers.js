// Numbers as the wire writes them: whole, "p/q", or a decimal number for the few results that are no fractions (logarithms,
// roots), kept exact until they are shown. Also the digits a page writes
// (as the workshop's settings and `locales` say, and never as the browser guesses) and those it reads (all of them).

import { LANGUAGES } from './languages.js';

/** @typedef {import('./wire.js').Wire} Wire */
/** @typedef {import('./wire.js').Digits} Digits */
/** @typedef {import('./wire.js').Lang} Lang */
/** @typedef {{n: bigint, d: bigint}} Rational a fraction, d > 0 */

/** @param {Wire} wire @returns {Rational} */
export function rational(wire) {
  const [, whole, under = '1', part = '', power = '0'] =
    /^(-?\d+)(?:\/(\d+)|(?:\.(\d+))?(?:e([-+]?\d{1,3}))?)$/.exec(String(wire)) ?? [];
  if (whole === undefined || /^0+$/.test(under)) throw new RangeError(`not a number of the wire: ${wire}`);
  const tens = Number(power) - part.length;
  return {
    n: BigInt(whole + part) * 10n ** BigInt(Math.max(0, tens)),
    d: BigInt(under) * 10n ** BigInt(Math.max(0, -tens)),
  };
}

/** @param {Wire} wire for geometry and other uses that need no exactness */
export function toNumber(wire) {
  const { n, d } = rational(wire),
    above = Number(n),
    below = Number(d);
  if (Number.isFinite(above) && Number.isFinite(below)) return above / below;
  // Of numbers longer than floats hold, the last digits go on both sides.
  const spare = 10n ** BigInt(Math.max(String(n).length, String(d).length) - 300);
  return Number(n / spare) / (Number(d / spare) || Number.MIN_VALUE);
}

/** @param {Wire} a @param {Wire} b @returns {number} below, at or above 0, exactly */
export function compare(a, b) {
  const x = rational(a),
    y = rational(b),
    left = x.n * y.d,
    right = y.n * x.d;
  return left < right ? -1 : left > right ? 1 : 0;
}

/** @param {Wire[]} wires @returns {Rational} */
export function sum(wires) {
  return wires.map(rational).reduce((a, b) => ({ n: a.n * b.d + b.n * a.d, d: a.d * b.d }), { n: 0n, d: 1n });
}

/** Half up, to `places` decimals, as a plain decimal number in Western digits. @param {Rational} r @param {number} places */
export function fixed({ n, d }, places) {
  const unit = 10n ** BigInt(places),
    scaled = (2n * (n < 0n ? -n : n) * unit + d) / (2n * d);
  const whole = String(scaled / unit),
    part = String(scaled % unit).padStart(places, '0');
  return (n < 0n && scaled > 0n ? '-' : '') + whole + (places ? `.${part}` : '');
}

/** At most so many decimals, none for a whole number. @param {Wire} wire */
export function decimal(wire, places = 2) {
  return fixed(rational(wire), places).replace(/\.?0+$/, '');
}

/**
 * Percentages of `base`, all with the same number of decimals: none, or one where whole numbers would mislead, that is where the
 * scores make up the whole base and the rounded ones do not add up to 100, or where something would show as 0 or 100 that is not.
 * They have more, up to 4, where different scores would look the same or one would seem to be on the other side of the threshold.
 * @param {Wire[]} scores @param {Wire} base @param {Wire} [threshold] a share that must be exceeded or reached
 * @returns {string[]} in Western digits, without the sign; all "0" for an empty base
 */
export function shares(scores, base, threshold) {
  const whole = rational(base);
  if (whole.n <= 0n) return scores.map(() => '0');
  const exact = scores.map(rational).map(({ n, d }) => ({ n: 100n * n * whole.d, d: d * whole.n })),
    limit = threshold === undefined ? undefined : rational(threshold);
  /** @param {{n: bigint, d: bigint}} percent @returns {number} -1 below the threshold, 1 above it */
  const sideOf = ({ n, d }) => (limit ? Math.sign(Number(n * limit.d - 100n * limit.n * d)) : 1);
  const labelsWith = (/** @type {number} */ places) => exact.map((share) => fixed(share, places));
  /** @param {string[]} labels */
  const isClear = (labels) =>
    new Set(labels).size === new Set(exact.map((share) => fixed(share, 24))).size &&
    exact.every(
      (share, i) => (sideOf(share) === 0 && labels[i].includes('.')) || sideOf(rational(labels[i])) === sideOf(share),
    );
  let places = 0;
  while (places < 4 && !isClear(labelsWith(places))) places += 1;
  const rounded = labelsWith(0);
  const total = sum(scores);
  const complete = total.n * whole.d === whole.n * total.d;
  const adds_up = !complete || rounded.reduce((a, b) => a + Number(b), 0) === 100;
  const honest = exact.every(
    ({ n, d }, i) => (rounded[i] !== '0' || n === 0n) && (rounded[i] !== '100' || n === 100n * d),
  );
  return labelsWith(Math.max(places, adds_up && honest ? 0 : 1));
}

/** Arabic has its own digits only where the workshop asks for them. @param {Lang} lang @param {Digits} [setting] @returns {Digits} */
export function digitsOf(lang, setting) {
  const own = LANGUAGES[lang]?.digits ?? 'latn';
  return own === 'arab' && /^ar\b/.test(lang) && setting !== own ? 'latn' : own;
}

/** Western digits to those asked for. @param {string|number} text @param {Digits} digits */
export function inDigits(text, digits) {
  return digits === 'latn'
    ? String(text)
    : String(text).replace(/\d/g, (c) => Number(c).toLocaleString(`en-u-nu-${digits}`));
}

/** The digits of other scripts to Western ones; everything else stays. @param {string} text */
export function westernDigits(text) {
  // The digits of Indian scripts begin at a code point that ends in 6, the others at one that ends in 0.
  return text.replace(/(?=\p{Nd})[\u0660-\u1819\uff10-\uff19]/gu, (c) =>
    String((c.charCodeAt(0) - (c > '\u0900' && c < '\u0e00' ? 6 : 0)) & 15),
  );
}

/** These digits have signs of their own. The mark after ٪ keeps it on their left, also inside a left-to-right cell. */
const ARABIC_INDIC = { thousands: '٬', point: '٫', percent: '٪\u061c' };

/** @param {Lang} lang @param {Digits} digits @returns {Pick<import('./languages.js').Language, 'thousands'|'point'|'percent'|'percent_before'|'is_lakh'>} */
const signsOf = (lang, digits) =>
  digits === 'arab' && /^ar\b/.test(lang) ? ARABIC_INDIC : (LANGUAGES[lang] ?? LANGUAGES.en);

/**
 * A decimal number with the separators of the language.
 * @param {string} plain Western, "." before decimals @param {Lang} lang @param {Digits} digits
 */
export function written(plain, lang, digits) {
  const [whole, part] = plain.split('.');
  const { thousands, point, is_lakh } = signsOf(lang, digits);
  const grouped =
    whole.length > 4 ? whole.replace(is_lakh ? /\B(?=(\d\d)*\d{3}$)/g : /\B(?=(\d{3})+$)/g, thousands) : whole;
  return inDigits(part ? grouped + point + part : grouped, digits);
}

/**
 * @param {string} plain a share as `shares` gives it @param {Lang} lang @param {Digits} digits
 */
export function percent(plain, lang, digits) {
  const signs = signsOf(lang, digits);
  return (signs.percent_before ?? '') + written(plain, lang, digits) + signs.percent;
}
