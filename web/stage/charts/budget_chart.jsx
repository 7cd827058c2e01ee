// A participatory budget: one bar of all the money with a piece for each funded project, and the projects' votes below it.

import { useProjector } from '../context.js';
import { BarChart } from './bar_chart.jsx';
import { Glide, Text } from './chart.jsx';
import { piecesOf } from './figures.js';
import { WEIGHT } from './text_layout.js';

const HEIGHT = 52;
const MARGIN = 18;
const GAP = 4;

/** @param {import('./chart.jsx').ChartProps} props */
export function BudgetChart(props) {
  const { i18n } = useProjector();
  const { told, box } = props;
  const fund = (
    <g class="fund">
      <rect class="track" width={box.width} height={HEIGHT} rx="9" />
      {piecesOf(told).map(({ id, from, wide }, at) => {
        const width = Math.max(1, wide * box.width - GAP);
        return (
          <Glide key={id} x={from * box.width}>
            <rect class="fund-part" width={width} height={HEIGHT} rx="9" />
            {width > HEIGHT && (
              <Text
                class="inverse"
                lines={[i18n.number(at + 1)]}
                x={width / 2}
                y={HEIGHT / 2}
                size={30}
                weight={WEIGHT.bold}
                align="middle"
              />
            )}
          </Glide>
        );
      })}
    </g>
  );
  return <BarChart {...props} top={{ height: HEIGHT + MARGIN, content: fund }} />;
}
