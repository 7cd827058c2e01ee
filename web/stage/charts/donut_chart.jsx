// A ring with a slice for each option, and a key with their numbers beside it.

import { useProjector } from '../context.js';
import { Chart, Glide, Text } from './chart.jsx';
import { lengthOf, solidFillOf } from './options.js';
import { PagedRows, rowsOf } from './rows.jsx';
import { WEIGHT, wrap } from './text_layout.js';
import { ValueLabel, layoutParts, outcomeParts, scoreParts } from './value_label.jsx';

const GAP = 80;
const SLICE_GAP = 6;
const LABELLED_SHARE_MIN = 0.07;

/** Slices that have no outcome to show need a colour each. @param {import('../pictures/told.js').Told} told @param {string} id */
const sliceColour = (told, id) =>
  told.row(id).role === 'option' && !told.item.in_favour
    ? `var(--series-${told.number(id) - 1})`
    : solidFillOf(told, id);

/** @param {import('./chart.jsx').ChartProps} props */
export function DonutChart({ told, box }) {
  const { i18n, measure, code } = useProjector();
  const outer = Math.min(box.height / 2, box.width * 0.22),
    thickness = outer * 0.44,
    radius = outer - thickness / 2,
    circumference = 2 * Math.PI * radius,
    list = { width: box.width - 2 * outer - GAP, height: box.height };
  const total = told.order.reduce((sum, id) => sum + lengthOf(told, id), 0) || 1;
  let end = 0;
  const slices = told.options.map(({ id }) => {
    const share = lengthOf(told, id) / total;
    end += share;
    return { id, share, start: end - share, angle: 2 * Math.PI * (end - share / 2) };
  });
  const centre_size = outer * 0.13,
    says = told.counted === 0 && !told.final ? i18n.t('join_title') : i18n.t('ballots', { n: told.counted }),
    centre = wrap(says, 1.6 * (outer - thickness), (text) => measure(text, centre_size, WEIGHT.medium));
  const partsOf = (/** @type {string} */ id) => [...scoreParts(told, id), ...outcomeParts(told, id)];
  const rows = rowsOf(told, false, code).map((row) => ({
    ...row,
    badge: { text: '', colour: sliceColour(told, row.id) },
  }));
  return (
    <Chart kind="donut" box={box}>
      <g class="appear" transform={`translate(${outer} ${box.height / 2})`}>
        <circle class="ring" r={radius} stroke-width={thickness} />
        {slices.map(({ id, share, start }) => (
          <circle
            key={id}
            class="slice"
            r={radius}
            transform="rotate(-90)"
            stroke-width={thickness}
            style={{
              stroke: sliceColour(told, id),
              strokeDasharray: `${Math.max(0, share * circumference - (share < 1 ? SLICE_GAP : 0))} ${circumference}`,
              strokeDashoffset: -start * circumference,
            }}
          />
        ))}
        {slices
          .filter(({ share }) => share >= LABELLED_SHARE_MIN)
          .map(({ id, angle }) => (
            <Glide key={id} x={radius * Math.sin(angle)} y={-radius * Math.cos(angle)}>
              <Text
                class="inverse"
                lines={[told.share(id) ?? '']}
                size={thickness * 0.28}
                weight={WEIGHT.bold}
                align="middle"
              />
            </Glide>
          ))}
        <Text class="soft" lines={centre} size={centre_size} weight={WEIGHT.medium} align="middle" />
      </g>
      <g transform={`translate(${2 * outer + GAP} 0)`}>
        <PagedRows
          rows={rows}
          box={list}
          final={told.final}
          reserve={(size) => Math.max(...told.order.map((id) => layoutParts(partsOf(id), size, measure).width))}
          is_list
        >
          {({ size }, { id, delay_ms }) => <ValueLabel parts={partsOf(id)} size={size} delay_ms={delay_ms} />}
        </PagedRows>
      </g>
    </Chart>
  );
}
