// The translator's spreadsheet as rows of text, and what has changed in it when it returns. Each row's ID has a
// fingerprint of every language as it left, so the workshop may change meanwhile. Pure.

import { sha256 } from '@noble/hashes/sha2.js';

import { toHex } from '../../shared/bytes.js';
import { languageName } from '../../shared/language_choice.js';
import { LANGS } from '../../shared/languages.js';
import { isErrorValue } from '../roster/columns.js';
import { problemOf } from './edits.js';

/** @typedef {import('./printed.js').Row} Row */
/**
 * @typedef {import('./edits.js').Edit & {doubt?: 'meanwhile' | 'original_meanwhile' | 'original' | 'removed', problem?: string}} Change
 *   One with a `doubt` is saved only if the user ticks it, and one with a `problem`, a key of the catalogue, never.
 */
/** @typedef {{changes: Change[], unknown: {row: number, text: string}[]}} Returned `unknown`: rows of texts that are not in this workshop */

const ID = /^id-([\da-f]{12})((?:-[a-z]{2,3}(?:-[\dA-Za-z]+)*\.[\da-f]{6})+)$/u;

/** Spreadsheets change spaces, line ends and direction marks. @param {string} [text] */
const comparable = (text = '') =>
  text
    .replace(/[\u00ad\u061c\u200b\u200e\u200f\u2060\u202a-\u202e\u2066-\u2069]/gu, '')
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .normalize('NFC');

/** @param {string} text @param {number} digits */
const fingerprint = (text, digits) => toHex(sha256(new TextEncoder().encode(text))).slice(0, digits);
/** @param {string} [text] */
const cellPrint = (text) => fingerprint(comparable(text), 6);

/** @param {string} lang */
export const headingOf = (lang) => `${languageName(lang)} (${lang})`;

/** @param {Row} row @param {readonly string[]} languages */
export const idOf = ({ key, current }, languages) =>
  `id-${fingerprint(key, 12)}${languages.map((lang) => `-${lang}.${cellPrint(current[lang])}`).join('')}`;

/** Of a heading that the translator may have shortened. @param {string} cell @param {readonly string[]} languages */
const languageIn = (cell, languages) =>
  [...languages, ...LANGS].find((lang) =>
    [headingOf(lang), languageName(lang), lang].some((name) => name.toLowerCase() === cell.toLowerCase()),
  );

/** @param {Row} row @param {string} lang @param {string} words @param {Map<string, string>} left the fingerprints, by language @returns {Change['doubt']} */
function doubtOf(row, lang, words, left) {
  const hasChanged = (/** @type {string} */ one) => left.has(one) && left.get(one) !== cellPrint(row.current[one]);
  if (lang !== row.original && hasChanged(row.original)) return 'original_meanwhile';
  if (hasChanged(lang)) return 'meanwhile';
  return lang === row.original ? 'original' : words === '' ? 'removed' : undefined;
}

/**
 * Rows may have been sorted or deleted, and columns moved or added.
 * @param {string[][][]} sheets @param {Row[]} rows @param {readonly string[]} languages
 * @returns {Returned | null} null if no sheet has both IDs and a language's heading
 */
export function changesIn(sheets, rows, languages) {
  const by_id = new Map(rows.map((row) => [fingerprint(row.key, 12), row]));
  /** @type {Map<string, Change>} */
  const changes = new Map();
  /** @type {Returned['unknown']} */
  const unknown = [];
  let is_ours = false;
  for (const cells_by_row of sheets) {
    const top = cells_by_row.findIndex((cells) => cells.some((cell) => languageIn(cell, languages)));
    if (top < 0 || !cells_by_row.some((cells) => cells.some((cell) => ID.test(cell)))) continue;
    is_ours = true;
    const columns = languages.flatMap((lang) => {
      const at = cells_by_row[top].findIndex((cell) => languageIn(cell, languages) === lang);
      return at < 0 ? [] : { lang, at };
    });
    for (const [number, cells] of cells_by_row.entries()) {
      if (number === top) continue;
      const [, id, prints = ''] = cells.map((cell) => ID.exec(cell)).find(Boolean) ?? [],
        left = new Map([...prints.matchAll(/-([^.]+)\.(\w+)/gu)].map(([, lang, print]) => [lang, print])),
        row = by_id.get(id);
      const edited = columns
        .map(({ lang, at }) => ({ lang, words: cells[at] ?? '' }))
        .filter(({ lang, words }) => cellPrint(words) !== (left.get(lang) ?? cellPrint('')));
      const text = edited.map(({ words }) => words).find(Boolean);
      if (!row && text && number > top) unknown.push({ row: number + 1, text });
      for (const { lang, words } of edited) {
        if (!row || comparable(words) === comparable(row.current[lang])) continue;
        const problem = isErrorValue(words) ? 'texts_cell_error' : problemOf({ row, lang, words });
        changes.set(`${lang}/${row.key}`, { row, lang, words, doubt: doubtOf(row, lang, words, left), problem });
      }
    }
  }
  return is_ours ? { changes: [...changes.values()], unknown } : null;
}
