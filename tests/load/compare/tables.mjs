// From the figures of all rounds to what people read: medians, ratios to the raw loop of the same round, and Markdown.

import { fanOut } from './cells.mjs';
import { contenders } from './contenders.mjs';

export const ranked = Object.keys(contenders).filter((id) => id !== 'hall'); // that one only takes part in goals

/** @param {(number|undefined|null)[]} values */
export function median(values) {
  const sorted = values.filter((value) => value != null && !Number.isNaN(value)).sort((a, b) => a - b);
  if (sorted.length === 0) return null;
  const middle = Math.floor(sorted.length / 2);
  return sorted.length % 2 === 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
}

/** Three figures are as many as such a measurement is worth. */
export function short(value) {
  if (value === null) return '-';
  if (!Number.isFinite(value)) return 'never';
  const digits = Math.abs(value) >= 100 || value === 0 ? 0 : Math.abs(value) >= 10 ? 1 : 2;
  return Number(value.toFixed(digits)).toLocaleString('en', {
    minimumFractionDigits: digits,
    useGrouping: Math.abs(value) >= 10000,
  });
}

/** Like short, but never rounds a value onto a limit that it misses. @param {number | null} value @param {number[]} limits @param {(limit: number, value: number) => boolean} holds */
function shortAgainst(value, limits, holds) {
  const text = short(value),
    rounded = Number(text.replaceAll(',', ''));
  if (!limits.some((limit) => holds(limit, rounded) && !holds(limit, value))) return text;
  const last_digit = 10 ** -(text.split('.')[1]?.length ?? 0);
  return short(rounded + Math.sign(value - rounded) * last_digit);
}

/** The first `words` columns hold words, which stand left. */
export const table = (head, rows, words = 1) =>
  [head, head.map((_, i) => (i < words ? '---' : '---:')), ...rows]
    .map((cells) => `| ${cells.join(' | ')} |`)
    .join('\n');

/** @param {Map<string, object>[]} rounds by the id of a cell, its figures */
export function fanOutTable(rounds, phones) {
  const figures = (id) => rounds.map((round) => round.get(fanOut(id, phones).id));
  const yardstick = figures('raw');
  const rows = ranked
    .filter((id) => figures(id).some(Boolean))
    .map((id) => {
      const all = figures(id),
        each = (pick) => short(median(all.map((one) => one && pick(one))));
      const cost = (one) => one?.server.cpu_us_per_frame;
      return [
        contenders[id].name,
        each(cost),
        short(median(all.map((one, i) => cost(one) / cost(yardstick[i])))),
        each((one) => one.fan_out.first_to_last_ms?.p50),
        each((one) => one.server.own_kb_per_phone),
        each((one) => one.coming.connects_per_s),
        each((one) => one.bytes / one.frames),
      ];
    });
  return table(
    [
      'Server',
      'CPU µs per delivery',
      'x raw',
      'First to last phone, ms',
      'KB per phone',
      'Connections/s',
      'Frame bytes',
    ],
    rows,
  );
}

const bound = ({ most, unit }, value) =>
  `${most === undefined ? '≥' : '≤'} ${value.toLocaleString('en')} ${unit}`.trim();

/** @returns {{row: number, cells: string[], reached: boolean, is_valid: boolean}[]} */
export function judged(goals, rounds) {
  return goals.flatMap(({ row, what, cells, measures }) =>
    measures.map((measure) => {
      const inEachRound = ({ of }) =>
        rounds.map((round) => {
          const figures = cells.map(({ id }) => round.get(id));
          const value = figures.every(Boolean) ? of(figures) : null;
          // No time, rate or size is negative: such a value is a failed measurement, and reaches no goal.
          return value == null || Number.isNaN(value) || value < 0 ? null : value;
        });
      const values = inEachRound(measure),
        { absolute } = measure,
        beside = absolute ? `(${short(median(inEachRound(absolute)))} ${absolute.unit})` : '';
      const value = (measure.over_rounds ?? median)(values),
        holds = (limit, one = value) => one !== null && (measure.most === undefined ? one >= limit : one <= limit),
        limits = [measure.most ?? measure.least],
        shown = (one) => shortAgainst(one, limits, holds);
      // What failed in one round has failed, and of what must never happen no round may have any.
      const reached =
        holds(measure.most ?? measure.least) &&
        values.every((each) => Number.isFinite(each) && each !== null && (measure.most !== 0 || each === 0));
      const is_valid = !values.includes(null),
        verdict = !is_valid ? '**invalid**' : reached ? 'met' : '**missed**';
      const text = [
        String(row),
        measure.name ? `${what}: ${measure.name}` : what,
        bound(measure, measure.most ?? measure.least),
        `${shown(value)} ${measure.unit} ${beside}`.trim(),
        is_valid ? `${shown(Math.min(...values))}–${shown(Math.max(...values))}` : values.map(shown).join(' '),
        verdict,
      ];
      return { row, cells: text, reached, is_valid };
    }),
  );
}

/** The medians of the figures behind a goal's measures, from the rounds that measured all its cells. */
export function detailTable({ cells, details: { heads, rowsOf } }, rounds) {
  const tables = rounds
    .map((round) => cells.map(({ id }) => round.get(id)))
    .filter((figures) => figures.every(Boolean))
    .map(rowsOf);
  const rows = (tables[0] ?? []).map(([name, ...values], row) => [
    name,
    ...values.map((_, column) => short(median(tables.map((one) => one[row][column + 1])))),
  ]);
  return table(heads, rows, 1);
}

export const goalTable = (lines) =>
  table(
    ['Row', 'Measure', 'Target', 'Median', 'Range', 'Result'],
    lines.map(({ cells }) => cells),
    2,
  );
