// What an import of a participant list would do, given the table and the organiser's choices about it. Pure, apart from `importPeople`.

import { FIELDS, FURTHER_NAMES, columnsOf, findHeader } from './columns.js';
import { BLOCKING, LEFT_OUT, assignCards, peopleIn } from './people.js';
import { DELIMITERS } from './table_file.js';

/** @typedef {import('./table_file.js').Table} Table */
/** @typedef {import('./people.js').Person} Person */
/**
 * @typedef {import('./people.js').Mapping & {sheet: number, ambiguous: import('./columns.js').Field[], ticks: Map<number, boolean>}} Choices
 *   `ambiguous`: fields whose column is still to be chosen; `ticks`: by row
 */

const CARDS_MAX = 2000;

/** The choices that follow from a sheet and its header row, which is found unless given. @param {Table} table @param {number} sheet @param {number} [header] */
export function sheetChoices({ sheets }, sheet, header = findHeader(sheets[sheet].rows)?.row ?? -1) {
  const { rows } = sheets[sheet],
    { columns, ambiguous } = columnsOf(rows[header] ?? [], rows.slice(header + 1));
  return { sheet, header, columns, ambiguous, ticks: new Map() };
}

/** Begins with the visible sheet that has the most known headings. @param {Table} table @returns {Choices} */
export function firstChoices(table) {
  const matches = table.sheets.map(({ rows, hidden }) => (hidden ? -1 : (findHeader(rows)?.matches ?? 0)));
  return { ...sheetChoices(table, matches.indexOf(Math.max(...matches))), groups: new Map() };
}

/** Whether text was read as one column although it has delimiters. @param {Table} table */
const looksUnsplit = ({ delimiter, sheets: [{ rows }] }) =>
  delimiter !== undefined &&
  rows.every((cells) => cells.length === 1) &&
  rows.some(([cell]) => DELIMITERS.some((sign) => cell.includes(sign)));

/** @param {Person} person */
export const blockingFlag = ({ flags }) => flags.find((flag) => BLOCKING.includes(flag));

/** @param {Choices} choices @param {Person} person */
export const isTicked = ({ ticks }, { row, flags }) => ticks.get(row) ?? !flags.some((flag) => LEFT_OUT.includes(flag));

/**
 * @param {I18n} i18n @param {Table} table @param {Choices} choices @param {import('./people.js').Known} known
 * @returns {{fields: import('./columns.js').Field[], people: Person[], chosen: Person[], question: string}} `fields` can be given a
 *   column; `question` must be answered before the import
 */
export function planImport({ t }, table, choices, known) {
  const { columns } = choices;
  const fields = FIELDS.filter((field) =>
    field === 'group' ? known.groups.length > 0 : !FURTHER_NAMES.includes(field) || columns.family !== undefined,
  );
  const has_names = (columns.name ?? columns.family ?? columns.org) !== undefined;
  const people = has_names ? peopleIn(table.sheets[choices.sheet], choices, known) : [];
  const chosen = people.filter((person) => isTicked(choices, person));
  const unclear = choices.ambiguous.find((field) => fields.includes(field));
  const blocked = chosen.find(blockingFlag);
  let question = '';
  if (unclear === 'family') question = t('roster_ask_family');
  else if (unclear) question = t('roster_ask_column', { field: t(`cards_field_${unclear}`) });
  else if (!has_names) question = t(looksUnsplit(table) ? 'roster_ask_delimiter' : 'roster_ask_names');
  else if (blocked)
    question = t('roster_ask_row', { row: blocked.row, problem: t(`roster_flag_${blockingFlag(blocked)}`) });
  return { fields, people, chosen, question };
}

/**
 * Cards are made before the names are saved. If that fails in between, another attempt finds them free and uses them.
 * @param {I18n} i18n @param {CardList} list @param {Person[]} people
 */
export async function importPeople(i18n, list, people) {
  await list.load();
  const { missing } = assignCards(people, list.cards, list.rows),
    needed = [...missing.values()].reduce((sum, count) => sum + count, list.cards.length);
  if (needed > CARDS_MAX) throw new Error(i18n.t('roster_too_many', { needed, most: CARDS_MAX }));
  for (const [group, count] of missing) await list.run({ do: 'cards', count, ...(group ? { group } : {}) });
  await list.changeRows((rows) => {
    const assigned = assignCards(people, list.cards, rows);
    if (assigned.missing.size > 0) throw new Error(i18n.t('cards_conflict'));
    return [...rows, ...assigned.rows];
  });
}
