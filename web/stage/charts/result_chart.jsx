// Picks the chart for a result's layout.

import { useProjector } from '../context.js';
import { BarChart } from './bar_chart.jsx';
import { BudgetChart } from './budget_chart.jsx';
import { ChartArea } from './chart.jsx';
import { chartTypeOf } from './chart_type.js';
import { ColumnChart } from './column_chart.jsx';
import { DonutChart } from './donut_chart.jsx';
import { MatrixChart } from './matrix_chart.jsx';
import { RoundsChart } from './rounds_chart.jsx';
import { AxesChart, DistributionChart, EstimateChart, MeanRankChart } from './scale_chart.jsx';
import { WordCloud } from './word_cloud.jsx';

/** @typedef {import('./chart.jsx').ChartProps} ChartProps */
/** @typedef {Record<string, import('preact').FunctionComponent<ChartProps>>} Charts */

/** @param {ChartProps} props */
function ChoiceChart(props) {
  const chosen = chartTypeOf(props, useProjector().measure);
  if (chosen.type === 'columns') return <ColumnChart {...props} labels={chosen.labels} />;
  return chosen.type === 'donut' ? <DonutChart {...props} /> : <BarChart {...props} />;
}

/** The other layouts have bars. @type {Charts} */
const CHARTS = {
  sums: ChoiceChart,
  ratings: DistributionChart,
  grades: DistributionChart,
  estimates: EstimateChart,
  concordance: MeanRankChart,
  budget: BudgetChart,
  words: WordCloud,
  matrix: (props) => (props.told.chart.kind === 'plane' ? <MatrixChart {...props} /> : <AxesChart {...props} />),
};

/** @type {Charts} */
const BREAKDOWNS = {
  rounds: (props) => <RoundsChart {...props} otherwise={<BarChart {...props} />} />,
  matrix: AxesChart,
};

/** @param {Omit<ChartProps, 'box'> & {breakdown: boolean}} props `breakdown`: how the result came about */
export function ResultChart({ breakdown, ...props }) {
  const Shown = (breakdown ? BREAKDOWNS : CHARTS)[props.told.item.form?.result ?? 'sums'] ?? BarChart;
  return <ChartArea>{(box) => <Shown {...props} box={box} />}</ChartArea>;
}
