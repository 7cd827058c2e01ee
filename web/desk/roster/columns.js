// Finds the header row of a participant list and what each column holds, from its headings in any language.

import { words } from '#words/list_headings';
import { sameForm } from '../../shared/same_form.js';

/** @typedef {'name' | 'middle' | 'grandfather' | 'family' | 'second_family' | 'org' | 'group' | 'proxy' | 'card'} Field */
/** @typedef {Partial<Record<Field, number>>} Columns the index of each field's column */
/** @typedef {{row: number, matches: number, columns: Columns, ambiguous: Field[]}} Header `ambiguous` fields fit several columns, and are left unset */

/** @type {readonly Field[]} */
export const NAME_FIELDS = ['name', 'middle', 'grandfather', 'family', 'second_family'];
/** These are part of a name only beside a column of family names. Without one, the name is already whole. @type {readonly Field[]} */
export const FURTHER_NAMES = ['middle', 'grandfather', 'second_family'];
/** @type {readonly Field[]} */
export const FIELDS = [...NAME_FIELDS, 'org', 'group', 'proxy', 'card'];
const ROWS_SEARCHED = 50;
/** What spreadsheets write for a formula that failed, in any language: #N/A, #REF!, #¿NOMBRE?, Err:502, ####. */
const ERROR_VALUE = /^(#[¡¿]?[\p{L}\d/_ ]+[!?؟]|#N\/?[ABDV]|#GETTING_DATA|#{3,}|Err ?:\d{3})$/iu;

/** @param {string} cell */
export const isErrorValue = (cell) => ERROR_VALUE.test(cell);

/** @param {string} key */
const headingsOf = (key) =>
  new Set(Object.values(words).flatMap((texts) => String(texts[`heading_${key}`]).split('|').map(headingForm)));

/** Without case, accents and the marks of required columns. @param {string} text */
export function headingForm(text) {
  if (isErrorValue(text)) return text; // #NAME? is not the heading "Name"
  return sameForm(
    text
      .replace(/[*#]/gu, ' ')
      .normalize('NFD')
      .replace(/[\u0300-\u036f]/gu, ''),
  );
}

const HEADINGS = new Map(FIELDS.map((field) => [field, headingsOf(field)]));
const GIVEN_NAMES = headingsOf('given');
/** A family name in some countries, and a title or nickname in others. */
const FAMILY_OR_TITLE = headingsOf('family_or_title');
const TOTALS = headingsOf('total');

/** A row that sums up the list. @param {string} cell */
export const isTotal = (cell) => TOTALS.has(headingForm(cell).replace(/\d+/gu, '').trim());

/** Whether most cells of a column hold one name. "Abd" and "Abu" begin a name of two words. @param {string[][]} rows @param {number} column @param {number} most words */
function holdsNames(rows, column, most) {
  const cells = rows.map((row) => row[column] ?? '').filter(Boolean),
    isName = (/** @type {string} */ cell) =>
      /^[\p{L}\p{M}\s'’.-]+$/u.test(cell) &&
      cell.replace(/^(?:عبد|[أا]بو|[أا]م|[آا]ل)\s/u, '').split(/\s+/u).length <= most;
  return 2 * cells.filter(isName).length > cells.length;
}

/** @param {string[]} cells @param {string[][]} [below] the rows below them @returns {Omit<Header, 'row'>} */
export function columnsOf(cells, below = []) {
  // A bilingual heading has its languages on both sides of a slash or dash, or in brackets.
  const forms = cells.map((cell) => [cell, ...cell.split(/[/|()\u2013]| - /u)].map(headingForm));
  /** @param {Set<string> | undefined} known */
  const where = (known) => forms.flatMap((parts, at) => (parts.some((part) => known?.has(part)) ? [at] : []));
  const found = new Map(FIELDS.map((field) => [field, where(HEADINGS.get(field))])),
    given = where(GIVEN_NAMES),
    names = found.get('name') ?? [],
    family = found.get('family') ?? [];
  // Beside a column of given names, "Name" is the family name.
  if (given.length > 0 && (family.length === 0 || names.length === 0))
    found.set('name', given).set('family', family.length > 0 ? family : names);
  else if (given.length > 0) found.set('family', []);
  // A heading such as "Surname in passport" may or may not be the participant's, so the organiser is asked.
  const known = [...given, ...family, ...[...found.values()].flat()],
    mentionsFamily = (/** @type {string} */ form) => form.split(' ').some((word) => HEADINGS.get('family')?.has(word)),
    [name = NaN] = found.get('name') ?? [],
    // Whatever its heading, a column of words beside the names may hold the rest of them.
    has_neighbour = [name - 1, name + 1].some((at) => !known.includes(at) && holdsNames(below, at, 3)),
    is_family_unclear =
      family.length === 0 &&
      found.get('name')?.length === 1 &&
      found.get('family')?.length === 0 &&
      (has_neighbour ||
        where(FAMILY_OR_TITLE).length > 0 ||
        forms.some(([form], at) => !known.includes(at) && mentionsFamily(form)));
  if (found.get('family')?.length === 0 && !is_family_unclear) for (const field of FURTHER_NAMES) found.delete(field);
  /** @type {Omit<Header, 'row'>} */
  const header = { matches: 0, columns: {}, ambiguous: [] };
  for (const [field, places] of found) {
    if (places.length > 0) header.matches += 1;
    if (places.length === 1) header.columns[field] = places[0];
    if (places.length > 1 || (field === 'family' && is_family_unclear)) header.ambiguous.push(field);
  }
  return header;
}

/**
 * One known word, such as "Member", may be data. It is a heading only for names or organisations, below nothing but titles, and if its column does
 * not go on repeating it.
 * @param {string[][]} rows @param {Header} header
 */
function isLoneHeading(rows, { row, columns, ambiguous }) {
  const column = columns.name ?? columns.org;
  if (column === undefined) return ambiguous.includes('name');
  const is_repeated = rows.slice(row + 1, row + 11).some((cells) => cells[column] === rows[row][column]);
  return !is_repeated && rows.slice(0, row).every((cells) => cells.filter(Boolean).length <= 1);
}

/** The first of the rows with the most known headings. @param {string[][]} rows @returns {Header | null} */
export function findHeader(rows) {
  /** @type {Header | null} */
  let best = null;
  let searched = 0;
  for (const [row, cells] of rows.entries()) {
    if (cells.every((cell) => cell === '')) continue;
    if (++searched > ROWS_SEARCHED) break;
    const header = { row, ...columnsOf(cells) };
    if (header.matches > (best?.matches ?? 0) && (header.matches > 1 || isLoneHeading(rows, header))) best = header;
  }
  return best;
}
