// A result as a list of bars, with its unit, its legend and the remarks that it needs.

import { createBars } from '../../shared/bars.js';
import { layoutOf } from '../../shared/chart_model.js';
import { el, keyed, setAttr, setShown, setText, setVar } from '../../shared/dom.js';
import { barsOf } from '../../shared/in_words.js';

/** @param {import('../../shared/i18n.js').I18n} i18n @returns {import('./figures.js').Figure} */
export function createBarFigure(i18n) {
  const bars = createBars(i18n),
    remarks = el('div'),
    legend = el('p', { class: 'bar-legend', 'aria-hidden': 'true' }),
    people = el('p', { class: 'small soft' }),
    unit = el('p', { class: 'unit small soft' });
  return {
    root: el('div', { class: 'stack' }, remarks, legend, people, unit, bars.root),
    update(item, { tally, final, ranked, marks }) {
      const model = barsOf(i18n, item, tally, { final, ranked, marks });
      setText(unit, model.unit);
      setShown(unit, !item.form?.shares || item.form.unit !== 'votes'); // votes with their shares need no word
      setShown(remarks, model.remarks.length > 0);
      keyed(
        remarks,
        model.remarks,
        (text) => text,
        (text) => el('p', { class: 'chart-note' }, text),
      );
      for (const part of [legend, people]) setShown(part, model.legend.length > 0);
      setText(people, i18n.t('bars_count_people'));
      keyed(
        legend,
        model.legend,
        ({ text, side, strength }) => text + side + strength,
        ({ text }) => el('span', null, el('i', { class: 'bar-swatch' }), el('bdi', null, text)),
        (node, { side, strength }) => {
          setAttr(node, 'data-side', side);
          setVar(/** @type {HTMLElement} */ (node), '--mix', `${strength}%`);
        },
      );
      // As on the projector: a share of all points is easily misread as a share of the people.
      const are_points = layoutOf(item).unit === 'points';
      bars.update(are_points ? { ...model, rows: model.rows.map((row) => ({ ...row, share: '' })) } : model);
    },
  };
}
