// What Sawt's live delivery must reach. A goal names its cells; each of its measures is worked out from their figures in one round, so a ratio only
// ever compares neighbours in time, and is judged by the median of all rounds.

import { cell, fanOut } from './cells.mjs';
import { consoleOpening, consoleTyping } from './console_editing.mjs';
import { liveChart, liveCloud } from './projector_drawing.mjs';
import { projectorLatency } from './projector_latency.mjs';
import { descriptors } from './servers.mjs';

/** The program of release 0.3.0, for the goal that compares with it. */
const baseline = process.env.SAWT_BASELINE;

const ratio =
  (pick) =>
  ([one, other]) =>
    pick(one) / pick(other);
const cost = (figures) => figures.server.cpu_us_per_frame;
const spread = (figures) => figures.fan_out.first_to_last_ms?.p50;
const perSecond = (figures) => figures.ballots.receipts_per_s;
const arrived = (figures, name, value) =>
  figures.ballots.not_seen_by_all > 0 ? Infinity : value(figures.ballots[name]);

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

// All phones are connections of one process, which keeps some descriptors for its log and its pages.
const room = descriptors - 200,
  crowd = Math.min(20000, room);
const held = (phones, perSecond) => ({
  row: 11,
  what: `${phones.toLocaleString('en')} phones, ${perSecond} tallies a second`,
  // Ballots come three times as often, so that each tally has something new to tell.
  cells: [
    hall(
      { '--phones': phones, '--tallies-per-s': 3 * perSecond, '--seconds': 8 },
      { serve: { '--phone-tallies': perSecond } },
    ),
  ],
  measures: [
    {
      name: 'tallies received per phone',
      unit: '/s',
      of: ([figures]) => figures.deliveries / figures.phones / figures.measured_s,
      least: 0.9 * perSecond,
    },
    {
      name: 'oldest tally on a phone',
      unit: 'ms',
      of: ([figures]) => figures.fan_out.age_when_replaced_ms?.max,
      most: 2000 / perSecond,
    },
  ],
});

const toProjector = (phones, most) => ({
  row: 13,
  what: `vote to projector with \`batch\` 1, ${phones.toLocaleString('en')} phones`,
  cells: [{ id: `projector ${phones}`, measure: (share) => projectorLatency(Math.ceil(phones * share)) }],
  measures: ['p50', 'p99'].map((name) => ({ name, unit: 'ms', of: ([latency]) => latency[name], most: most[name] })),
});

/** A measure is to be at `most` or at `least` so much; `aim` would be better still. @type {{row: number, what: string, cells: object[], measures: {name: string, unit: string, of: (figures: object[]) => number, most?: number, least?: number, aim?: number}[]}[]} */
export const goals = [
  {
    row: 1,
    what: 'server time for a delivery, 10,000 phones',
    cells: [fanOut('sawt', 10000), fanOut('raw', 10000)],
    measures: [{ name: '', unit: 'x raw', of: ratio(cost), most: 1.1, aim: 0.85 }],
  },
  {
    row: 2,
    what: 'server time for a delivery, 1,000 phones',
    cells: [fanOut('sawt', 1000), fanOut('raw', 1000)],
    measures: [{ name: '', unit: 'x raw', of: ratio(cost), most: 1.15, aim: 0.9 }],
  },
  {
    row: 2,
    what: 'server time for a delivery, 17,000 phones',
    cells: [fanOut('sawt', 17000), fanOut('raw', 17000)],
    measures: [{ name: '', unit: 'x raw', of: ratio(cost), most: 1.15, aim: 0.9 }],
  },
  {
    row: 3,
    what: 'from the first phone to the last, 17,000 phones, 2 threads (raw: 1)',
    cells: [fanOut('sawt2', 17000), fanOut('raw', 17000)],
    measures: [{ name: '', unit: 'x raw', of: ratio(spread), most: 0.85, aim: 0.75 }],
  },
  {
    row: 4,
    what: 'memory per idle phone',
    cells: [fanOut('sawt', 10000)],
    measures: [{ name: '', unit: 'KB', of: ([figures]) => figures.server.own_kb_per_phone, most: 5.5, aim: 4 }],
  },
  {
    row: 5,
    what: 'connections and upgrades a second',
    cells: [fanOut('sawt', 10000), fanOut('raw', 10000)],
    measures: [
      { name: '', unit: 'x raw', of: ratio((figures) => figures.coming.connects_per_s), least: 0.7, aim: 0.8 },
    ],
  },
  {
    row: 6,
    what: 'durable receipts a second, 200 phones with 8 ballots in flight each',
    cells: [ingest({}), ingest({ '--log': 'memory' })],
    measures: [
      { name: 'against an in-memory log', unit: 'x', of: ratio(perSecond), least: 0.8, aim: 0.95 },
      { name: '', unit: '/s', of: ([durable]) => perSecond(durable), least: 150000, aim: 300000 },
    ],
  },
  {
    row: 7,
    what: 'receipt while 5,000 phones get tallies, 1,000 ballots/s',
    cells: [voting],
    measures: [{ name: 'p99', unit: 'ms', of: ([figures]) => figures.ballots.receipt_ms?.p99, most: 20, aim: 8 }],
  },
  {
    row: 8,
    what: 'from a ballot to every phone, 5,000 phones, 1,000 ballots/s',
    cells: [voting],
    measures: [
      {
        name: 'p50',
        unit: 'ms',
        of: ([figures]) => arrived(figures, 'ballot_to_every_phone_ms', (ms) => ms?.p50),
        most: 80,
      },
      {
        name: 'p99',
        unit: 'ms',
        of: ([figures]) => arrived(figures, 'ballot_to_every_phone_ms', (ms) => ms?.p99),
        most: 135,
      },
    ],
  },
  {
    row: 9,
    what: 'from a ballot to every phone when 10,000 vote within 2 s',
    cells: [hall({ '--phones': 10000, '--once-within': 2, '--seconds': 3 })],
    measures: [
      {
        name: 'p50',
        unit: 'ms',
        of: ([figures]) => arrived(figures, 'ballot_to_every_phone_ms', (ms) => ms?.p50),
        most: 115,
      },
      {
        name: 'p99',
        unit: 'ms',
        of: ([figures]) => arrived(figures, 'ballot_to_every_phone_ms', (ms) => ms?.p99),
        most: 175,
      },
    ],
  },
  {
    row: 10,
    what: '5 % of 5,000 phones stop reading',
    cells: [stalling(5), stalling(0)],
    measures: [
      { name: 'broadcast time to the others, against no stalled phones', unit: 'x', of: ratio(spread), most: 1.05 },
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
        of: ([{ server, stalled }]) => server.own_kb_grown_while_measured / stalled.phones,
        most: 1,
      },
    ],
  },
  held(crowd, 10),
  ...(room >= 38000 ? [held(38000, 5)] : []), // the aim, where the system lets it be tried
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
        aim: 5,
      },
      {
        name: 'ballots lost, or counted twice',
        unit: '',
        of: ([{ ballots, log }]) =>
          ballots.without_receipt + ballots.receipts_changed + log.lost + log.misplaced + log.twice,
        most: 0,
      },
    ],
  },
  toProjector(60, { p50: 10, p99: 150 }),
  toProjector(1000, { p50: 50, p99: 150 }),
  {
    row: 14,
    what: 'projector page slowed four times, 1,000 phones',
    cells: [{ id: 'projector chart', measure: (share) => liveChart(Math.ceil(1000 * share)) }],
    measures: [
      { name: 'vote to screen, p95', unit: 'ms', of: ([chart]) => chart.p95, most: 100 },
      { name: 'frames on time', unit: '%', of: ([chart]) => chart.on_time, least: 95 },
    ],
  },
  {
    row: 14,
    what: 'projector page slowed four times, a cloud of 200 words',
    cells: [{ id: 'projector cloud', measure: (share) => liveCloud(Math.ceil(1000 * share)) }],
    measures: [{ name: 'longest task', unit: 'ms', of: ([cloud]) => cloud.longest_task, most: 100 }],
  },
  {
    row: 15,
    what: 'console slowed four times, 200 items',
    cells: [
      { id: 'console typing', measure: consoleTyping },
      ...(baseline ? [{ id: 'console opening', measure: () => consoleOpening(baseline) }] : []),
    ],
    measures: [
      { name: 'keystroke to preview, p95', unit: 'ms', of: ([typing]) => typing.p95, most: 50 },
      ...(baseline ? ['prepare', 'present'] : []).map((mode) => ({
        name: `opening in ${mode}, against 0.3.0`,
        unit: 'x',
        of: ([, opening]) => opening[mode] / opening.baseline,
        most: 1,
      })),
    ],
  },
];
