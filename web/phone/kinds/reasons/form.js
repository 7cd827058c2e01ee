// The form for reasons: for each one its option, its side and a sentence. A draft may have categories that lack either half.

import { el, keyed, setAttr, setShown, setText } from '../../../shared/dom.js';
import { SIDES, readCategory } from '../../../shared/reasons.js';
import { plainWords } from '../../../shared/text_direction.js';
import { iconElement } from '../../paper.js';
import { createField, showField } from '../texts/field.js';
import { ideas } from '../texts/ideas.js';
import { filled, inOneLine, most, shortened, spaceLeft } from '../texts/typed.js';

/** @typedef {import('../../kinds.js').Item} Item */
/** @typedef {import('../../kinds.js').Ballot} Ballot */
/** @typedef {{text: string, side: string, option: string}} Entry */

/** A choice between one option is made already. @param {Item} item @returns {Entry} */
const blank = ({ reasons = [] }) => ({ text: '', side: '', option: reasons.length === 1 ? reasons[0].id : '' });

/** @param {Ballot | null | undefined} ballot @returns {Entry[]} */
const entriesOf = (ballot) =>
  (ballot?.words ?? []).map((text, at) => ({ text, ...readCategory(ballot?.categories?.[at]) }));

/** @param {Entry[]} entries @returns {Ballot} */
const ballotOf = (entries) => ({
  words: entries.map(({ text }) => text),
  categories: entries.map(({ side, option }) => `${side}:${option}`),
});

/** @param {Item} item @param {Ballot} ballot */
const rowsOf = (item, ballot) => (ballot.words?.length ? entriesOf(ballot) : [blank(item)]);

/** @param {Item} item @param {Ballot} ballot @param {number} at @param {Partial<Entry>} change */
function withChange(item, ballot, at, change) {
  const rows = rowsOf(item, ballot);
  rows[at] = { ...(rows[at] ?? blank(item)), ...change };
  return ballotOf(rows);
}

/** @param {Ballot} ballot */
const written = (ballot) =>
  entriesOf(ballot).flatMap((entry) => filled({ words: [entry.text] }).map((text) => ({ ...entry, text })));

/** @param {Entry} entry */
const isComplete = ({ side, option }) => side !== '' && option !== '';

/** @param {import('../../kinds.js').Hand} hand @param {number} at */
function createRow(hand, at) {
  /** @param {Partial<Entry>} change */
  const set = (change) => hand.touch((ballot, item) => ({ ballot: withChange(item, ballot, at, change) }));
  const select = el('select', {
      'data-field': 'option',
      onchange: () => set({ option: select.value }),
    }),
    sides = SIDES.map((side) =>
      el('button', { class: 'button', type: 'button', 'data-side': side, onclick: () => set({ side }) }),
    ),
    field = createField(hand, at, (item, ballot, text) => withChange(item, ballot, at, { text: inOneLine(text) }));
  return el(
    'fieldset',
    { class: 'paper reason-entry' },
    el('legend'),
    el(
      'div',
      { class: 'input reason-option' },
      el('bdi', { 'aria-hidden': 'true' }),
      iconElement('m7 10 5 5 5-5'),
      select,
    ),
    el('div', { class: 'reason-sides' }, ...sides),
    el('ol', { class: 'options' }, field),
  );
}

/** @param {import('../../kinds.js').I18n} i18n @param {Item} item @param {Element} row @param {number} at @param {Entry} entry */
function showRow(i18n, item, row, at, { text, side, option }) {
  const [legend, picker, sides, list] = row.children,
    [chosen, , select] = picker.children,
    is_written = text.trim() !== '';
  setText(legend, i18n.t('reasons_n', { n: at + 1 }));
  setAttr(select, 'aria-label', i18n.t('reasons_choose'));
  keyed(
    select,
    [{ id: '', text: i18n.t('reasons_choose') }, ...(item.reasons ?? [])],
    ({ id }) => id,
    ({ id }) => el('option', { value: id }),
    (node, one) => setText(node, i18n.pick(one.text).text),
  );
  // Setting it again would close the list on some phones.
  if (/** @type {HTMLSelectElement} */ (select).value !== option)
    /** @type {HTMLSelectElement} */ (select).value = option;
  setText(chosen, /** @type {HTMLSelectElement} */ (select).selectedOptions[0]?.text ?? '');
  setAttr(picker, 'data-missing', is_written && option === '');
  setAttr(select, 'aria-invalid', is_written && option === '' ? 'true' : null);
  for (const [index, name] of SIDES.entries()) {
    setText(sides.children[index], (name === side ? '✓ ' : '') + i18n.t(`reasons_side_${name}`));
    setAttr(sides.children[index], 'aria-pressed', String(name === side));
    setAttr(sides.children[index], 'data-missing', is_written && side === '');
  }
  showField(i18n, item, list.children[0], at, text);
}

/** @type {import('../../kinds.js').Kind['createPaper']} */
function createPaper(i18n, _, hand) {
  const rows = el('div', { class: 'stack' }),
    add = el('button', {
      class: 'button button-quiet',
      type: 'button',
      'data-action': 'add-reason',
      onclick() {
        hand.touch((ballot, item) => ({ ballot: withChange(item, ballot, rowsOf(item, ballot).length, {}) }));
        rows.lastElementChild?.querySelector('select')?.focus();
      },
    });
  return {
    root: el('div', { class: 'stack' }, rows, add),
    update(item, ballot) {
      const entries = rowsOf(item, ballot);
      keyed(
        rows,
        [...entries.keys()],
        String,
        (at) => createRow(hand, at),
        (row, at) => showRow(i18n, item, row, at, entries[at]),
      );
      setText(add, i18n.t('reasons_add'));
      setShown(add, entries.length < most(item) && entries.every(({ text }) => text.trim() !== ''));
    },
  };
}

const verbs = {
  ...ideas,
  ...{ word_n: 'reasons_n', send: 'reasons_send', send_change: 'reasons_send', counted: 'reasons_counted' },
  ...{ change: 'reasons_change', until_close: 'reasons_until', closed_wait: 'reasons_wait' },
  ...{ secrecy_secret: 'reasons_secret', show_choice: 'reasons_show', hide_choice: 'reasons_hide' },
  ...{ result: 'result', so_far: 'so_far', keep: 'survey_keep', changing: 'number_changing' },
  ...{ kept: 'survey_is_sending', kept_waiting: 'kept_waiting', kept_long: 'kept_long', refused: 'survey_refused' },
  ...{ ask_abstain: 'survey_ask_skip', confirm_abstain: 'survey_confirm_skip', missed: 'ideas_closed_unsent' },
  ...{ closed_mine: 'reasons_counted', closed_none: 'survey_is_unanswered' },
  ...{ refused_closed: 'ideas_closed', closed_unsent_change: 'unsent_change_lost' },
};

/** @param {Item} asked @returns {import('../../kinds.js').Kind} */
export const formFor = (asked) => ({
  verbs,
  fitting: ({ reasons }, ballot) =>
    ballotOf(
      entriesOf(ballot).map((entry) =>
        !reasons || reasons.some(({ id }) => id === entry.option) ? entry : { ...entry, option: '' },
      ),
    ),
  lack(item, ballot, automatic) {
    const entries = written(ballot);
    if (entries.length === 0) return ['reasons_need'];
    if (automatic ? !entries.some(isComplete) : !entries.every(isComplete)) return ['reasons_need_choice'];
    return !automatic && entries.some(({ text }) => spaceLeft(item, text) < 0) ? ['need_shorter'] : null;
  },
  isComplete: () => true,
  is_typed: true,
  rule: (i18n) => i18n.t('reasons_rule'),
  left: () => null,
  finished: (ballot) =>
    ballotOf(
      written(ballot)
        .filter(isComplete)
        .map((entry) => ({ ...entry, text: shortened(asked, entry.text) })),
    ),
  lines: (i18n, { reasons = [] }, ballot) =>
    written(ballot).map(({ text, side, option }, at) => ({
      id: `word-${at}`,
      text: plainWords(text),
      mark: [i18n.pick(reasons.find(({ id }) => id === option)?.text).text, side && i18n.t(`reasons_side_${side}`)]
        .filter(Boolean)
        .join(' · '),
    })),
  createPaper,
});
