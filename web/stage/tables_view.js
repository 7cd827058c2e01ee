// Tables at work: a tile for each with its number, its theme, what it writes now, and a dot for each question that it has answered.

import { el, keyed, setAttr, setShown, setText, setVar, setWords } from '../shared/dom.js';
import { inDigits } from '../shared/numbers.js';
import { projectsOf, questionsOf } from '../shared/projects.js';
import { firstThatFits, holds, linesIn } from './fit.js';
import { createHeading } from './heading.js';

/** @typedef {import('./stage.js').Wall} Wall */
/** @typedef {import('./scene.js').Scene} Scene */
/** @typedef {import('../shared/store.js').State} State */
/** @typedef {import('../shared/wire.js').Item} Item */

const SMALLEST = 2.7;
const SIZES = [6.6, 5.8, 5, 4.5, 4, 3.6, 3.2, 2.9, SMALLEST]; // of the type, in hundredths of the wall's height
const WIDEST = 5; // tiles beside each other
/** The most lines of a theme in each way of fitting, the best first. Two can be read in passing. @type {Record<string, number>} */
const THEME_LINES = { short: 2, long: 4, dense: 4, shortened: Infinity };

/**
 * What each table writes now: its last project, and which of the questions have an answer.
 * @param {Item} item @param {import('../shared/wire.js').Result|undefined} result @param {import('../shared/wire.js').Lang} [lang]
 */
export function tilesOf(item, result, lang) {
  const all = projectsOf(item, result, lang),
    questions = questionsOf(item);
  return (item.options ?? []).map(({ id, text }) => {
    const now = all.filter(({ table }) => table === id).pop();
    return {
      id,
      theme: text,
      project: now?.number ?? 0,
      what: now?.sheet.what ?? '',
      answers: questions.map((name) => ({ name, is: now?.sheet[name] !== undefined })),
    };
  });
}

/** In how many columns so many tiles stand, the most even rows first. @param {number} count */
export const columnsOf = (count) =>
  Array.from({ length: Math.min(count, WIDEST) }, (_, at) => at + 1)
    .filter((columns) => count <= 3 || columns > 1)
    .sort((a, b) => emptyIn(count, a) - emptyIn(count, b) || b - a);

/** @param {number} count @param {number} columns */
const emptyIn = (count, columns) => Math.ceil(count / columns) * columns - count;

/** @param {Wall} wall */
export function createTablesView(wall) {
  const { i18n, pager } = wall;
  const heading = createHeading(wall);
  const list = el('ol', { class: 'tables' });
  const place = el('div', { class: 'tables-place' }, list);
  const root = el('article', { class: 'vote vote-tables' }, heading.root, place);
  let result = /** @type {import('../shared/wire.js').Result|undefined} */ (undefined);

  const createTile = (/** @type {{id: string}} */ { id }) =>
    el(
      'li',
      { class: 'tile', 'data-table': id },
      el(
        'p',
        { class: 'tile-head' },
        el('b', { class: 'badge num' }),
        el('span', null, el('bdi', { class: 'tile-theme' })),
      ),
      el('p', { class: 'tile-what', dir: 'auto' }),
      el(
        'p',
        { class: 'tile-foot' },
        el('span', { class: 'tile-dots', role: 'img' }),
        el('span', { class: 'tile-project' }),
      ),
    );

  /** @param {Item} item */
  function draw(item) {
    keyed(
      list,
      tilesOf(item, result, i18n.lang),
      ({ id }) => id,
      createTile,
      (node, tile) => {
        const [head, what, foot] = node.children,
          [dots, project] = foot.children,
          answered = tile.answers.filter(({ is }) => is).length;
        setAttr(node, 'data-answers', answered);
        setText(head.children[0], inDigits(tile.id, i18n.digits));
        setWords(head.children[1].children[0], i18n.pick(tile.theme));
        setText(what, tile.what);
        setAttr(dots, 'aria-label', i18n.t('answers', { n: answered }));
        keyed(
          dots,
          tile.answers,
          ({ name }) => name,
          () => el('i'),
          (dot, { is }) => setAttr(dot, 'data-is', is),
        );
        setShown(project, tile.project > 1);
        setText(project, i18n.t('project_n', { n: tile.project }));
      },
    );
  }

  return {
    root,
    /** @param {Scene} scene @param {State} state @param {boolean} refit */
    update(scene, state, refit) {
      const { item, tally, status } = scene;
      if (!item) return;
      // Between the end and the reveal the server tells nothing new, and what the room has read stays where it is.
      result = tally?.result ?? result;
      pager.set(1);
      heading.update(scene, state, { note: status !== 'closed' });
      setAttr(root, 'data-status', status);
      draw(item);
      if (!refit) return;
      const columns = columnsOf(list.children.length);
      // Long themes first get more lines, then the heading and the projects give up room, and last the themes are shortened.
      const wide_tiles = columns.filter((across) => across <= Math.max(3, Math.ceil(list.children.length / 4)));
      const blocks = Object.keys(THEME_LINES).map((fit) =>
        SIZES.flatMap((size) =>
          (fit === 'short' ? columns : wide_tiles).map((across) => ({ size, across, fit, compact: size === SMALLEST })),
        ),
      );
      firstThatFits(
        blocks,
        ({ size, across, fit }) => {
          setAttr(root, 'data-dense', fit === 'dense' || fit === 'shortened');
          setAttr(list, 'data-shortened', fit === 'shortened');
          setVar(list, '--type', size);
          setVar(list, '--columns', across);
        },
        ({ fit }) =>
          holds(place, list) &&
          [...list.querySelectorAll('.tile-theme')].every((theme) => linesIn(theme) <= THEME_LINES[fit]),
      );
    },
  };
}
