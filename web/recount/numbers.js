// Reading the numbers of a result.

import { Fraction, read, zero } from './methods/count.js';

/** A missing number is 0, and a floating-point one is cut to 15 decimals. @param {unknown} number @returns {Fraction} */
export function exact(number) {
  if (typeof number !== 'number' || Number.isSafeInteger(number)) return read(number) ?? zero;
  return new Fraction(BigInt(Math.round(number * 1e15)), 10n ** 15n);
}

/** A term can have any name, such as "constructor". @param {Record<string, any> | undefined} object @param {string} name */
export const own = (object, name) =>
  object && Object.prototype.hasOwnProperty.call(object, name) ? object[name] : undefined;
