// The chart type in the vote form.

import { el, keyed, setShown, setText } from '../../shared/dom.js';
import { chartsFor } from './chart_types.js';

/**
 * @param {import('../../shared/i18n.js').I18n} i18n
 * @param {import('./draft.js').Draft} draft
 * @param {() => void} onChange
 */
export function createChartField(i18n, draft, onChange) {
  const select = el('select', {
    class: 'language',
    'data-field': 'chart',
    onchange() {
      draft.chart = select.value;
      onChange();
    },
  });
  const root = el('label', { class: 'number-field' }, el('span', null, i18n.t('chart_type')), select);
  return {
    root,
    update() {
      const charts = chartsFor(draft.method);
      setShown(root, charts.length > 0);
      keyed(
        select,
        ['', ...charts],
        String,
        (value) => el('option', { value }),
        (option, value) => setText(option, i18n.t(`chart_${value || 'automatic'}`)),
      );
      select.value = charts.includes(draft.chart) ? draft.chart : '';
    },
  };
}
