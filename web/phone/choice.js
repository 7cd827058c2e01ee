// Choosing options: one of them, or as many as the rule allows.

import { choiceRow, setChecked } from './controls/choice_row.js';
import { createRows, linesOf, numberElement, textElements } from './paper.js';

/** @typedef {import('./kinds.js').Item} Item */
/** @typedef {import('./kinds.js').Ballot} Ballot */
/** @typedef {import('./kinds.js').Touched} Touched */

const single = (/** @type {Item} */ { form }) => form?.ballot === 'choice';

/** How many options may be approved. @param {Item} item */
export const most = ({ params, options = [] }) => Math.min(options.length, params?.max ?? Infinity);

/** Chooses an option, or takes the choice back. @param {Item} item @param {Ballot} ballot @param {string} option @returns {Touched} */
export function choose(item, ballot, option) {
  if (single(item)) return { ballot: { choice: option } };
  const approve = ballot.approve ?? [];
  if (approve.includes(option)) return { ballot: { approve: approve.filter((id) => id !== option) } };
  if (approve.length >= most(item)) return { ballot, limit: ['full_choices'] };
  return {
    ballot: { approve: (item.options ?? []).map(({ id }) => id).filter((id) => id === option || approve.includes(id)) },
  };
}

/** @param {Ballot} ballot */
const chosen = ({ choice: one, approve = one ? [one] : [] }) => approve;

/** @type {import('./kinds.js').Kind} */
export const choice = {
  fitting(item, ballot) {
    const known = (/** @type {string|undefined} */ id) => (item.options ?? []).some((option) => option.id === id);
    if (single(item)) return known(ballot?.choice) ? { choice: ballot?.choice } : {};
    return { approve: (ballot?.approve ?? []).filter(known) };
  },
  lack(item, ballot) {
    const count = chosen(ballot).length;
    return !count ? ['need_choice'] : count < (item.params?.min ?? 0) ? ['need_more'] : null;
  },
  isComplete: (item, ballot) =>
    single(item) || most(item) === item.options?.length || chosen(ballot).length >= most(item),
  rule(i18n, item) {
    if (single(item)) return i18n.t('rule_plurality');
    const limit = most(item),
      least = item.params?.min ?? 0;
    return (
      i18n.t(limit < (item.options ?? []).length ? 'rule_approval' : 'rule_any', { n: limit }) +
      (least > 1 ? ` ${i18n.t('rule_least', { n: least })}` : '')
    );
  },
  left(i18n, item, ballot) {
    const all = most(item),
      given = chosen(ballot).length;
    if (single(item)) return null;
    return all < (item.options ?? []).length
      ? { text: i18n.t('left_choices', { n: all - given }), given, all }
      : { text: i18n.t('chosen', { n: given }) };
  },
  lines: (i18n, item, ballot) => linesOf(i18n, item, (id) => chosen(ballot).includes(id)),
  createPaper: choicePaper,
};

/**
 * @param {import('./kinds.js').I18n} i18n @param {Item} item @param {import('./kinds.js').Hand} hand
 * @param {(node: Element, row: import('./paper.js').Row, item: Item) => void} [more] says more of an option
 * @returns {import('./kinds.js').Paper}
 */
export function choicePaper(i18n, item, hand, more) {
  return createRows(
    i18n,
    'div',
    (id) =>
      choiceRow(
        { 'data-option': id },
        {
          type: single(item) ? 'radio' : 'checkbox',
          name: item.id,
          onchange: () => hand.touch((ballot, now) => choose(now, ballot, id)),
        },
        numberElement(),
        textElements(),
      ),
    (node, row, now, ballot) => {
      const picked = chosen(ballot).includes(row.option.id);
      setChecked(node, picked);
      more?.(node, row, now);
      return picked;
    },
  );
}

export const kindOf = () => choice;
