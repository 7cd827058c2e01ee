// Voting cards together with the people on the participant list. Pure.

import { wholeNumber } from '../components/format.js';
import { containsWords, nameWords } from './name_form.js';

/** @typedef {import('./card_list.js').Row} Row */
/** @typedef {import('./card_list.js').Card & {row: Row | undefined}} Attendee */

/** @param {{cards: import('./card_list.js').Card[], rows: Row[]}} list @returns {Attendee[]} */
export function attendeesOf({ cards, rows }) {
  const named = new Map(rows.map((row) => [row.card, row]));
  return cards.map((card) => ({ ...card, row: named.get(card.card) }));
}

/** @param {Attendee} attendee */
export const isPresent = ({ claimed_at, on_paper, row }) =>
  claimed_at !== undefined || on_paper === true || row?.present === true;

/** The valid cards that name a proxy, who has neither used them nor checked in. @param {Attendee[]} attendees */
export const unusedProxies = (attendees) =>
  attendees.filter((one) => one.state !== 'revoked' && one.row?.proxy && !isPresent(one));

/** @param {Pick<Desk, 'i18n' | 'state'>} desk @param {string | undefined} id @param {string} [lang] */
export const groupName = ({ i18n, state }, id, lang) =>
  i18n.pick(state.workshop?.groups.find((group) => group.id === id)?.name, lang).text;

/** A number finds that card, and words find names, organisations and groups. @param {Attendee[]} attendees @param {string} query @param {(id?: string) => string} nameOfGroup */
export function findAttendees(attendees, query, nameOfGroup) {
  const number = wholeNumber(query),
    words = nameWords(query);
  if (words.length === 0) return attendees;
  return attendees.filter(({ card, row, group }) =>
    Number.isNaN(number)
      ? containsWords([row?.name, row?.org, row?.proxy, nameOfGroup(group)], words)
      : card === number,
  );
}

/** @param {string} code */
export const inFours = (code) => code.replace(/(\d{4})(?=\d)/g, '$1 ');
