// Two ratings of each option as a point on a plane, and the options in rows beside it. The first axis goes up, the second along the
// line of reading, as on the wall.

import { chartOf, markOf } from '../../shared/chart_model.js';
import { el, keyed, setAttr, setShown, setText, svg } from '../../shared/dom.js';
import { toNumber } from '../../shared/numbers.js';
import { apartOnSquare } from '../../shared/scatter.js';
import { createBarFigure } from './bar_figure.js';

/** @typedef {import('../../shared/wire.js').Axis} Axis */

/** @param {import('../../shared/i18n.js').I18n} i18n @returns {import('./figures.js').Figure} */
export function createPlane(i18n) {
  const cut = svg('path'),
    leaders = svg('path', { class: 'leader' }),
    dots = svg('g'),
    up = el('p', { class: 'small soft' }),
    along = el('p', { class: 'small soft plane-along' }),
    rows = createBarFigure(i18n);
  const picture = svg(
    'svg',
    { class: 'plane', viewBox: '-6 -6 112 112', 'aria-hidden': 'true' },
    svg('rect', { width: 100, height: 100, rx: 3 }),
    cut,
    leaders,
    dots,
  );
  const frame = el('div', null, up, picture, along);
  return {
    root: el('div', { class: 'stack' }, frame, rows.root),
    update(item, told) {
      const [y, x] = item.params?.axes ?? [],
        { stats = {} } = /** @type {any} */ (told.tally.result),
        chart = chartOf(item, told.tally, told);
      rows.update(item, told);
      setShown(frame, !!x && !!y);
      if (!x || !y) return;
      const share = (/** @type {Axis} */ { min, max }, /** @type {any} */ value) =>
        (100 * (toNumber(value) - min)) / (max - min || 1);
      const across = (/** @type {number} */ at) => (i18n.dir === 'rtl' ? 100 - at : at),
        middle = (/** @type {Axis} */ axis) => share(axis, axis.threshold ?? (axis.min + axis.max) / 2);
      setAttr(cut, 'd', `M${across(middle(x))} 0v100M0 ${100 - middle(y)}h100`);
      setText(up, `↑ ${i18n.pick(y.name ?? y.id).text}`);
      setText(along, `${i18n.pick(x.name ?? x.id).text} ${i18n.dir === 'rtl' ? '←' : '→'}`);
      const placed = chart.rows
        .map((row) => ({ ...row, mark: markOf(chart, row) ?? 0, at: stats[row.id] ?? {} }))
        .filter(({ at }) => [x, y].every((axis) => (at[axis.id] ?? null) !== null));
      const exact = placed.map(({ at }) => ({ x: across(share(x, at[x.id])), y: 100 - share(y, at[y.id]) })),
        places = apartOnSquare(exact, 5.5, { x: across(middle(x)), y: 100 - middle(y), rtl: i18n.dir === 'rtl' });
      // A point that was moved aside has a line from its true place.
      setAttr(
        leaders,
        'd',
        exact.map((at, index) => `M${at.x} ${at.y}L${/\((.*)\)/.exec(places[index])?.[1]}`).join(''),
      );
      keyed(
        dots,
        placed,
        ({ id }) => id,
        () => svg('g', null, svg('circle', { r: 5.5 }), svg('text', { dy: '0.36em' })),
        (node, { role, colour, mark }, index) => {
          setAttr(node, 'transform', places[index]);
          setAttr(node, 'data-lead', role === 'adopted');
          setAttr(node, 'data-colour', colour);
          setText(/** @type {Element} */ (node.lastElementChild), i18n.number(mark));
        },
      );
    },
  };
}
