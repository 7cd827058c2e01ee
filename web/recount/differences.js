// Finds where two JSON values differ, reading numbers as results write them.

import { read } from './methods/count.js';
import { own } from './numbers.js';

/** Two programs compute logarithms, roots and iterated values to about this many parts of one. */
const TOLERANCE = 1e-7;
/** A fraction with more digits than this comes from transfer values that were cut. */
const EXACT_DIGITS_MAX = 1000;

/** @typedef {{path: string[], expected: unknown, found: unknown}} Mismatch */

/** @param {unknown} value */
const isEmpty = (value) => value == null || (typeof value === 'object' && Object.keys(value).length === 0);

/** @param {unknown} expected @param {unknown} found */
function isSameValue(expected, found) {
  if (expected === found) return true;
  const [a, b] = [expected, found].map(read);
  if (a && b && a.equals(b)) return typeof expected === 'number' || String(a) === expected;
  const is_inexact = typeof expected === 'number' || (a !== undefined && String(expected).length > EXACT_DIGITS_MAX),
    [x, y] = [a?.toNumber() ?? expected, b?.toNumber() ?? found];
  if (!is_inexact || typeof x !== 'number' || typeof y !== 'number') return false;
  return Math.abs(x - y) <= Math.min(0.5, TOLERANCE * Math.max(1, Math.abs(x)));
}

/**
 * Strings must match exactly, and numbers within the tolerance. A missing value, null and an empty list or object are alike.
 * @param {any} expected @param {any} found @param {string[]} [path] @returns {Mismatch[]}
 */
export function mismatches(expected, found, path = []) {
  if (isEmpty(expected) && isEmpty(found)) return [];
  const areObjects = [expected, found].every((value) => typeof value === 'object' && value !== null);
  if (!areObjects || Array.isArray(expected) !== Array.isArray(found))
    return isSameValue(expected, found) ? [] : [{ path, expected, found }];
  return [...new Set([...Object.keys(expected), ...Object.keys(found)])].flatMap((key) =>
    mismatches(own(expected, key), own(found, key), [...path, key]),
  );
}
