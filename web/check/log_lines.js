// Reads one line of a log file, as docs/log-format.md describes it: an entry, or a line of the export trailer. Pure.

import { needsNewerVersion } from '../recount/log_format.js';
import { fromBase64 } from '../shared/bytes.js';

/** @typedef {{entry: number, at: string, type: string} & Record<string, any>} Entry */
/** @typedef {{first: number, hashes: Uint8Array[]}} HashList */
/** @typedef {{key: string, note: string}} Signature a signed checkpoint and the key that it names */

const DEPTH_MAX = 24;
const HASH_BYTES = 32;
const HASHES_PER_LINE_MAX = 256;
const LONE_SURROGATE = /[\ud800-\udfff]/u;
const TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/;

/** The members that each type of entry must have. A command needs only `by`. @type {Map<string, string[]>} */
const REQUIRED = new Map([
  ['workshop', ['code', 'agenda']],
  ['format', ['version']],
  ['join', ['participant']],
  ['ballot', ['id', 'item', 'round', 'voter', 'channel', 'ballot']],
  ['sealed', ['once', 'item', 'round', 'voter', 'channel', 'sealed']],
  ['opened', ['item', 'round', 'n', 'code', 'ballot']],
]);

/** RFC 8785, with whole numbers only. Throws for a value that a log cannot hold. @param {any} value @param {number} depth @returns {string} */
function canonical(value, depth) {
  if (typeof value === 'number' && !Number.isSafeInteger(value)) throw new RangeError('not a whole number');
  if (typeof value === 'string' && LONE_SURROGATE.test(value)) throw new RangeError('not Unicode');
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  if (depth > DEPTH_MAX) throw new RangeError('nested too deeply');
  if (Array.isArray(value)) return `[${value.map((one) => canonical(one, depth + 1))}]`;
  const names = Object.keys(value).sort();
  return `{${names.map((name) => `${canonical(name, depth)}:${canonical(value[name], depth + 1)}`)}}`;
}

/** @param {string} line @returns {any} null unless it is JSON in canonical form */
function parseCanonical(line) {
  try {
    const value = JSON.parse(line);
    return canonical(value, 1) === line ? value : null;
  } catch {
    return null;
  }
}

/** @param {string} line @returns {Entry | null} null unless it is an entry of this version of Sawt or a newer one */
export function readEntry(line) {
  const entry = parseCanonical(line);
  if (!Number.isInteger(entry?.entry) || typeof entry.type !== 'string' || !TIME.test(entry.at)) return null;
  const required = needsNewerVersion(entry) ? [] : (REQUIRED.get(entry.type) ?? ['by']);
  return required.every((name) => name in entry) ? entry : null;
}

/** No entry begins like this, because its member `at` comes first. @param {string} line */
export const isTrailerLine = (line) => line.startsWith('{"first":') || line.startsWith('{"key":');

/** @param {string} line @returns {HashList | Signature | null} null if it is damaged */
export function readTrailerLine(line) {
  const value = parseCanonical(line);
  if (value === null || Object.keys(value).length !== 3) return null;
  const { type, key, note, first, leaves } = value;
  if (type === 'checkpoint') return typeof key === 'string' && typeof note === 'string' ? { key, note } : null;
  const bytes = type === 'leaves' && Number.isInteger(first) ? fromBase64(leaves) : null,
    length = (bytes?.length ?? 0) / HASH_BYTES;
  if (!bytes || !Number.isInteger(length) || length < 1 || length > HASHES_PER_LINE_MAX) return null;
  return { first, hashes: Array.from({ length }, (_, at) => bytes.subarray(at * HASH_BYTES, (at + 1) * HASH_BYTES)) };
}

/** Whether a last line opens an object and does not close it, as after an interrupted download. @param {string} line */
export function isCutOff(line) {
  let depth = 0,
    in_string = false;
  for (let at = 0; at < line.length; at++) {
    if (line[at] === '"') in_string = !in_string;
    else if (in_string) at += Number(line[at] === '\\');
    else if (line[at] === '{') depth += 1;
    else if (line[at] === '}' && --depth === 0) return false;
  }
  return line.startsWith('{');
}
