// One result by stakeholder group, as a real table: options down, groups across, in each cell one figure and a small bar on
// one scale for all. Numbers first, so that it can be read out, printed, and read without colours.

import { SPECIAL_GROUP_NAMES } from './group_ids.js';
import { el, keyed, setAttr, setShown, setText, setVar, setWords } from './dom.js';
import { sampleSizeOf } from './histogram.js';
import { arePlaces } from './outcome.js';
import { cellText } from './sheet.js';
import { outOfText } from './out_of_text.js';

/** @typedef {import('./i18n.js').I18n} I18n */
/** @typedef {import('./wire.js').GroupTally} GroupTally */
/** @typedef {{item: import('./wire.js').Item, groups: GroupTally[], known: import('./wire.js').Group[], caption: string, shown?: boolean}} Model */

/** @param {I18n} i18n */
export function createGroupTable(i18n) {
  const caption = el('caption', { class: 'visually-hidden' }),
    head = el('tr'),
    body = el('tbody');
  const note = el('p', { class: 'small soft' });
  const frame = el(
    'div',
    { class: 'group-frame', tabindex: 0, role: 'region' },
    el('table', { class: 'group-table' }, caption, el('thead', null, head), body),
  );
  const root = el('div', { class: 'group-figure' }, frame, note);

  /** @param {Model} model */
  function update({ item, groups, known, caption: says, shown = true }) {
    const columns = groups.map((group) => ({
      group,
      ...groupName(i18n, group, known),
      figures: group.figures ?? [],
    }));
    setText(caption, says);
    setAttr(frame, 'aria-label', says);
    keyed(
      head,
      [null, ...columns],
      (column) => column?.group.id ?? '',
      (column) =>
        column === null ? el('td') : el('th', { scope: 'col' }, el('bdi'), el('span', { class: 'group-ballots num' })),
      (node, column) => {
        if (column === null) return;
        setText(node.children[0], column.name);
        setText(node.children[1], outOfText(i18n, sampleSizeOf(item, column.group), column.group.of));
      },
    );
    keyed(
      body,
      item.options ?? [],
      (option) => option.id,
      () => el('tr', null, el('th', { scope: 'row' }, el('bdi'))),
      (node, { text }, index) => {
        const name = node.children[0];
        setWords(name.children[0], i18n.pick(text));
        drawCells(
          node,
          name,
          columns.map(({ group, name: called, figures }) => {
            const [value = null, fill = 0] = figures[index] ?? [];
            return { id: group.id, name: called, text: cellText(i18n, item, value), fill: fill / 1000 };
          }),
          shown,
        );
      },
    );
    const merged = columns.find((column) => column.merged !== '');
    setText(
      note,
      [merged ? i18n.t('groups_small', { names: merged.merged }) : '', groupFiguresNote(i18n, item)]
        .filter(Boolean)
        .join(' · '),
    );
    setShown(note, note.textContent !== '');
  }

  /** @param {Element} row @param {Element} name @param {{id: string, name: string, text: string, fill: number}[]} cells @param {boolean} shown */
  function drawCells(row, name, cells, shown) {
    keyed(
      row,
      [null, ...cells],
      (cell) => cell?.id ?? '',
      (cell) =>
        cell === null
          ? name
          : el(
              'td',
              null,
              el('span', { class: 'cell-share num' }),
              el('span', { class: 'bar-track' }, el('span', { class: 'bar-fill' })),
            ),
      (node, cell) => {
        if (cell === null) return;
        setAttr(node, 'data-group-name', cell.name);
        setText(node.children[0], shown ? cell.text : '–');
        setVar(/** @type {HTMLElement} */ (node.children[1].children[0]), '--v', shown ? cell.fill.toFixed(4) : '0');
      },
    );
  }

  return { root, update };
}

/**
 * The columns of a result by group: a name, and for the small groups that stand together also whose they are.
 * @param {I18n} i18n @param {GroupTally} tally @param {import('./wire.js').Group[]} known
 */
export function groupName(i18n, tally, known) {
  const name = (/** @type {string} */ id) => {
    const special = SPECIAL_GROUP_NAMES.get(id);
    return special ? i18n.t(special) : i18n.pick(known.find((group) => group.id === id)?.name ?? id).text;
  };
  if (!tally.merged) return { name: name(tally.id), merged: '' };
  return { name: i18n.t('other_groups'), merged: tally.merged.map(name).join(i18n.t('and')) };
}

/** What the figures of a table by group are, unless that is evident. @param {I18n} i18n @param {Model['item']} item */
export const groupFiguresNote = (i18n, item) =>
  arePlaces(item) ? i18n.t('groups_places') : item.form?.result === 'histogram' ? i18n.t('groups_medians') : '';
