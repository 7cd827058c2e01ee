// Holds a result against an expected one: exact numbers exactly, others within 1e-9; only what is expected is compared.
import { read } from '../../../web/recount/methods/count.js';

const isNumber = (value) => typeof value === 'number' || (typeof value === 'string' && read(value) !== undefined);
const isObject = (value) => typeof value === 'object' && value !== null;
const asSet = (list) => JSON.stringify([list].flat().sort());

function sameNumber(expected, found) {
  const [a, b] = [read(expected), read(found)];
  if (a && b) return a.equals(b);
  const [x, y] = [a?.toNumber() ?? expected, b?.toNumber() ?? found];
  return Math.abs(x - y) <= 1e-9 * Math.max(1, Math.abs(x), Math.abs(y));
}

/**
 * The first difference with its path, or nothing. Tiers are sets, since their order means nothing, and so are the members of
 * `sets`; all other lists are in order.
 */
export function difference(expected, found, { sets = [], path = '', name = '' } = {}) {
  const told = `${path}: expected ${JSON.stringify(expected)}, is ${JSON.stringify(found)}`;
  if (Array.isArray(expected)) {
    if (!Array.isArray(found) || found.length !== expected.length) return told;
    if (sets.includes(name)) return asSet(expected) === asSet(found) ? undefined : told;
    if (name === 'ranking') return expected.every((tier, i) => asSet(tier) === asSet(found[i])) ? undefined : told;
  } else if (!isObject(expected)) {
    const same = isNumber(expected) && isNumber(found) ? sameNumber(expected, found) : expected === found;
    return same ? undefined : told;
  }
  if (!isObject(found)) return told;
  for (const [key, value] of Object.entries(expected)) {
    // Values that nobody gave may stand in a distribution with 0.
    if (name === 'distribution' && value === 0 && !(key in found)) continue;
    const inside = difference(value, found[key], { sets, path: path ? `${path}.${key}` : key, name: key });
    if (inside) return inside;
  }
  return undefined;
}
