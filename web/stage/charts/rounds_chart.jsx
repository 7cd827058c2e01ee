// Elimination rounds, step by step: the bars, the line that decides, and the votes that have just moved.

import { compare, rational, sum, toNumber } from '../../shared/numbers.js';
import { usePage, useProjector } from '../context.js';
import { orderOfRounds, stepsOf } from '../pictures/flows.js';
import { stepText } from '../pictures/round_words.js';
import { Bar, LABEL_GAP, THRESHOLD_HEIGHT, Threshold, placeValue } from './bar_chart.jsx';
import { Chart, Grow, Text } from './chart.jsx';
import { folded } from './figures.js';
import { Rows, useRowFit } from './rows.jsx';
import { LINE_HEIGHT, WEIGHT, wrap } from './text_layout.js';
import { ValueLabel, layoutParts, noteParts } from './value_label.jsx';

/** @typedef {import('../pictures/told.js').Told} Told */
/** @typedef {import('../pictures/flows.js').Step} Step */
/** @typedef {import('../../shared/wire.js').Wire} Wire */
/** @typedef {import('./rows.jsx').Row & {votes: Wire, gain: Wire, state: string}} RoundRow */

const STEP_MS = 8000; // to read the sentence and follow the votes
const SENTENCE_SIZE = 32;
const SENTENCE_LINES_MAX = 3;

/** @param {{n: bigint, d: bigint}} value @returns {Wire} */
const toWire = ({ n, d }) => (n % d === 0n ? String(n / d) : `${n}/${d}`);

/** @param {Told} told @param {string} id @param {string} text @returns {import('./rows.jsx').Row} */
const extraRow = ({ i18n }, id, text) => ({ id, label: { text, lang: i18n.lang, dir: i18n.dir }, outcome: 'other' });

/** @param {Told} told @param {Step} step @param {number} most @returns {RoundRow[]} */
function rowsIn(told, step, most) {
  const { i18n } = told,
    { shown, rest } = folded(step, most, step.last ? told.adopted : undefined);
  /** @type {RoundRow[]} */
  const rows = shown.map(({ id, votes, gain, state: own }) => {
    const state = own === 'in' && step.last && told.adopted.has(id) ? 'elected' : own,
      outcome = state === 'elected' && told.adopted.has(id) ? 'adopted' : state === 'left' ? 'other' : 'undecided';
    return { id, label: told.label(id), outcome, count: state === 'left' ? undefined : votes, votes, gain, state };
  });
  const total = (/** @type {'votes' | 'gain'} */ field) => toWire(sum(rest.map((row) => row[field])));
  if (rest.length > 0)
    rows.push({
      ...extraRow(told, 'rest', i18n.t('others_rest', { n: rest.length })),
      votes: total('votes'),
      gain: total('gain'),
      state: 'rest',
    });
  if (compare(step.exhausted, 0) > 0)
    rows.push({
      ...extraRow(told, 'exhausted', i18n.t('exhausted')),
      votes: step.exhausted,
      gain: step.lapsed,
      state: 'lapsed',
    });
  return rows;
}

/** @param {Told} told @param {Pick<RoundRow, 'votes' | 'gain' | 'state'>} row @returns {import('./value_label.jsx').Part[]} */
function partsOf({ i18n }, { votes, gain, state }) {
  const said = ['elected', 'leaving', 'left'].includes(state) ? [i18n.t(`state_${state}`)] : [],
    sign = compare(gain, 0);
  if (state === 'left') return noteParts(said);
  // A sign and its number keep their order in Arabic lines too.
  const change = sign === 0 ? [] : [`\u2066${sign > 0 ? '+' : '−'}${i18n.number(String(gain).replace('-', ''))}\u2069`];
  return [{ kind: 'figure', text: i18n.number(votes), value: toNumber(votes) }, ...noteParts([...change, ...said])];
}

/** The votes that win, and their name. @param {Told} told @param {Step} step */
function thresholdOf({ result, i18n }, { standing, quota }) {
  if (result.quota !== undefined)
    return quota === null
      ? null
      : { votes: toNumber(quota), name: i18n.t('line_quota', { value: i18n.number(quota) }) };
  const { n, d } = rational(standing),
    half = toWire({ n, d: 2n * d });
  return { votes: toNumber(half), name: i18n.t('line_half', { value: i18n.number(half) }) };
}

/** @param {import('./chart.jsx').ChartProps & {steps: Step[]}} props */
function Steps({ told, box, steps }) {
  const { i18n, measure } = useProjector();
  const at = usePage(steps.length, { once: true, ended: !told.final, ms: STEP_MS }),
    step = steps[at];
  // Every step has the layout and scale of the largest, so that a bar moves only if its votes do.
  const sentences = steps.map((each, index) =>
    wrap(
      stepText(told, each, index),
      box.width,
      (text) => measure(text, SENTENCE_SIZE, WEIGHT.medium),
      SENTENCE_LINES_MAX,
    ),
  );
  const line = SENTENCE_SIZE * LINE_HEIGHT,
    y = Math.max(...sentences.map(({ length }) => length)) * line + THRESHOLD_HEIGHT,
    area = { width: box.width, height: box.height - y };
  const longest_first = [
    ...told.options.map(({ id }) => extraRow(told, id, told.label(id).text)),
    ...(compare(steps[steps.length - 1].exhausted, 0) > 0 ? [extraRow(told, 'exhausted', i18n.t('exhausted'))] : []),
  ].sort((a, b) => measure(b.label.text, 1) - measure(a.label.text, 1));
  const widthOf = (/** @type {Parameters<typeof partsOf>[1]} */ row, /** @type {number} */ size) =>
    layoutParts(partsOf(told, row), size, measure).width;
  const leading_rows = steps.flatMap((each) => rowsIn(told, each, 12));
  const reserve = (/** @type {number} */ size) => Math.max(...leading_rows.map((row) => widthOf(row, size)));
  const fit = useRowFit(longest_first, area, { reserve, full_pages: true }),
    rows = rowsIn(told, step, Math.max(2, fit.per_page)),
    threshold = thresholdOf(told, step),
    values = reserve(fit.size) + LABEL_GAP;
  const full = Math.max(
    1e-9,
    ...steps.flatMap((each) => [
      toNumber(each.exhausted),
      thresholdOf(told, each)?.votes ?? 0,
      ...each.rows.map(({ votes }) => toNumber(votes)),
    ]),
  );
  const lengthOf = (/** @type {number} */ votes, /** @type {number} */ width) => (votes / full) * (width - values);
  return (
    <Chart kind="rounds" box={box}>
      <Text
        class="step-text"
        lines={sentences[at]}
        y={(sentences[at].length * line) / 2}
        size={SENTENCE_SIZE}
        weight={WEIGHT.medium}
      />
      <g transform={`translate(0 ${y})`}>
        <Rows
          rows={rows}
          box={area}
          final={false}
          fit={fit}
          behind={(track) =>
            threshold && <Threshold x={lengthOf(threshold.votes, track.width)} track={track} name={threshold.name} />
          }
        >
          {({ width, size }, { id, thickness }) => {
            const row = /** @type {RoundRow} */ (rows.find((each) => each.id === id)),
              // Several options in one row can exceed the scale, so they have no bar.
              [votes, gain] = row.state === 'rest' ? [0, 0] : [toNumber(row.votes), toNumber(row.gain)],
              end = lengthOf(votes - Math.min(0, gain), width),
              is_muted = ['leaving', 'left', 'lapsed', 'rest'].includes(row.state),
              bar = { most: width, thickness };
            const value = placeValue(end, widthOf(row, size), threshold && lengthOf(threshold.votes, width));
            return (
              <>
                <Bar
                  class="fill-moved"
                  length={end}
                  fill={gain < 0 ? 'var(--bar-track)' : 'var(--series-1)'}
                  {...bar}
                />
                <Bar
                  length={lengthOf(votes - Math.max(0, gain), width)}
                  fill={is_muted ? 'var(--bar-muted)' : 'var(--series-0)'}
                  {...bar}
                />
                <Grow x={value.at}>
                  <ValueLabel parts={partsOf(told, row)} size={size} on_plate={value.on_plate} />
                </Grow>
              </>
            );
          }}
        </Rows>
      </g>
    </Chart>
  );
}

/** @param {import('./chart.jsx').ChartProps & {otherwise: import('./chart.jsx').Children}} props `otherwise`: while there are no rounds */
export function RoundsChart({ otherwise, ...props }) {
  const { result, options, counted } = props.told,
    rounds = counted > 0 ? (result.rounds ?? []) : [],
    ids = options.map(({ id }) => id),
    steps = stepsOf(rounds, orderOfRounds(rounds, ids), result.quota ?? null);
  return steps.length > 0 ? <Steps {...props} steps={steps} /> : <>{otherwise}</>;
}
