// The same vote seen by each stakeholder group: a real table, options down, groups across, the whole room first. Each cell is
// what that group says (a share of its own base, a mean, a grade, a place), and all cells have one scale, so that a bar can be
// compared with any other.

import { el, keyed, setAttr, setShown, setText, setVar, setWords } from '../shared/dom.js';
import { compare, toNumber } from '../shared/numbers.js';
import { adoptedBy, cellText } from '../shared/sheet.js';
import { stacksOf } from '../shared/stacks.js';
import { createCommonGround } from './common_ground.js';
import { firstThatFits, holds } from './fit.js';
import { createHeading } from './heading.js';
import { percentOf } from './pictures/told.js';
import { wordsOf } from './pictures/word_cloud.js';
import { pagesOf, scaleEnd } from './scale.js';

/** @typedef {import('./stage.js').Wall} Wall */
/** @typedef {import('./scene.js').Scene} Scene */
/** @typedef {import('../shared/store.js').State} State */
/** @typedef {import('../shared/wire.js').Result} Result */
/** @typedef {import('../shared/wire.js').Item} Item */
/** @typedef {import('../shared/wire.js').GroupFigure} GroupFigure */
/** @typedef {{id: string, ballots: number, voters: number, result: Result, figures: GroupFigure[], merged: string[]}} Column */
/** @typedef {{text: string, count: string, fill: number, top: boolean}} Cell `fill` between 0 and 1 */

const SMALLEST = 2.6;
const SIZES = [3.6, 3.2, 2.9, SMALLEST]; // of an option's text, in hundredths of the wall's height
const LABELS = [27, 38]; // percent of the table for the options' texts
const ROWS = [12, 10, 8, 6, 4, 3, 2];
const WORDS = 12; // the most frequent of the whole room are the rows where voters wrote them
const EVERYONE = 'everyone'; // no id of a group: the column of the whole room
/** What the figures are where they are neither shares nor places: keys of the words `sheet`. @type {Record<string, string>} */
const UNITS = { ratings: 'mean', grades: 'grade', estimates: 'median', budget: 'votes', words: 'mentions' };

/** @param {Wall} wall */
export function createGroupsView(wall) {
  const { i18n, pager } = wall;
  const heading = createHeading(wall);
  const caption = el('caption', { class: 'visually-hidden' });
  const head = el('tr'),
    body = el('tbody');
  const table = el('table', { class: 'matrix' }, caption, el('thead', null, head), body);
  const ground = createCommonGround(wall);
  const place = el('div', { class: 'matrix-place' }, table, ground.page);
  const base = el('p', { class: 'base' });
  const merged = el('p', { class: 'base' });
  const page = el('p', { class: 'page num' });
  const root = el(
    'article',
    { class: 'groups' },
    heading.root,
    place,
    el('footer', { class: 'groups-foot' }, ground.foot, merged, el('p', { class: 'base-line' }, base, page)),
  );
  let rows_a_page = 12,
    columns_a_page = 99,
    end = 0,
    end_of = '';

  /** @param {string} id @param {State} state */
  function nameOf(id, { workshop }) {
    if (id === EVERYONE) return { text: i18n.t('everyone'), lang: i18n.lang, dir: i18n.dir };
    if (id === 'others') return { text: i18n.t('other_groups'), lang: i18n.lang, dir: i18n.dir };
    if (id === '' || id === 'none') return { text: i18n.t('no_group'), lang: i18n.lang, dir: i18n.dir };
    return i18n.pick(workshop?.groups.find((group) => group.id === id)?.name ?? id);
  }

  /** @param {Scene} scene @param {State} state @param {Item} item @param {Column[]} columns */
  function draw(scene, state, item, columns) {
    const options = item.options ?? [],
      adopted = adoptedBy(columns[0].result, scene.status === 'closed');
    const key = `${item.id}/${scene.round}`;
    end = scaleEnd(
      columns.flatMap((column) => options.map((_, index) => fillOf(item, column, index))),
      end_of === key ? end : 0,
    );
    end_of = key;
    const [everyone, ...groups] = columns;
    const pages = pagesOf(groups, Math.max(1, columns_a_page)).flatMap((some) =>
      pagesOf(options, rows_a_page).map((lines) => ({ some, lines })),
    );
    pager.set(pages.length + Number(ground.hasPage));
    setShown(page, pager.pages > 1);
    setText(page, i18n.t('page', { page: pager.page + 1, pages: pager.pages }));
    setShown(table, pager.page < pages.length);
    setShown(ground.page, pager.page === pages.length);
    if (pager.page === pages.length) return;
    const { some, lines } = pages[pager.page];
    const shown = [everyone, ...some];
    keyed(
      head,
      ['', ...shown.map(({ id }) => id)],
      (id) => `:${id}`,
      (id) =>
        id === ''
          ? el('th', { scope: 'col' }, el('span', { class: 'visually-hidden' }))
          : el('th', { scope: 'col', 'data-group': id }, el('bdi'), el('span', { class: 'matrix-turnout num' })),
      (node, id) => {
        const column = shown.find((each) => each.id === id);
        if (!column) return setText(node.children[0], i18n.t('option'));
        setWords(node.children[0], nameOf(id, state));
        setText(
          node.children[1],
          scene.status === 'open'
            ? i18n.number(column.ballots) // who of a group is here changes with every phone
            : i18n.t('n_of_m', { a: column.ballots, b: Math.max(column.voters, column.ballots) }),
        );
      },
    );
    keyed(
      body,
      lines,
      ({ id }) => id,
      ({ id }) =>
        el(
          'tr',
          { 'data-option': id },
          el(
            'th',
            { scope: 'row' },
            el('span', { class: 'matrix-option' }, el('span', { class: 'badge num' }), el('bdi')),
          ),
        ),
      (node, { id, text }) => {
        const index = options.findIndex((option) => option.id === id);
        const [badge, label] = node.children[0].children[0].children;
        setText(badge, i18n.number(index + 1));
        setWords(label, i18n.pick(text));
        setAttr(node, 'data-lead', adopted.has(id));
        while (node.children.length > shown.length + 1) node.lastElementChild?.remove();
        while (node.children.length < shown.length + 1) node.append(createCell());
        shown.forEach((column, at) => {
          const cell = node.children[at + 1];
          setAttr(cell, 'data-group', column.id);
          setAttr(cell, 'data-count', column.result.scores[id] ?? 0);
          drawCell(cell, cellOf(i18n, item, column, index), end);
        });
      },
    );
  }

  return {
    root,
    /** @param {Scene} scene @param {State} state @param {boolean} refit */
    update(scene, state, refit) {
      const { tally } = scene;
      if (!scene.item || !tally?.result || !tally.groups) return;
      const item = ratedBy(scene.item, tally.result);
      heading.update(scene, state, { kicker: i18n.t('groups_title') });
      const columns = columnsOf(tally, tally.result),
        unit = UNITS[item.form?.result ?? ''];
      const small = columns.flatMap((column) => column.merged);
      setText(caption, `${i18n.t('groups_title')}. ${i18n.pick(item.title).text}`);
      setText(
        base,
        item.form?.shares
          ? i18n.t(item.form.unit === 'points' ? 'base_groups_dots' : 'base_groups')
          : unit
            ? i18n.t('base_groups_unit', { unit: i18n.t(unit) })
            : i18n.t('groups_places'),
      );
      setShown(merged, small.length > 0);
      setText(merged, i18n.t('group_merged', { names: small.map((id) => nameOf(id, state).text).join(i18n.t('and')) }));
      if (!refit) return draw(scene, state, item, columns);
      setAttr(root, 'data-dense', false);
      ground.fit(tally.explained, place);
      const groups = columns.length - 1;
      const across = [...new Set([1, 2, 3, 4].map((pages) => Math.ceil(groups / pages)))];
      const shapes = LABELS.flatMap((label) =>
        [false, true].flatMap((stacked) =>
          [false, true].flatMap((dense) =>
            SIZES.map((size) => ({ label, stacked, dense, size, compact: dense && size === SMALLEST })),
          ),
        ),
      );
      const rows_at_once = ROWS.filter((rows) => rows === 12 || rows < (item.options?.length ?? 0));
      // All groups beside each other matter most, then all options; smaller type and two-line cells come before more pages.
      const blocks = across.flatMap((columns_at_once) =>
        rows_at_once.map((rows) => shapes.map((shape) => ({ columns_at_once, rows, ...shape }))),
      );
      firstThatFits(
        blocks,
        ({ columns_at_once, rows, label, size, stacked, dense }) => {
          setAttr(root, 'data-dense', dense);
          setAttr(table, 'data-stacked', stacked);
          columns_a_page = columns_at_once;
          rows_a_page = rows;
          draw(scene, state, item, columns);
          setVar(table, '--type', size);
          setVar(table, '--label', `${label}%`);
        },
        () =>
          pager.every(() => {
            draw(scene, state, item, columns);
            return (
              holds(place, table) &&
              [...table.querySelectorAll('th, td')].every((cell) => cell.scrollWidth <= cell.clientWidth + 1)
            );
          }),
      );
      draw(scene, state, item, columns);
    },
  };
}

/** How long the bar of an option is, before it is drawn to a common scale. @param {Item} item @param {Column} column @param {number} index */
function fillOf(item, { result, figures }, index) {
  const id = item.options?.[index].id ?? '';
  if (item.form?.shares || item.form?.result === 'words')
    return toNumber(result.scores[id] ?? 0) / (toNumber(result.base.value) || 1);
  return (figures[index]?.[1] ?? 0) / 1000;
}

/** What a column says of an option; a dash for nothing. @param {import('../shared/i18n.js').I18n} i18n @param {Item} item @param {Column} column @param {number} index @returns {Cell} */
export function cellOf(i18n, item, column, index) {
  const { result, figures } = column,
    id = item.options?.[index].id ?? '',
    score = result.scores[id] ?? 0;
  const fill = fillOf(item, column, index),
    top = column.id !== EVERYONE && result.turnout.counted > 0 && result.winners.includes(id);
  const nothing = { text: '–', count: '', fill: 0, top: false };
  if (item.form?.shares)
    return compare(score, 0) === 0
      ? nothing
      : { text: percentOf(i18n, score, result.base.value), count: `(${i18n.number(score)})`, fill, top };
  if (item.form?.result === 'words')
    return compare(score, 0) === 0 ? nothing : { text: i18n.number(score), count: '', fill, top };
  const value = figures[index]?.[0] ?? null,
    is_none = value === null || (item.form?.result === 'budget' && value === 0);
  return is_none ? nothing : { text: cellText(i18n, item, value), count: '', fill, top };
}

/** @param {Element} cell @param {Cell} told @param {number} end of the scale */
function drawCell(cell, { text, count: amount, fill, top }, end) {
  const [figures, track] = cell.children;
  const [figure, count] = figures.children;
  setAttr(cell, 'data-top', top);
  setAttr(cell, 'data-nothing', text === '–');
  setText(figure, text);
  setText(count, amount);
  setShown(count, amount !== '');
  setVar(/** @type {HTMLElement} */ (track.children[0]), '--v', Math.min(1, fill / end).toFixed(4));
}

/** Words have no ballot paper: the most frequent of the room stand in its place. @param {Item} item @param {Result} all @returns {Item} */
export function ratedBy(item, all) {
  if (item.form?.result !== 'words') return item;
  const options = wordsOf(stacksOf(all)).slice(0, WORDS);
  return { ...item, options: options.map(({ term, text }) => ({ id: term, text })) };
}

/** @param {import('../shared/wire.js').Tally} tally @param {Result} all @returns {Column[]} */
function columnsOf({ ballots, voters, groups, sheet }, all) {
  const everyone = { id: EVERYONE, ballots, voters, result: all, figures: sheet?.figures ?? [], merged: [] };
  return [
    everyone,
    ...(groups ?? []).flatMap((group) =>
      group.result
        ? [{ ...group, result: group.result, figures: group.figures ?? [], merged: group.merged ?? [] }]
        : [],
    ),
  ];
}

function createCell() {
  return el(
    'td',
    null,
    el(
      'span',
      { class: 'cell-figures' },
      el('b', { class: 'cell-share num', dir: 'ltr' }),
      el('span', { class: 'cell-count num', dir: 'ltr' }),
    ),
    el('span', { class: 'cell-track', 'aria-hidden': 'true' }, el('span', { class: 'cell-fill' })),
  );
}
