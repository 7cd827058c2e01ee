// The differences that a recount found, as sentences: of which vote, in what, and both values.

import { SPECIAL_GROUP_NAMES } from '../shared/group_ids.js';
import { methodName } from '../shared/rules.js';
import { cellText, namesOf } from '../shared/sheet.js';

/** One changed ballot changes many figures of its round. */
const LINES_PER_ROUND = 8;
const OPTION_LISTS = ['adopted', 'winners', 'passed', 'order', 'void_options', 'tie_break'];
const CELLS = ['figure', 'headline', 'table'];

/** @typedef {import('../shared/i18n.js').I18n} I18n */
/** @typedef {import('../shared/store.js').State} State */
/** @typedef {import('../recount/compare.js').Verdict} Verdict */

/** @param {I18n} i18n @param {State} state @param {string} id */
function groupName(i18n, state, id) {
  const special = SPECIAL_GROUP_NAMES.get(id);
  if (special) return i18n.t(special);
  return i18n.pick(state.workshop?.groups.find((group) => group.id === id)?.name ?? id).text;
}

/** @param {I18n} i18n @param {State} state @param {any} item @param {string} what @param {any} value @returns {string} */
function readable(i18n, state, item, what, value) {
  const names = (/** @type {string | string[]} */ ids) => namesOf(i18n, item, [ids].flat());
  if (typeof value === 'boolean') return i18n.t(value ? 'yes' : 'no');
  if (what === 'decision') return i18n.t(`decision_is_${value.replace('-', '_')}`);
  if (what === 'status') return i18n.t(`status_${value}`);
  if (what === 'method') return methodName(i18n, value);
  if (what === 'tie') return names(value.options ?? value);
  if (what === 'ranking') return value.map(names).join(' / ');
  if (OPTION_LISTS.includes(what)) return names(value);
  if (what === 'groups')
    return value
      .map((/** @type {string | string[]} */ ids) => [ids].flat().map((id) => groupName(i18n, state, id)))
      .map((/** @type {string[]} */ merged) => merged.join(' + '))
      .join(' / ');
  if (typeof value !== 'object')
    return /^-?\d+([./]\d+)?$/.test(value) ? cellText(i18n, item, value, 6) : String(value);
  if (!CELLS.includes(what)) return JSON.stringify(value);
  const cells = [value].flat().slice(what === 'table' ? 1 : 0);
  return cells.map((cell) => cellText(i18n, item, cell, 6)).join(i18n.t('then'));
}

/** @param {I18n} i18n @param {State} state @param {Verdict} verdict @param {import('../recount/compare.js').Difference} difference */
function describe(i18n, state, verdict, { what, option, group, column, field, log, shown }) {
  if (what === 'round') return i18n.t(log ? 'only_in_log' : 'only_on_wall');
  const item = state.items[verdict.item] ?? { id: verdict.item };
  /** A wrong value can have any form. @param {string} kind @param {unknown} value */
  const text = (kind, value) => {
    try {
      return (value != null && readable(i18n, state, item, kind, value)) || '–';
    } catch {
      return JSON.stringify(value);
    }
  };
  if (what === 'notice')
    return i18n.t(log ? 'differs_notice_missing' : 'differs_notice_added', {
      text: text('figure', Object(log ?? shown).message),
    });
  const subject = [
    i18n.t(`differs_${what.replace(/^turnout-/, '')}`),
    field,
    column !== undefined && text('figure', column),
    option !== undefined && namesOf(i18n, item, [option]),
    group !== undefined && groupName(i18n, state, group),
  ];
  const [mine, theirs] = [text(what, log), text(what, shown)],
    // Values that read alike are given as they are.
    values = mine === theirs ? [log, shown].map((value) => JSON.stringify(value) ?? '–') : [mine, theirs];
  return i18n.t('differs', { what: subject.filter(Boolean).join(' · '), log: values[0], wall: values[1] });
}

/** @param {I18n} i18n @param {State} state @param {Verdict[]} verdicts @returns {string[]} */
export const differenceLines = (i18n, state, verdicts) =>
  verdicts.flatMap((verdict) => {
    const round = `${i18n.pick(verdict.title).text} · ${i18n.t('round', { n: verdict.round })}`,
      all = [...new Set(verdict.differences.map((one) => describe(i18n, state, verdict, one)))],
      more = all.length > LINES_PER_ROUND ? [i18n.t('differs_more', { n: all.length - LINES_PER_ROUND })] : [];
    return [...all.slice(0, LINES_PER_ROUND), ...more].map((line) => `${round}: ${line}`);
  });
