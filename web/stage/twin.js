// The table twins of every picture: the same numbers as real tables. They are always there for those who listen, and a key or a button
// puts them on the wall in place of the picture, one after another.

import { el, keyed, setAttr, setClass, setShown, setText, setVar } from '../shared/dom.js';
import { firstThatFits, holds } from './fit.js';
import { pagesOf } from './scale.js';

/** @typedef {import('../shared/sheet.js').Table} Table */
/** @typedef {{at: number, lines: Table['lines'], columns: number[], size: number}} Page of the table `at` */

const UNSEEN_MS = 2000; // about as long as one line takes to be read out
const SMALLEST = 2.6;
const SIZES = [4.2, 3.8, 3.4, 3, 2.8, SMALLEST];
const ROWS = [15, 12, 10, 8, 6, 4];
const COLUMNS = [12, 8, 6, 5, 4, 3]; // beside the column of names

/** A row of something else than an option has its name at the end; it is named where all are. @param {Table['lines'][0]} line */
const named = ({ cells: [first, ...rest], ...line }) => ({
  ...line,
  cells: first === '' ? [rest[rest.length - 1], ...rest.slice(0, -1), ''] : [first, ...rest],
});

/** @param {import('./stage.js').Wall} wall */
export function createTwin({ pager, i18n }) {
  // Out of sight but not away: a listener always finds the tables.
  const place = el('div', { class: 'twin' });
  let pages = /** @type {Page[]} */ ([]);

  /** Draws what is wanted of each table; those of which nothing is wanted are away. @param {Table[]} tables @param {readonly Omit<Page, 'size'>[]} wanted */
  function draw(tables, wanted) {
    keyed(
      place,
      tables.map((table, at) => ({ table, at })),
      ({ at }) => String(at),
      createTable,
      (node, { table, at }) => {
        const page = wanted.find((each) => each.at === at);
        setShown(node, page !== undefined);
        if (page) fill(node, table, page);
      },
    );
  }

  /** @param {Element} node @param {Table} table @param {Omit<Page, 'size'>} page */
  function fill(node, { name, caption, head, remarks }, { lines, columns }) {
    const [said, heads, body, foot] = node.children[0].children;
    const [question, words] = said.children; // the question stands above already, but a listener comes to a table from anywhere
    setText(question, caption.slice(0, caption.length - name.length));
    setText(words, name);
    setText(foot.children[0].children[0], remarks);
    setAttr(foot.children[0].children[0], 'colspan', columns.length);
    setShown(foot, remarks !== '');
    keyed(
      heads.children[0],
      columns,
      (at) => `${at}:${head[at]}`,
      (at) => el('th', { scope: 'col' }, head[at]),
    );
    keyed(
      body,
      lines.map((line, at) => ({ ...named(line), at })),
      ({ id, at }) => `${id || at}/${columns.join()}`,
      () =>
        el(
          'tr',
          null,
          el('th', { scope: 'row' }),
          ...columns.slice(1).map(() => el('td', { class: 'num' }, el('bdi'))),
        ),
      (row, line) => {
        setAttr(row, 'data-row', line.id);
        setAttr(row, 'data-lead', line.lead);
        setAttr(row, 'data-struck', !!line.words.struck);
        const [option, ...cells] = row.children;
        setText(option, line.lead ? `${line.cells[0]} ★` : line.cells[0]);
        setAttr(option, 'aria-label', line.lead ? `${line.cells[0]} (${i18n.t('is_adopted')})` : null);
        cells.forEach((cell, index) => setText(cell.children[0], line.cells[columns[index + 1]] ?? ''));
      },
    );
  }

  const everything = (/** @type {Table} */ { lines, head }, /** @type {number} */ at) => ({
    at,
    lines,
    columns: head.map((_, index) => index),
  });

  /** A table in the largest type at which it fits, on as many pages as it needs. @param {Table[]} tables @param {number} at @returns {Page[]} */
  function fitted(tables, at) {
    const { lines, head } = tables[at];
    const blocks = COLUMNS.filter((most, index) => index === 0 || most < head.length - 1).flatMap((most) =>
      ROWS.filter((rows, index) => index === 0 || rows < lines.length).map((rows) =>
        SIZES.map((size) => ({ most, rows, size, compact: size === SMALLEST })),
      ),
    );
    const [name, ...rest] = head.map((_, index) => index);
    const pagesFor = (/** @type {typeof blocks[0][0]} */ { most, rows, size }) =>
      pagesOf(rest, most).flatMap((some) =>
        pagesOf(lines, rows).map((part) => ({ at, lines: part, columns: [name, ...some], size })),
      );
    const { candidate } = firstThatFits(
      blocks,
      ({ size }) => setVar(place, '--type', size),
      (tried) =>
        pagesFor(tried).every((page) => {
          draw(tables, [page]);
          const table = /** @type {HTMLElement} */ (place.children[at]);
          return (
            holds(place, table) &&
            [...table.querySelectorAll('th, td')].every((cell) => cell.scrollWidth <= cell.clientWidth + 1)
          );
        }),
    );
    return pagesFor(candidate);
  }

  /** The newest tables that are not written yet. */
  let waiting = /** @type {(() => Table[])|null} */ (null);

  /** Tables that nobody sees cost more than the picture, and nobody hears ten numbers a second. @param {() => Table[]} make */
  function drawLater(make) {
    if (!waiting)
      setTimeout(() => {
        const tables = waiting?.();
        waiting = null;
        if (tables) draw(tables, tables.map(everything));
      }, UNSEEN_MS);
    waiting = make;
  }

  return {
    root: place,
    /** @param {() => Table[]} make @param {boolean} visible @param {boolean} refit @param {boolean} live votes are coming in */
    update(make, visible, refit, live) {
      if (live && !visible && !refit) return drawLater(make);
      waiting = null;
      const tables = make();
      setClass(place, 'visually-hidden', !visible);
      if (!visible) return draw(tables, tables.map(everything));
      if (refit || pages.length === 0) pages = tables.flatMap((_, at) => fitted(tables, at));
      pager.set(pages.length);
      const page = pages[pager.page];
      if (!page) return undefined;
      setVar(place, '--type', page.size);
      // The numbers may have moved since the pages were made.
      const lines = page.lines.map(
        ({ id }, index) => tables[page.at].lines.find((line) => line.id === id) ?? page.lines[index],
      );
      return draw(tables, [{ ...page, lines }]);
    },
  };
}

function createTable() {
  return el(
    'div',
    { class: 'twin-frame' },
    el(
      'table',
      { class: 'twin-table' },
      el('caption', null, el('span', { class: 'visually-hidden' }), el('span')),
      el('thead', null, el('tr')),
      el('tbody'),
      el('tfoot', null, el('tr', null, el('td'))),
    ),
  );
}
