// The preview of an import: the choices that say how to read the table, and every row with its flags.

import { el } from '../../shared/dom.js';
import { labelled, selectOf, tableOf } from '../cards/widgets.jsx';
import { FIELDS, FURTHER_NAMES, columnsOf, findHeader, headingForm } from './columns.js';
import { BLOCKING, LEFT_OUT, peopleIn } from './people.js';
import { DELIMITERS, ENCODINGS, isFilled } from './table_file.js';

/** @typedef {import('./people.js').Person} Person */

const DELIMITER_NAMES = ['tab', 'semicolon', 'comma', 'bar', 'arabic_semicolon', 'arabic_comma'];
/** All flagged rows are listed, and this many of the others. */
const PLAIN_ROWS_SHOWN = 50;

/**
 * @param {import('../../shared/i18n.js').I18n} i18n
 * @param {import('./table_file.js').Table} table
 * @param {import('./people.js').Known} known
 * @param {{reread: (choices: import('./table_file.js').TextChoices) => void, changed: () => void}} events
 */
export function createPreview(i18n, table, known, { reread, changed }) {
  const root = el('div', { class: 'roster-preview' });
  const matches = table.sheets.map(({ rows, hidden }) => (hidden ? -1 : (findHeader(rows)?.matches ?? 0)));
  /** @type {import('./people.js').Mapping} */
  const mapping = { header: -1, columns: {}, groups: new Map() };
  /** @type {Map<number, boolean>} the organiser's ticks, by row */
  const ticks = new Map();
  /** @type {import('./columns.js').Field[]} */
  let ambiguous = [];
  /** @type {Person[]} */
  let people = [];
  let sheet = matches.indexOf(Math.max(...matches));

  const rows = () => table.sheets[sheet].rows;
  const isTicked = (/** @type {Person} */ { row, flags }) =>
    ticks.get(row) ?? !flags.some((flag) => LEFT_OUT.includes(flag));
  const hasNames = () => (mapping.columns.name ?? mapping.columns.family ?? mapping.columns.org) !== undefined;
  const isOffered = (/** @type {import('./columns.js').Field} */ field) =>
    field === 'group'
      ? known.groups.length > 0
      : !FURTHER_NAMES.includes(field) || mapping.columns.family !== undefined;

  /** @param {number} header */
  function useHeader(header) {
    const found = columnsOf(rows()[header] ?? []);
    Object.assign(mapping, { header, columns: found.columns });
    ambiguous = found.ambiguous;
    ticks.clear();
  }

  /** @param {string} name @param {string} label @param {[string, string][]} options @param {string} value @param {(value: string) => void} take */
  const choice = (name, label, options, value, take) =>
    labelled(
      label,
      selectOf({ 'data-choice': name }, options, value, (chosen) => {
        take(chosen);
        draw();
        /** @type {HTMLElement | null} */ (root.querySelector(`[data-choice="${name}"]`))?.focus();
      }),
    );

  function readingChoices() {
    const { encoding, delimiter, sheets } = table;
    /** @type {[string, string][]} */
    const headers = rows()
      .map((cells, at) => /** @type {const} */ ([at, cells]))
      .filter(([, cells]) => isFilled(cells))
      .slice(0, 50)
      .map(([at, cells]) => [String(at), `${i18n.number(at + 1)}: ${cells.filter(Boolean).join(' · ').slice(0, 40)}`]);
    return [
      sheets.length > 1 &&
        choice(
          'sheet',
          i18n.t('roster_sheet'),
          sheets.map(({ name, hidden }, at) => [String(at), hidden ? i18n.t('roster_hidden_sheet', { name }) : name]),
          String(sheet),
          (value) => {
            sheet = Number(value);
            useHeader(findHeader(rows())?.row ?? -1);
          },
        ),
      encoding &&
        choice(
          'encoding',
          i18n.t('roster_encoding'),
          ENCODINGS.map((name) => [name, i18n.t(`roster_${name.replace('-', '_')}`)]),
          encoding,
          (value) => reread({ encoding: value, delimiter }),
        ),
      delimiter &&
        choice(
          'delimiter',
          i18n.t('roster_delimiter'),
          DELIMITERS.map((sign, at) => [sign, i18n.t(`roster_${DELIMITER_NAMES[at]}`)]),
          delimiter,
          (value) => reread({ encoding, delimiter: value }),
        ),
      choice(
        'header',
        i18n.t('roster_header'),
        [['-1', i18n.t('roster_no_header')], ...headers],
        String(mapping.header),
        (value) => useHeader(Number(value)),
      ),
    ];
  }

  function columnChoices() {
    const examples = rows()[mapping.header] ?? rows().find(isFilled) ?? [],
      width = rows().reduce((most, cells) => Math.max(most, cells.length), 0);
    /** @type {[string, string][]} */
    const options = Array.from({ length: Math.min(width, 100) }, (_, at) => [
      String(at),
      `${i18n.number(at + 1)}: ${(examples[at] ?? '').slice(0, 30)}`,
    ]);
    return FIELDS.filter(isOffered).map((field) =>
      choice(
        field,
        i18n.t(`cards_field_${field}`),
        [
          ...(ambiguous.includes(field) ? [/** @type {[string, string]} */ (['?', i18n.t('roster_choose')])] : []),
          ['', i18n.t('roster_no_column')],
          ...options,
        ],
        ambiguous.includes(field) ? '?' : String(mapping.columns[field] ?? ''),
        (value) => {
          mapping.columns[field] = value === '' ? undefined : Number(value);
          ambiguous = ambiguous.filter((other) => other !== field);
        },
      ),
    );
  }

  function groupChoices() {
    const unknown = new Map(
      people
        .filter(({ flags, group_text }) => flags.includes('group') || mapping.groups.has(headingForm(group_text)))
        .map(({ group_text }) => [headingForm(group_text), group_text]),
    );
    /** @type {[string, string][]} */
    const groups = known.groups.map(({ id, name }) => [id, i18n.pick(name).text]);
    return [...unknown]
      .slice(0, 40)
      .map(([form, text], at) =>
        choice(
          `group-${at}`,
          i18n.t('roster_which_group', { text }),
          [['?', i18n.t('roster_choose')], ...groups, ['', i18n.t('cards_any_group')]],
          mapping.groups.get(form) ?? '?',
          (value) => (value === '?' ? mapping.groups.delete(form) : mapping.groups.set(form, value)),
        ),
      );
  }

  /** @param {Person} person */
  function rowOf(person) {
    const tick = el('input', {
      type: 'checkbox',
      checked: isTicked(person),
      'aria-label': i18n.t('roster_include', { row: person.row }),
      onchange: () => {
        ticks.set(person.row, tick.checked);
        changed();
      },
    });
    const group = known.groups.find(({ id }) => id === person.group),
      is_blocked = person.flags.some((flag) => BLOCKING.includes(flag));
    return el(
      'tr',
      { 'data-row': person.row, 'data-flags': person.flags.join(' ') || null },
      el('td', null, el('label', { class: 'check' }, tick, i18n.number(person.row))),
      ...[person.name, person.org, group ? i18n.pick(group.name).text : person.group_text].map((text) =>
        el('td', null, el('bdi', null, text)),
      ),
      el(
        'td',
        { class: is_blocked ? 'wrong' : 'roster-flag' },
        person.flags.map((flag) => i18n.t(`roster_flag_${flag}`)).join(' · '),
      ),
    );
  }

  function draw() {
    people = hasNames() ? peopleIn(table.sheets[sheet], mapping, known) : [];
    const plain = people.filter(({ flags }) => flags.length === 0),
      above = rows().slice(0, Math.max(0, mapping.header)).filter(isFilled).length;
    const notes = [
      table.sheets.length > 1 && i18n.t('roster_sheets_note', { name: table.sheets[sheet].name }),
      table.encoding && i18n.t('roster_encoding_note'),
      above > 0 && i18n.t('roster_above', { n: above }),
      plain.length > PLAIN_ROWS_SHOWN && i18n.t('roster_more', { n: plain.length - PLAIN_ROWS_SHOWN }),
    ];
    const shown = [...people.filter(({ flags }) => flags.length > 0), ...plain.slice(0, PLAIN_ROWS_SHOWN)],
      headings = ['roster_row', 'cards_field_name', 'cards_field_org', 'cards_field_group', 'roster_notes'];
    root.replaceChildren(
      el('div', { class: 'cards-fields' }, ...readingChoices(), ...columnChoices()),
      el('div', { class: 'cards-fields' }, ...groupChoices()),
      ...notes.flatMap((note) => (note ? [el('p', { class: 'soft small' }, note)] : [])),
      ...(shown.length > 0
        ? [
            tableOf(
              headings.map((key) => i18n.t(key)),
              el('tbody', null, ...shown.map(rowOf)),
            ),
          ]
        : []),
    );
    changed();
  }

  /** What the organiser must answer before the import; '' if nothing. */
  function question() {
    const open = ambiguous.find(isOffered);
    if (open) return i18n.t('roster_ask_column', { field: i18n.t(`cards_field_${open}`) });
    if (!hasNames()) return i18n.t('roster_ask_names');
    const blocked = people.filter(isTicked).find(({ flags }) => flags.some((flag) => BLOCKING.includes(flag))),
      flag = blocked?.flags.find((one) => BLOCKING.includes(one));
    return blocked ? i18n.t('roster_ask_row', { row: blocked.row, problem: i18n.t(`roster_flag_${flag}`) }) : '';
  }

  useHeader(findHeader(rows())?.row ?? -1);
  return { root, draw, question, all: () => people, chosen: () => people.filter(isTicked) };
}
