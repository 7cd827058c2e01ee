// What Sawt's live delivery should reach. A goal names its cells; each of its measures is worked out from their figures in one round, so a ratio only
// ever compares neighbours in time, and is judged by the median of all rounds.

import { growthGoals } from '../../bench/growth.mjs';
import { cell, fanOut } from './cells.mjs';
import { consoleOpening, consoleTyping } from './console_editing.mjs';
import { diskFlush } from './disk_flush.mjs';
import { lossesIn } from './losses.mjs';
import { liveChart, liveCloud } from './projector_drawing.mjs';
import { projectorLatency } from './projector_latency.mjs';

/** The program of release 0.3.0, for the goal that compares with it. */
const baseline = process.env.SAWT_BASELINE;

const ratio =
  (pick) =>
  ([one, other]) =>
    pick(one) / pick(other);
/** The figure behind a ratio, which is printed beside it. @param {(figures: object) => number} pick @param {string} unit */
const absolute = (pick, unit) => ({ of: ([one]) => pick(one), unit });
const cost = (figures) => figures.server.cpu_us_per_frame;
const spread = (figures) => figures.fan_out.first_to_last_ms?.p50;
const connects = (figures) => figures.coming.connects_per_s;
const perSecond = (figures) => figures.ballots.receipts_per_s;

const hall = (load, more) => cell('hall', load, more);
const voting = hall({ '--phones': 5000, '--ballots-per-s': 1000, '--seconds': 8 });
const ingest = (serve) =>
  hall(
    { '--phones': 200, '--voters': 200, '--in-flight': 8, '--messages-per-10s': 0, '--seconds': 5 },
    { serve: { '--messages-per-10s': 1000000, ...serve } },
  );

// Phones that stop reading are only felt once their sockets are full: long tallies, as many as there can be.
const stalling = (percent) =>
  hall({ '--phones': 5000, '--tallies-per-s': 10, '--stalled-percent': percent, '--seconds': 10 }, { bytes: 1500 });

const flush = { id: 'disk flush', measure: diskFlush };

/** The time from one tally to the next if the plain loop sent them, in milliseconds. Phones get at most ten a second. */
const rawInterval = (raw) => Math.max(100, spread(raw));

/** A ballot is flushed, waits for the next broadcast, and is sent to every phone. @param {number} row @param {string} what @param {object} one cell */
const toEveryPhone = (row, what, one) => ({
  row,
  what: `from a ballot to every phone, ${what}`,
  cells: [one, fanOut('raw', one.load['--phones']), flush],
  measures: [
    { name: 'p50', waited: 0.5, most: 1.1 },
    { name: 'p99', waited: 1, most: 1 },
  ].map(({ name, waited, most }) => ({
    name,
    unit: 'x raw',
    of: ([{ ballots }, raw, disk]) =>
      ballots.not_seen_by_all > 0
        ? Infinity
        : ballots.ballot_to_every_phone_ms?.[name] / (disk[name] + waited * rawInterval(raw) + spread(raw)),
    absolute: absolute(({ ballots }) => ballots.ballot_to_every_phone_ms?.[name], 'ms'),
    most,
  })),
});

const inPart = (share) => Math.ceil(1000 * share);
const chart = (slower, is_minimal = false) => ({
  id: `projector chart, ${slower} x${is_minimal ? ', fewest DOM changes' : ''}`,
  measure: (share) => liveChart(inPart(share), slower, is_minimal),
});
const cloud = (slower) => ({
  id: `projector cloud, ${slower} x`,
  measure: (share) => liveCloud(inPart(share), slower),
});
const typing = (slower, is_minimal = false) => ({
  id: `console typing, ${slower} x${is_minimal ? ', fewest DOM changes' : ''}`,
  measure: () => consoleTyping(slower, is_minimal),
});
const p95 = (figures) => figures.p95;
const longestTask = { name: 'longest task', unit: 'ms', of: ([one]) => one.longest_task, most: 100 };

/** A target for a slowed page, against the same page with only the DOM changes that show the new value. @param {string} name @param {(figures: object) => number} pick */
const againstMinimal = (name, pick) => ({
  name: `${name}, against the fewest DOM changes`,
  unit: 'x',
  of: ratio(pick),
  absolute: absolute(pick, 'ms'),
  most: 1.25,
});

const pageGoals = [
  {
    row: 14,
    what: 'projector page, 1,000 phones',
    cells: [chart(1)],
    measures: [
      { name: 'vote to screen, p95', unit: 'ms', of: ([one]) => one.p95, most: 100 },
      { name: 'frames on time', unit: '%', of: ([one]) => one.on_time, least: 95 },
    ],
  },
  { row: 14, what: 'projector page, a cloud of 200 words', cells: [cloud(1)], measures: [longestTask] },
  {
    row: 14,
    what: 'projector page slowed 4 times, 1,000 phones',
    cells: [chart(4), chart(4, true)],
    measures: [
      againstMinimal('vote to screen, p95', p95),
      againstMinimal('mean time between frames', ({ on_time }) => 100_000 / 60 / on_time),
    ],
  },
  {
    row: 14,
    what: 'projector page slowed 4 times, a cloud of 200 words',
    cells: [cloud(4)],
    measures: [longestTask],
  },
  {
    row: 15,
    what: 'console, 200 items',
    cells: [typing(1)],
    measures: [{ name: 'keystroke to preview, p95', unit: 'ms', of: ([one]) => one.p95, most: 50 }],
  },
  {
    row: 15,
    what: 'console slowed 4 times, 200 items',
    cells: [typing(4), typing(4, true)],
    measures: [againstMinimal('keystroke to preview, p95', p95)],
  },
];

const opening = {
  row: 15,
  what: 'console slowed 4 times, 200 items',
  cells: [{ id: 'console opening', measure: () => consoleOpening(baseline) }],
  measures: ['prepare', 'present'].map((mode) => ({
    name: `opening in ${mode}, against 0.3.0`,
    unit: 'x',
    of: ([times]) => times[mode] / times.baseline,
    absolute: absolute((times) => times[mode], 'ms'),
    most: 1,
  })),
};

const toProjector = (phones, most) => ({
  row: 13,
  what: `vote to projector, ${phones.toLocaleString('en')} phones`,
  cells: [{ id: `projector ${phones}`, measure: (share) => projectorLatency(Math.ceil(phones * share)) }],
  measures: ['p50', 'p99'].map((name) => ({ name, unit: 'ms', of: ([latency]) => latency[name], most: most[name] })),
});

/** A measure is to be at `most` or at `least` so much, and `over_rounds` replaces the median. @type {{row: number, what: string, cells: object[], measures: {name: string, unit: string, of: (figures: object[]) => number, absolute?: {of: (figures: object[]) => number, unit: string}, most?: number, least?: number, over_rounds?: (values: number[]) => number}[]}[]} */
export const goals = [
  {
    row: 1,
    what: 'server time for a delivery, 10,000 phones',
    cells: [fanOut('sawt', 10000), fanOut('raw', 10000)],
    measures: [{ name: '', unit: 'x raw', of: ratio(cost), absolute: absolute(cost, 'µs'), most: 1.05 }],
  },
  {
    row: 2,
    what: 'server time for a delivery, 1,000 phones',
    cells: [fanOut('sawt', 1000), fanOut('raw', 1000)],
    measures: [{ name: '', unit: 'x raw', of: ratio(cost), absolute: absolute(cost, 'µs'), most: 1.15 }],
  },
  {
    row: 2,
    what: 'server time for a delivery, 17,000 phones',
    cells: [fanOut('sawt', 17000), fanOut('raw', 17000)],
    measures: [{ name: '', unit: 'x raw', of: ratio(cost), absolute: absolute(cost, 'µs'), most: 1.15 }],
  },
  {
    row: 3,
    what: 'from the first phone to the last, 17,000 phones, 2 threads (raw: 1)',
    cells: [fanOut('sawt2', 17000), fanOut('raw', 17000)],
    measures: [{ name: '', unit: 'x raw', of: ratio(spread), absolute: absolute(spread, 'ms'), most: 0.85 }],
  },
  {
    row: 4,
    what: 'memory per idle phone',
    cells: [fanOut('sawt', 10000)],
    measures: [{ name: '', unit: 'KB', of: ([figures]) => figures.server.own_kb_per_phone, most: 5.5 }],
  },
  {
    row: 5,
    what: 'connections and upgrades a second',
    cells: [fanOut('sawt', 10000), fanOut('raw', 10000)],
    measures: [{ name: '', unit: 'x raw', of: ratio(connects), absolute: absolute(connects, '/s'), least: 0.7 }],
  },
  {
    row: 6,
    what: 'durable receipts a second, 200 phones with 8 ballots in flight each',
    cells: [ingest({}), ingest({ '--log': 'memory' }), fanOut('raw', 10000)],
    measures: [
      {
        name: 'against an in-memory log',
        unit: 'x',
        of: ratio(perSecond),
        absolute: absolute(perSecond, '/s'),
        least: 0.8,
      },
      {
        name: "against the plain loop's deliveries",
        unit: 'x raw',
        of: ([durable, , raw]) => (perSecond(durable) * cost(raw)) / 1e6,
        absolute: absolute(perSecond, '/s'),
        least: 0.9,
      },
    ],
  },
  {
    row: 7,
    what: 'receipt while 5,000 phones get tallies, 1,000 ballots/s',
    cells: [voting, fanOut('raw', 5000), flush],
    measures: [
      {
        name: 'p99, against a flush and one broadcast',
        unit: 'x raw',
        of: ([{ ballots }, raw, disk]) => ballots.receipt_ms?.p99 / (disk.p99 + spread(raw)),
        absolute: absolute(({ ballots }) => ballots.receipt_ms?.p99, 'ms'),
        most: 0.45,
      },
    ],
  },
  toEveryPhone(8, '5,000 phones, 1,000 ballots/s', voting),
  toEveryPhone(9, 'when 10,000 vote within 2 s', hall({ '--phones': 10000, '--once-within': 2, '--seconds': 3 })),
  {
    row: 10,
    what: '5 % of 5,000 phones stop reading',
    cells: [stalling(5), stalling(0)],
    measures: [
      {
        name: 'broadcast time to the others, against no stalled phones',
        unit: 'x',
        of: ratio(spread),
        absolute: absolute(spread, 'ms'),
        most: 1.05,
      },
    ],
  },
  // An upper bound: all growth is charged to the stalled phones. The difference of two runs is smaller than its noise.
  {
    row: 10,
    what: '90 % of 5,000 phones stop reading',
    cells: [stalling(90)],
    measures: [
      {
        name: 'memory growth per stalled phone',
        unit: 'KB',
        of: ([{ server, stalled }]) => Math.max(0, server.own_kb_grown_while_measured) / stalled.phones,
        most: 1,
      },
    ],
  },
  {
    row: 11,
    what: '17,000 phones, up to 10 tallies a second',
    // Ballots come three times as often, so that each tally has something new to tell.
    cells: [hall({ '--phones': 17000, '--tallies-per-s': 30, '--seconds': 8 }), fanOut('raw', 17000)],
    measures: [
      {
        name: 'tallies received',
        unit: 'x raw',
        of: ([{ deliveries, phones, measured_s }, raw]) =>
          (deliveries / phones / measured_s) * (rawInterval(raw) / 1000),
        absolute: absolute(({ deliveries, phones, measured_s }) => deliveries / phones / measured_s, '/s'),
        least: 0.9,
      },
      {
        name: 'oldest tally on a phone, against one interval',
        unit: 'x raw',
        of: ([{ fan_out }, raw]) => fan_out.age_when_replaced_ms?.max / rawInterval(raw),
        absolute: absolute(({ fan_out }) => fan_out.age_when_replaced_ms?.max, 'ms'),
        most: 2,
      },
    ],
  },
  {
    row: 12,
    what: '10,000 phones behind one address reconnect after an outage, each with a ballot in flight',
    cells: [
      hall({
        '--phones': 10000,
        '--tallies-per-s': 5,
        '--seconds': 2,
        '--cut': true,
        '--one-address': true,
        '--check-log': true,
      }),
    ],
    measures: [
      {
        name: 'all back and acknowledged',
        unit: 's',
        of: ([figures]) =>
          figures.cut.all_came_back ? figures.cut.until_all_back_and_acknowledged_ms / 1000 : Infinity,
        most: 10,
      },
      {
        name: 'ballots lost, or counted twice',
        unit: '',
        of: ([figures]) => lossesIn(figures),
        most: 0,
      },
    ],
  },
  toProjector(60, { p50: 10, p99: 150 }),
  toProjector(1000, { p50: 50, p99: 150 }),
  ...pageGoals,
  ...(baseline ? [opening] : []),
  ...growthGoals,
];
