// This build beside others, in interleaved rounds: node tests/load/compare/beside.mjs [--rounds N] [--overload] OTHER-SAWT …
// It prints medians, ranges, and in parentheses the median of this build's ratio to that one within a round. With --overload, the
// server shares one core with three busy loops.

import { parseArgs } from 'node:util';

import { cell, run } from './cells.mjs';

const { values, positionals } = parseArgs({
    options: { rounds: { type: 'string', default: '7' }, overload: { type: 'boolean' } },
    allowPositionals: true,
  }),
  builds = [undefined, ...positionals];

const watching = cell('hall', { '--phones': 10000, '--tallies-per-s': 5, '--seconds': 3 }),
  voting = cell(
    'hall',
    { '--phones': 200, '--voters': 200, '--in-flight': 8, '--messages-per-10s': 0, '--seconds': 3 },
    { serve: { '--messages-per-10s': 1000000 } },
  );

async function figuresOf(build) {
  const { server, coming, fan_out } = await run({ ...watching, build }),
    { ballots } = await run({ ...voting, build });
  return {
    'µs a delivery': server.cpu_us_per_frame,
    'µs a tally': server.cpu_us_per_delivery, // with the signs of life between them
    'first to last phone, ms': fan_out.first_to_last_ms.p50,
    'receipts a second': ballots.receipts_per_s,
    'connects a second': coming.connects_per_s,
    'µs a greeting': server.cpu_us_per_greeting,
    'KB a phone': server.own_kb_per_phone,
  };
}

const overloaded = {
  ...cell(
    'sawt',
    { '--phones': 15000, '--joins-per-s': 1500, '--once-within': 30, '--seconds': 30 },
    { serve: { '--phone-tallies': 3 } },
  ),
  busy_loops: 3,
};

async function overloadFiguresOf(build) {
  const { server, ballots, deliveries_per_s, phones, connections_lost } = await run({ ...overloaded, build });
  return {
    'receipt p50, ms': ballots.receipt_ms.p50,
    'receipt p99, ms': ballots.receipt_ms.p99,
    'cores used': server.cores,
    'tallies a second': deliveries_per_s / phones,
    'without receipt': phones - ballots.receipts,
    'connections lost': connections_lost,
  };
}

const measure = values.overload ? overloadFiguresOf : figuresOf,
  rounds = [];
for (let round = 0; round < Number(values.rounds); round++) {
  const found = [];
  // None is always the first.
  for (const at of builds.map((_, i) => (i + round) % builds.length)) found[at] = await measure(builds[at]);
  rounds.push(found);
}

const sorted = (of) => rounds.map(of).sort((a, b) => a - b),
  median = (of) => Number(sorted(of)[rounds.length >> 1].toPrecision(3)),
  range = (of) => [0, -1].map((at) => Number(sorted(of).at(at).toPrecision(3))).join('–'),
  told = (at, name) =>
    `${median((all) => all[at][name])} [${range((all) => all[at][name])}]${at && median((all) => all[at][name]) ? ` (${median((all) => all[0][name] / all[at][name])})` : ''}`,
  row = (at) => Object.fromEntries(Object.keys(rounds[0][0]).map((name) => [name, told(at, name)]));
console.table(Object.fromEntries(builds.map((build, at) => [build ?? 'this build', row(at)])));
process.exit(0);
