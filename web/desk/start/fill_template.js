// Puts the question and options from the start page into a template's first item, and the members into its meeting. Pure.

import { westernDigits } from '../../shared/numbers.js';
import { OPTIONS_MAX } from '../editor/draft.js';
import { readList } from '../paste/paste.js';

/** @typedef {import('./templates.js').Agenda} Agenda */
/** @typedef {import('./templates.js').Field} Field */
/** @typedef {import('../paste/paste.js').Line} Line */

const ELIGIBLE_MAX = 1_000_000;

/** About a third of a long list and half of a short one, and at most five. @param {number} options at least 2 */
export const adoptedCount = (options) => Math.min(5, Math.floor(options / 2), Math.max(3, Math.ceil(options / 3)));

/**
 * An empty question or list keeps the template's own.
 * @param {{agenda: Agenda, fields: Field[]}} template @param {Record<Field, string> & {cards?: boolean}} typed
 * @returns {{agenda: Agenda, wrong?: {at: Field, key: string}, skipped?: Line[]}} `skipped`: the lines that became no option
 */
export function fillTemplate({ agenda, fields }, typed) {
  if (fields.length === 0) return { agenda };
  const first = { ...agenda.items[0] };
  /** @type {Line[]} */
  let skipped = [];
  if (typed.question.trim() !== '') first.title = typed.question.trim();
  if (fields.includes('options') && typed.options.trim() !== '') {
    const { lines: all, question } = readList(typed.options, { titled: typed.question.trim() !== '' });
    const lines = all.filter(({ left }) => left === '');
    if (lines.length < 2 || lines.length > OPTIONS_MAX)
      return { agenda, wrong: { at: 'options', key: 'start_options_wrong' } };
    if (question !== null) first.title = question;
    first.options = lines.map(({ text }, index) => ({ id: `o${index + 1}`, text }));
    skipped = all.filter(({ left }) => left !== '' && !(left === 'heading' && question));
    if (typeof first.params?.seats === 'number') first.params = { ...first.params, seats: adoptedCount(lines.length) };
  }
  const filled = { ...agenda, items: [first, ...agenda.items.slice(1)] };
  if (!fields.includes('eligible')) return { agenda: filled, skipped };
  // Without a number, the valid cards are the members.
  const members =
    typed.cards && typed.eligible.trim() === '' ? undefined : Number(westernDigits(typed.eligible.trim()));
  if (members !== undefined && !(Number.isInteger(members) && members >= 1 && members <= ELIGIBLE_MAX))
    return { agenda, wrong: { at: 'eligible', key: 'start_eligible_wrong' } };
  const admission = typed.cards && { settings: { ...agenda.settings, admission: 'cards' } };
  return { agenda: { ...filled, meeting: { ...agenda.meeting, members }, ...admission }, skipped };
}
