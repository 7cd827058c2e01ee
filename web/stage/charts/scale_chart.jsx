// Results on a scale: the distribution of ratings or grades, the middle half of estimates, mean ranks, and the two means of a matrix.

import { classTexts, noteTexts, remarkTexts, unitText } from '../../shared/chart_text.js';
import { toNumber } from '../../shared/numbers.js';
import { leanOf, strengthOf } from '../../shared/rating_classes.js';
import { useProjector } from '../context.js';
import { Bar, LABEL_GAP } from './bar_chart.jsx';
import { Chart, Glide, Invitation, Text } from './chart.jsx';
import { axisName, boxOf, concordOf } from './figures.js';
import { Legend, layoutLegend } from './legend.jsx';
import { fillOf, solidFillOf } from './options.js';
import { PagedRows, rowsOf } from './rows.jsx';
import { WEIGHT, wrap } from './text_layout.js';
import { ValueLabel, layoutParts, outcomeParts } from './value_label.jsx';

/** @typedef {import('./chart.jsx').ChartProps} ChartProps */
/** @typedef {import('../pictures/told.js').Told} Told */
/** @typedef {import('./value_label.jsx').Part} Part */
/** @typedef {{id: string, width: number, thickness: number, label_size: number}} Mark where one option's scale is drawn */

const SMALL = 27;
const COUNT_SCALES = [0.98, 0.8]; // of the labels' size
const AXIS_HEIGHT = 40;

/**
 * Rows whose scales have one length, with the figures in a column after them.
 * @param {ChartProps & {
 *   kind: string,
 *   legend: import('./legend.jsx').Entry[],
 *   column?: string,
 *   ticks?: (width: number) => {x: number, text: string, align?: 'start' | 'end', line?: boolean}[],
 *   children: (mark: Mark) => import('./chart.jsx').Children,
 * }} props `column`: the heading of the figures, which are left out without it
 */
function ScaleRows({ told, before, box, numbered, kind, legend: entries, column, ticks, children }) {
  const { i18n, measure, code } = useProjector();
  const compared =
      before && column
        ? [{ text: i18n.t('bars_before', { n: before.round, ballots: i18n.t('ballots', { n: before.ballots }) }) }]
        : [],
    remarks = remarkTexts(i18n, told.item, told.result, told.chart).map((text) => ({ text, strong: true })),
    legend = layoutLegend([...remarks, ...entries, ...compared], box.width, measure),
    y = legend.height + AXIS_HEIGHT;
  /** @param {string} id @returns {Part[]} */
  const partsFor = (id) => {
    if (told.counted === 0) return [];
    /** @type {Part[]} */
    const figures = column ? [{ kind: 'figure', text: told.figure(id) }] : [];
    if (column && before) figures.push({ kind: 'before', text: `(${before.figure(id)})` });
    if (kind === 'distribution' && told.final && !before)
      figures.push({ kind: 'direction', text: noteTexts(i18n, told.item, told.notes(id)).join(' · ') });
    return [...figures, ...outcomeParts(told, id)];
  };
  const parts = new Map(told.order.map((id) => [id, partsFor(id)]));
  /** In steps, so that the scales keep their length while votes arrive. @param {number} size */
  const reserve = (size) => {
    const widths = [...parts.values()].map((own) => layoutParts(own, size, measure).width);
    return Math.ceil((Math.max(measure(column ?? '', SMALL), ...widths) + LABEL_GAP * 2) / 60) * 60;
  };
  /** @type {number | undefined} */
  let scale_width;
  const widthOf = (/** @type {import('./rows.jsx').Track} */ { width, size }) =>
    (scale_width ??= width - reserve(size));
  const is_empty = !told.final && told.counted === 0 && !before;
  return (
    <Chart kind={kind} box={box}>
      <Legend layout={legend} />
      <g transform={`translate(0 ${y})`}>
        <PagedRows
          rows={rowsOf(told, numbered, code)}
          box={{ width: box.width, height: box.height - y }}
          final={told.final}
          told={told}
          reserve={reserve}
          behind={(track) => {
            if (is_empty) return <Invitation told={told} box={{ width: track.width, height: box.height - y }} />;
            const head = { y: track.top - AXIS_HEIGHT / 2, size: SMALL, class: 'soft' };
            return (
              <>
                {ticks?.(widthOf(track)).map(({ x, text, align, line = true }, at) => (
                  <g key={at}>
                    {line && (
                      <line class={text ? 'grid' : 'centre-line'} x1={x} x2={x} y1={track.top} y2={track.bottom} />
                    )}
                    <Text lines={[text]} x={x} align={align ?? 'middle'} {...head} />
                  </g>
                ))}
                {column && <Text lines={[column]} x={widthOf(track) + 2 * LABEL_GAP} {...head} />}
              </>
            );
          }}
        >
          {(track, { id, thickness }) => (
            <>
              {!is_empty && children({ id, width: widthOf(track), thickness, label_size: track.size })}
              <ValueLabel parts={parts.get(id) ?? []} size={track.size} x={widthOf(track) + 2 * LABEL_GAP} />
            </>
          )}
        </PagedRows>
      </g>
    </Chart>
  );
}

/** Two ramps that meet in a neutral middle. @param {number} lean from -1, the lowest class, to 1 */
const tint = (lean) =>
  `color-mix(in srgb, var(${lean < 0 ? '--against' : '--series-0'}) ${strengthOf(lean)}%, var(--scale-middle))`;

/** A rectangle that moves and stretches without layout. @param {{from: number, to: number, y: number, height: number, fill: string}} props */
function Span({ from, to, y, height, fill }) {
  const transform = `translateX(${from.toFixed(1)}px) scaleX(${(Math.max(0, to - from) / 100).toFixed(4)})`;
  return <rect class="glide part" y={y} width="100" height={height} style={{ transform, fill }} />;
}

/** How many people gave each rating: low ones before the centre line, and high ones after it. @param {ChartProps} props */
export function DistributionChart(props) {
  const { i18n, measure } = useProjector();
  const { told, before } = props,
    names = classTexts(i18n, told.item, told.chart),
    legend = names.map((text, at) => ({ text, colour: tint(leanOf(at, names.length)) }));
  return (
    <ScaleRows
      {...props}
      kind="distribution"
      legend={[...legend, { text: i18n.t('people_by_rating') }]}
      column={unitText(i18n, told.chart)}
      ticks={(width) => [{ x: width / 2, text: '' }]}
    >
      {({ id, width, thickness, label_size }) => {
        const sizes = [...COUNT_SCALES.map((scale) => Math.max(SMALL, Math.floor(scale * label_size))), SMALL],
          height = before ? thickness * 0.74 : thickness,
          y = -thickness / 2;
        const parts = told.row(id).parts.map((part) => {
          const room = (part.to - part.from) * width - 8,
            fits = (/** @type {number} */ size) =>
              height > size + 4 && room > measure(i18n.number(part.people), size, WEIGHT.medium);
          return { ...part, size: sizes.find(fits) };
        });
        return (
          <>
            {parts.map(({ people, from, to, lean, size }) => (
              <g key={lean}>
                <Span from={from * width} to={to * width - 2} y={y} height={height} fill={tint(lean)} />
                {size && (
                  <Text
                    class={strengthOf(lean) > 80 ? 'inverse' : undefined}
                    lines={[i18n.number(people)]}
                    x={((from + to) / 2) * width}
                    y={y + height / 2}
                    size={size}
                    weight={WEIGHT.medium}
                    align="middle"
                  />
                )}
              </g>
            ))}
            {before?.row(id).parts.map(({ from, to, lean }) => (
              <Span
                key={lean}
                from={from * width}
                to={to * width - 2}
                y={thickness * 0.32}
                height={thickness * 0.18}
                fill={tint(lean)}
              />
            ))}
          </>
        );
      }}
    </ScaleRows>
  );
}

/** The ends of the chart's scale, and as many round values between them as have room. @param {Told} told @param {number} width */
function ticksOf({ i18n, chart }, width) {
  const [from, to] = (chart.scale ?? [0, 1]).map(toNumber),
    [min, max] = [Math.min(from, to), Math.max(from, to)];
  const room = Math.max(80, (i18n.number(max).length + 2) * SMALL * 0.6),
    least = Math.max(1, (max - min) / Math.max(1, Math.floor(width / room))),
    power = 10 ** Math.floor(Math.log10(least)),
    step = power * ([1, 2, 5].find((factor) => factor * power >= least) ?? 10),
    first = Math.ceil(min / step) * step,
    round = Array.from({ length: Math.floor((max - first) / step) + 1 }, (_, at) => first + at * step);
  return [...new Set([min, ...round.filter((value) => Math.min(value - min, max - value) >= least), max])].map(
    (value) => ({
      x: ((value - from) / (to - from || 1)) * width,
      text: i18n.number(value),
      align: value === to ? /** @type {const} */ ('end') : undefined,
    }),
  );
}

/** @param {{x: number, radius: number, fill: string}} props */
const Dot = ({ x, radius, fill }) => (
  <Glide x={x}>
    <circle class="dot" r={radius} style={{ fill }} />
  </Glide>
);

/** @param {ChartProps} props */
export function EstimateChart(props) {
  const { i18n } = useProjector();
  const { told, before } = props,
    [min, max] = (told.chart.scale ?? [0, 1]).map(toNumber);
  return (
    <ScaleRows
      {...props}
      kind="estimates"
      legend={[{ text: i18n.t('ranges') }]}
      column={i18n.t('median')}
      ticks={(width) => ticksOf(told, width)}
    >
      {({ id, width, thickness }) => {
        const now = boxOf(told.result.stats?.[id], min, max),
          was = before && boxOf(before.result.stats?.[id], min, max);
        return (
          <>
            {now && (
              <Span
                from={now.from * width}
                to={now.to * width}
                y={-thickness * 0.3}
                height={thickness * 0.6}
                fill={`color-mix(in srgb, ${solidFillOf(told, id)} 45%, var(--ground))`}
              />
            )}
            {was && (
              <Span
                from={was.from * width - 2}
                to={was.to * width + 2}
                y={thickness * 0.42}
                height={thickness * 0.16}
                fill="var(--line-strong)"
              />
            )}
            {now && <Dot x={now.median * width} radius={thickness * 0.4} fill={solidFillOf(told, id)} />}
          </>
        );
      }}
    </ScaleRows>
  );
}

/** @param {ChartProps} props */
export function MeanRankChart(props) {
  const { i18n } = useProjector();
  const { told } = props,
    agreement = told.result.measures?.kendall_w ?? null,
    legend = agreement === null ? [] : [{ text: i18n.t(`concord_${concordOf(agreement)}`), strong: true }];
  return (
    <ScaleRows
      {...props}
      kind="mean-ranks"
      legend={legend}
      column={unitText(i18n, told.chart)}
      ticks={(width) => ticksOf(told, width)}
    >
      {({ id, width, thickness }) => (
        <Bar length={told.row(id).length * width} most={width} thickness={thickness} fill={fillOf(told, id)} />
      )}
    </ScaleRows>
  );
}

/** The breakdown of a priority matrix: each option's mean on each axis. @param {ChartProps} props */
export function AxesChart(props) {
  const { i18n, measure } = useProjector();
  const { told } = props,
    axes = told.params.axes ?? [],
    figure_width = 90;
  const heads = (/** @type {number} */ width) =>
    axes.map((axis, at) => ({
      x: (at * width) / axes.length,
      text: wrap(axisName(i18n, axis), width / axes.length - LABEL_GAP, (text) => measure(text, SMALL), 1)[0],
      align: /** @type {const} */ ('start'),
      line: false,
    }));
  return (
    <ScaleRows {...props} kind="axes" legend={[]} ticks={heads}>
      {({ id, width, thickness }) =>
        axes.map(({ id: axis, min, max }, at) => {
          const mean = told.result.stats?.[id]?.[axis] ?? null,
            most = Math.max(10, width / axes.length - figure_width - LABEL_GAP),
            length = mean === null ? 0 : ((toNumber(mean) - min) / (max - min || 1)) * most;
          return (
            <g key={axis} transform={`translate(${(at * width) / axes.length} 0)`}>
              <Bar length={length} most={most} thickness={thickness} fill={fillOf(told, id)} />
              <Glide x={length + LABEL_GAP}>
                <Text lines={[mean === null ? '–' : i18n.number(mean)]} size={32} weight={WEIGHT.bold} />
              </Glide>
            </g>
          );
        })
      }
    </ScaleRows>
  );
}
