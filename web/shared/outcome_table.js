// The tables behind a result, as the server's sheet has them, for the pages of facilitator and organisers; the first has the chart's bars.

import { adoptedMarkElement } from './adopted_mark.js';
import { chartOf } from './chart_model.js';
import { el, keyed, setAttr, setShown, setText, setVar, setWords } from './dom.js';
import { saidText, tablesOf } from './sheet.js';

/** @typedef {import('./i18n.js').I18n} I18n */
/** @typedef {import('./sheet.js').Table} Table */

/** @param {I18n} i18n */
export function createOutcomeTables(i18n) {
  const root = el('div', { class: 'outcome' });
  /** @type {WeakMap<Element, ReturnType<typeof createTable>>} */
  const made = new WeakMap();
  return {
    root,
    /** @param {import('./wire.js').Item} item @param {import('./wire.js').Tally|null} tally @param {boolean} final the round is closed */
    update(item, tally, final) {
      const tables = tablesOf(i18n, item, tally, { final }),
        chart = chartOf(item, tally, { final }),
        notes = chart.notes.map((note) => saidText(i18n, item, note)).join(' ');
      keyed(
        root,
        tables.map((table, at) => ({ table, at })),
        ({ table, at }) => `${at}/${table.head.length}`,
        () => {
          const table = createTable(i18n);
          made.set(table.root, table);
          return table.root;
        },
        (node, { table, at }) =>
          made.get(node)?.update(
            table,
            at === 0 ? tiesOf(i18n, item, tally) : null,
            at === 0 && ['bars', 'range'].includes(chart.kind) ? chart : null,
            at === 0 ? notes : '',
            // A budget's bars are next to its costs, but show its votes.
            item.form?.result === 'budget' ? i18n.t(chart.unit) : '',
          ),
      );
    },
  };
}

/** Who lost to an equal, and by what rule; the rest of what belongs beside an option is in the columns. @param {I18n} i18n @param {import('./wire.js').Item} item @param {import('./wire.js').Tally|null} tally @returns {Map<string, string>} */
const tiesOf = (i18n, item, tally) =>
  new Map(
    (tally?.sheet?.lines ?? []).flatMap(({ id, notes = [] }) =>
      notes.filter(({ say }) => say.startsWith('tied_')).map((note) => [id, saidText(i18n, item, note)]),
    ),
  );

/** @param {I18n} i18n */
function createTable(i18n) {
  const name = el('h4', { class: 'side-title' }),
    caption = el('caption', { class: 'visually-hidden' }),
    head = el('tr'),
    body = el('tbody'),
    remarks = el('p', { class: 'outcome-says' }),
    note = el('p', { class: 'chart-note' });
  const frame = el(
    'div',
    { class: 'outcome-frame', tabindex: 0, role: 'region' },
    el('table', { class: 'outcome-table' }, caption, el('thead', null, head), body),
  );
  return {
    root: el('section', null, name, frame, remarks, note),
    /** @param {Table} table @param {Map<string, string>|null} ties of the first table, whose name stands above all of them already @param {import('./chart_model.js').ChartModel|null} chart for bars @param {string} notes @param {string} bar_label */
    update(table, ties, chart, notes, bar_label) {
      setText(note, notes);
      setShown(note, notes !== '');
      setText(name, table.name);
      setShown(name, !ties);
      setText(caption, table.caption);
      setAttr(frame, 'aria-label', table.caption);
      setText(remarks, table.remarks);
      setShown(remarks, table.remarks !== '');
      setAttr(frame, 'data-bars', !!chart);
      setAttr(frame, 'data-scale', !!chart?.scale);
      setVar(frame, '--zero', (chart?.zero ?? 0).toFixed(4));
      const [what, ...heads] = table.head;
      keyed(
        head,
        [what, null, ...heads].map((text, at) => ({ text, at })),
        ({ at }) => String(at),
        ({ text }) => (text === null ? el('td', { class: 'outcome-bar' }) : el('th', { scope: 'col' })),
        (node, { text }) => setText(node, text ?? bar_label),
      );
      keyed(
        body,
        table.lines,
        ({ id }) => id,
        ({ cells }) =>
          el(
            'tr',
            null,
            el(
              'th',
              { scope: 'row' },
              el('span', { class: 'bar-number num' }),
              el('bdi'),
              el('span', { class: 'outcome-lead' }, adoptedMarkElement()),
              el('span', { class: 'bar-why' }),
            ),
            el('td', { class: 'outcome-bar' }, el('span', { class: 'bar-track' }, el('span', { class: 'bar-fill' }))),
            ...cells.slice(1).map(() => el('td', { class: 'num' }, el('bdi'))),
          ),
        (row, { id, cells, lead, number, words }) => {
          const [option, bar, ...figures] = row.children,
            [place, text, star, why] = option.children;
          setAttr(row, 'data-option', id || null);
          setAttr(row, 'data-lead', lead);
          setText(place, number);
          setShown(place, number !== '');
          setWords(text, words);
          setText(why, ties?.get(id) ?? '');
          setShown(why, !!ties?.has(id));
          setShown(star, !!lead);
          setAttr(star, 'role', lead ? 'img' : null);
          setAttr(star, 'aria-label', lead ? i18n.t('is_adopted') : null);
          const charted = chart?.rows.find((one) => one.id === id);
          setAttr(row, 'data-colour', charted?.colour);
          setVar(/** @type {HTMLElement} */ (bar.children[0].children[0]), '--v', (charted?.length ?? 0).toFixed(4));
          figures.forEach((cell, index) => setText(cell.children[0], cells[index + 1] ?? ''));
        },
      );
    },
  };
}
