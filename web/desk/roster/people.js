// Turns the rows of a table into people, and flags what the organiser should look at. Every filled row below the header
// is returned, so none is dropped silently. Pure.

import { sameForm } from '../../shared/same_form.js';
import { nameKeys, nameWords } from '../cards/name_form.js';
import { FURTHER_NAMES, NAME_FIELDS, headingForm, isErrorValue, isTotal } from './columns.js';

/** @typedef {import('../cards/card_list.js').Card} Card */
/** @typedef {import('../cards/card_list.js').Row} Row */
/**
 * @typedef {'header' | 'total' | 'hidden' | 'struck' | 'merged' | 'error' | 'blank' | 'listed' | 'listed_name' | 'org_only'
 *   | 'duplicate' | 'same_name' | 'extra' | 'garbled' | 'long' | 'group' | 'no_group' | 'card'} Flag
 */
/**
 * @typedef {object} Person
 * @property {number} row in the file, from 1
 * @property {string} name
 * @property {string} org
 * @property {string} proxy
 * @property {string} group_text as in the file
 * @property {string} group a group's id, or '' for none
 * @property {number} card as in the file, or 0
 * @property {Flag[]} flags
 */
/**
 * @typedef {object} Mapping
 * @property {number} header its index, or -1 for none
 * @property {import('./columns.js').Columns} columns
 * @property {Map<string, string>} groups the organiser's choices for unknown groups: a group's id or '', by headingForm
 */
/** @typedef {{groups: {id: string, name: T}[], cards: Card[], rows: Row[]}} Known */

export const CELL_BYTES_MAX = 320;
/** Rows with these flags start unticked. @type {readonly Flag[]} */
export const LEFT_OUT = ['header', 'total', 'hidden', 'struck', 'merged', 'error', 'blank', 'listed', 'listed_name'];
/** Rows with these flags cannot be imported as they are. @type {readonly Flag[]} */
export const BLOCKING = ['error', 'blank', 'long', 'group', 'card'];

/** @param {string} text */
export const isTooLong = (text) => new TextEncoder().encode(text).length > CELL_BYTES_MAX;

/** People who can be looked up by name, in any spelling. @param {{name: string, org?: string}[]} people */
function createNameIndex(people) {
  const keys = new Set();
  /** @param {{name: string, org?: string}} person */
  function keysOf({ name, org = '' }) {
    const names = nameKeys(name).filter(Boolean);
    return { names, with_org: names.map((key) => `${key}\n${nameWords(org).join('')}`) };
  }
  const index = {
    /** @param {{name: string, org?: string}} person */
    add(person) {
      for (const key of Object.values(keysOf(person)).flat()) keys.add(key);
    },
    /** @param {{name: string, org?: string}} person @returns {'person' | 'name' | 'none'} `name` if only the organisation differs */
    match(person) {
      const { names, with_org } = keysOf(person);
      if (with_org.some((key) => keys.has(key))) return 'person';
      return names.some((key) => keys.has(key)) ? 'name' : 'none';
    },
  };
  people.forEach(index.add);
  return index;
}

/** A name that two groups share is left to the organiser. @param {Known['groups']} groups @returns {Map<string, string | undefined>} */
function groupIds(groups) {
  /** @type {Map<string, string | undefined>} */
  const ids = new Map();
  for (const { id, name } of groups)
    for (const text of [id, ...(typeof name === 'string' ? [name] : Object.values(name))]) {
      const form = headingForm(String(text));
      ids.set(form, ids.has(form) && ids.get(form) !== id ? undefined : id);
    }
  return ids;
}

/** @param {import('./table_file.js').Sheet} sheet @param {Mapping} mapping @param {Known} known @returns {Person[]} */
export function peopleIn({ rows, marks }, { header, columns, groups }, known) {
  const ids = groupIds(known.groups),
    listed = createNameIndex(known.rows),
    taken = new Set(known.rows.map(({ card }) => card)),
    headings = (rows[header] ?? []).map(headingForm),
    name_fields = NAME_FIELDS.filter((field) => columns.family !== undefined || !FURTHER_NAMES.includes(field)),
    seen = createNameIndex([]);
  let has_groups = false;
  return rows.flatMap((cells, index) => {
    if (index <= header || cells.every((cell) => cell === '')) return [];
    const cell = (/** @type {import('./columns.js').Field} */ field) => cells[columns[field] ?? -1] ?? '';
    const valueOf = (/** @type {'org' | 'proxy'} */ field) => (isErrorValue(cell(field)) ? '' : cell(field));
    const own_name = name_fields.map(cell).filter(Boolean).join(' '),
      group_form = headingForm(cell('group')),
      chosen = cell('group') === '' || known.groups.length === 0 ? '' : (ids.get(group_form) ?? groups.get(group_form)),
      number = Number(sameForm(cell('card')).replace(/^(\d) (\d{3})$|^(\d),(\d{3})$/u, '$1$2$3$4')),
      card = known.cards[number - 1];
    /** @type {Person} */
    const person = {
      row: index + 1,
      name: own_name || cell('org'),
      org: valueOf('org'),
      proxy: valueOf('proxy'),
      group_text: cell('group'),
      group: card?.group ?? chosen ?? '',
      card: card?.card ?? 0,
      flags: [],
    };
    if (header >= 0 && cells.every((text, at) => headingForm(text) === (headings[at] ?? '')))
      return [{ ...person, flags: /** @type {Flag[]} */ (['header']) }];
    if (isTotal(cells.find((text) => text !== '') ?? ''))
      return [{ ...person, flags: /** @type {Flag[]} */ (['total']) }];
    const { hidden = false, struck = [], merged = [] } = marks?.get(index) ?? {},
      sources = own_name ? name_fields.filter(cell) : /** @type {const} */ (['org']),
      coversName = (/** @type {number[]} */ marked) => sources.every((field) => marked.includes(columns[field] ?? -1)),
      is_error = sources.some((field) => isErrorValue(cell(field))),
      on_list = listed.match(person),
      in_file = is_error || coversName(merged) ? 'none' : seen.match(person),
      texts = [person.name, person.org, person.proxy];
    /** @type {[Flag, boolean][]} */
    const checks = [
      ['hidden', hidden],
      ['struck', coversName(struck)],
      ['merged', coversName(merged)],
      ['error', is_error],
      ['blank', !is_error && !/[\p{L}\p{N}?]/u.test(person.name)],
      ['listed', on_list === 'person'],
      ['listed_name', on_list === 'name'],
      ['org_only', columns.name !== undefined && own_name === '' && person.name !== ''],
      ['duplicate', in_file === 'person'],
      ['same_name', in_file === 'name'],
      ['extra', header >= 0 && cells.slice(headings.length).some((text) => text !== '')],
      ['garbled', texts.some((text) => /\?{2}|\ufffd/u.test(text))],
      ['long', texts.some(isTooLong)],
      ['group', chosen === undefined],
      // A CSV file keeps only the first row of a merged cell.
      ['no_group', has_groups && cell('group') === '' && person.group === ''],
      [
        'card',
        cell('card') !== '' &&
          on_list !== 'person' &&
          (!card ||
            card.state === 'revoked' ||
            taken.has(number) ||
            Boolean(chosen && card.group && chosen !== card.group)),
      ],
    ];
    if (!hidden && !coversName(struck)) seen.add(person);
    has_groups ||= known.groups.length > 0 && cell('group') !== '';
    if (card) taken.add(number);
    return [{ ...person, flags: checks.filter(([, applies]) => applies).map(([flag]) => flag) }];
  });
}

/**
 * Gives each person the card that the file names, or else a free one of their group: never claimed, and without a name.
 * @param {Person[]} people @param {Card[]} cards @param {Row[]} listed
 * @returns {{rows: Row[], missing: Map<string, number>}} `missing` counts, by group, the cards that have to be made first
 */
export function assignCards(people, cards, listed) {
  const named = new Set(listed.map(({ card }) => card)),
    taken = new Set([...named, ...people.map(({ card }) => card)]);
  /** @type {Map<string, number[]>} */
  const free = new Map();
  for (const { card, group = '', state, claimed_at } of cards)
    if (state === 'unclaimed' && !claimed_at && !taken.has(card)) {
      if (!free.has(group)) free.set(group, []);
      free.get(group)?.push(card);
    }
  /** @type {Row[]} */
  const rows = [];
  const missing = new Map();
  for (const { name, org, proxy, group, card: wanted } of people) {
    const card = wanted && !named.has(wanted) ? wanted : free.get(group)?.shift();
    if (card) rows.push({ card, name, ...(org ? { org } : {}), ...(proxy ? { proxy } : {}) });
    else missing.set(group, (missing.get(group) ?? 0) + 1);
  }
  return { rows, missing };
}
