// Horizontal bars on a common axis, each with its value at its end.

import { noteTexts, remarkTexts, unitText } from '../../shared/chart_text.js';
import { toNumber } from '../../shared/numbers.js';
import { useProjector } from '../context.js';
import { memo } from '../memo.js';
import { Chart, Glide, Grow, Invitation, Text } from './chart.jsx';
import { Legend, layoutLegend } from './legend.jsx';
import { liveScaleEnd } from './live_scale.js';
import { fillOf, lengthOf, lengthOfValue, majorityOf } from './options.js';
import { PagedRows, rowsOf } from './rows.jsx';
import { WEIGHT } from './text_layout.js';
import { ValueLabel, layoutParts, noteParts, outcomeParts, scoreParts } from './value_label.jsx';

/** @typedef {import('./chart.jsx').ChartProps} ChartProps */
/** @typedef {import('../pictures/told.js').Told} Told */
/** @typedef {import('./value_label.jsx').Part} Part */

export const LABEL_GAP = 18;
export const THRESHOLD_HEIGHT = 42;
const STUB = 5; // the shortest bar of a value other than zero

/** Without this, rounding errors would make an unchanged bar look changed. @param {number} length */
const toTenth = (length) => Math.round(length * 10) / 10;

export const Bar = memo(
  /**
   * The bar is as long as the whole track and slides out from behind the axis, so that growing needs no layout.
   * @param {{length: number, most: number, thickness: number, fill: string, y?: number, class?: string}} props `length` may be negative
   */
  function Bar({ length, most, thickness, fill, y = 0, class: name = 'fill' }) {
    const radius = Math.min(9, thickness / 4);
    return (
      <g transform={length < 0 ? 'scale(-1 1)' : undefined}>
        <svg y={y - thickness / 2} width={most + STUB} height={thickness}>
          <Grow x={length === 0 ? 0 : Math.max(STUB, Math.abs(length))}>
            <rect class={name} x={-most - 20} width={most + 20} height={thickness} rx={radius} style={{ fill }} />
          </Grow>
        </svg>
      </g>
    );
  },
);

/** A line across the rows, such as the required majority. @param {{x: number, track: import('./rows.jsx').Track, name: string}} props */
export function Threshold({ x, track, name }) {
  const { measure } = useProjector();
  const size = 28,
    overhang = Math.max(0, x + measure(name, size, WEIGHT.bold) / 2 - track.width);
  return (
    <Glide x={x}>
      <line class="threshold" y1={track.top - 4} y2={track.bottom} />
      <Text
        class="need-name"
        lines={[name]}
        x={-overhang}
        y={track.top - 24}
        size={size}
        weight={WEIGHT.bold}
        align="middle"
      />
    </Glide>
  );
}

/**
 * Where a value starts. It follows its bar, but never lies beyond a threshold that the bar has not reached: it then moves inside
 * the bar if there is room, and gets a plate.
 * @param {number} end of the bar @param {number} width of the value @param {number | null} threshold
 */
export function placeValue(end, width, threshold) {
  const on_plate = threshold !== null && end < threshold && end + width + 2 * LABEL_GAP > threshold;
  return { at: on_plate && end >= width + 3 * LABEL_GAP ? end - width - 1.5 * LABEL_GAP : end + LABEL_GAP, on_plate };
}

/** That an option is not selected goes without saying. @param {Told} told @param {string} id */
function notesOf(told, id) {
  const notes = told.counted > 0 ? told.notes(id).filter(({ say }) => !say.includes('not_')) : [];
  return noteParts(noteTexts(told.i18n, told.item, notes));
}

/** @param {Told} before @param {string} id @returns {Part} */
const previousPart = (before, id) => ({ kind: 'before', text: `(${before.share(id) ?? before.figure(id)})` });

/** The widest label of a bar that reaches the end of a live scale. @param {Told} told @param {number} end @returns {Part[]} */
const fullBarParts = ({ i18n, chart }, end) => [
  { kind: 'figure', text: i18n.number(end) },
  ...noteParts(chart.base !== undefined && chart.unit !== 'points' ? [i18n.percent('100')] : []),
];

/** @param {ChartProps & {top?: {height: number, content: import('./chart.jsx').Children}}} props `top` is drawn under the legend */
export function BarChart({ told, before, box, numbered, top }) {
  const { i18n, measure, code } = useProjector();
  const { chart } = told,
    remarks = remarkTexts(i18n, told.item, told.result, chart),
    majority = majorityOf(told);
  const bars = new Map(
    told.order.map((id) => [
      id,
      {
        length: told.counted > 0 ? lengthOf(told, id) : 0,
        previous: before ? lengthOf(before, id) : 0,
        parts: [
          ...scoreParts(told, id, !!before), // or the earlier share would read as this one
          ...notesOf(told, id),
          ...(before ? [previousPart(before, id)] : []),
          ...outcomeParts(told, id),
        ],
      },
    ]),
  );
  // Two rounds are compared by their shares, which do not grow.
  const live_end = before ? null : liveScaleEnd(told),
    room =
      live_end === null
        ? []
        : [{ length: lengthOfValue(told, live_end), previous: 0, parts: fullBarParts(told, live_end) }];
  const all = [...bars.values()],
    low = Math.min(0, ...all.flatMap(({ length, previous }) => [length, previous]));
  const notes = [
    ...(chart.base === undefined && chart.unit !== 'points' ? [unitText(i18n, chart)] : []),
    ...(before ? [i18n.t('bars_before', { n: before.round, ballots: i18n.t('ballots', { n: before.ballots }) })] : []),
  ];
  const legend = layoutLegend(
      [...remarks.map((text) => ({ text, strong: true })), ...notes.map((text) => ({ text }))],
      box.width,
      measure,
    ),
    y = legend.height + (top?.height ?? 0) + (majority === null ? 0 : THRESHOLD_HEIGHT);
  const widthOf = (/** @type {Part[]} */ parts, /** @type {number} */ size) => layoutParts(parts, size, measure).width;

  /** The largest scale at which every bar and its value fit, with the room to grow. @param {import('./rows.jsx').Track} track */
  function computeScale({ width, size }) {
    const limits = [...all, ...room].map(({ length, previous, parts }) => {
      const end = Math.max(length, previous, majority ?? 0, chart.scale ? 1 : 0);
      return Math.max(STUB, width - LABEL_GAP - widthOf(parts, size)) / (end - low || 1e-9);
    });
    const factor = Math.min(...limits, 1e6);
    return { factor, zero: -low * factor, threshold: majority === null ? null : (majority - low) * factor };
  }
  /** @type {ReturnType<typeof computeScale> | undefined} */
  let scale;
  const scaleOf = (/** @type {import('./rows.jsx').Track} */ track) => (scale ??= computeScale(track));

  return (
    <Chart kind="bars" box={box}>
      <Legend layout={legend} />
      <g transform={`translate(0 ${legend.height})`}>{top?.content}</g>
      <g transform={`translate(0 ${y})`}>
        <PagedRows
          rows={rowsOf(told, numbered, code)}
          box={{ width: box.width, height: box.height - y }}
          final={told.final}
          told={told}
          reserve={(size) => Math.max(...all.map(({ parts }) => widthOf(parts, size)))}
          behind={(track) => {
            const { threshold } = scaleOf(track),
              name = i18n.t('needed', { n: toNumber(told.result.decision?.needed ?? 0) });
            if (threshold !== null) return <Threshold x={threshold} track={track} name={name} />;
            return !before && <Invitation told={told} box={{ width: track.width, height: box.height - y }} />;
          }}
        >
          {(track, { id, thickness, delay_ms }) => {
            const { length, previous, parts } = /** @type {typeof all[0]} */ (bars.get(id)),
              { factor, zero, threshold } = scaleOf(track),
              reach = toTenth(length * factor),
              end = zero + Math.max(STUB, reach),
              main = before ? thickness * 0.72 : thickness,
              value = placeValue(end, widthOf(parts, track.size), threshold);
            return (
              <>
                <g transform={`translate(${zero.toFixed(1)} 0)`}>
                  <Bar
                    length={reach}
                    most={track.width}
                    thickness={main}
                    y={(main - thickness) / 2}
                    fill={fillOf(told, id)}
                  />
                  {before && (
                    <Bar
                      class="fill-before"
                      length={previous * factor}
                      most={track.width}
                      thickness={thickness * 0.18}
                      y={thickness * 0.41}
                      fill="var(--line-strong)"
                    />
                  )}
                </g>
                <Grow x={value.at}>
                  <ValueLabel
                    parts={parts}
                    size={track.size}
                    y={(main - thickness) / 2}
                    delay_ms={delay_ms}
                    on_plate={value.on_plate}
                  />
                </Grow>
              </>
            );
          }}
        </PagedRows>
      </g>
    </Chart>
  );
}
