// This build beside others, in interleaved rounds: node tests/load/compare/beside.mjs [--rounds N] OTHER-SAWT …
// It prints medians, and in brackets the median of this build's ratio to that one within a round.

import { parseArgs } from 'node:util';

import { cell, run } from './cells.mjs';

const { values, positionals } = parseArgs({
    options: { rounds: { type: 'string', default: '7' } },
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
  const { server, coming } = await run({ ...watching, build }),
    { ballots } = await run({ ...voting, build });
  return {
    'µs a delivery': server.cpu_us_per_frame,
    'µs a tally': server.cpu_us_per_delivery, // with the signs of life between them
    'receipts a second': ballots.receipts_per_s,
    'connects a second': coming.connects_per_s,
    'µs a greeting': server.cpu_us_per_greeting,
    'KB a phone': server.own_kb_per_phone,
  };
}

const rounds = [];
for (let round = 0; round < Number(values.rounds); round++) {
  const found = [];
  // None is always the first.
  for (const at of builds.map((_, i) => (i + round) % builds.length)) found[at] = await figuresOf(builds[at]);
  rounds.push(found);
}

const sorted = (of) => rounds.map(of).sort((a, b) => a - b),
  median = (of) => Number(sorted(of)[rounds.length >> 1].toPrecision(3)),
  told = (at, name) =>
    `${median((all) => all[at][name])}${at ? ` (${median((all) => all[0][name] / all[at][name])})` : ''}`,
  row = (at) => Object.fromEntries(Object.keys(rounds[0][0]).map((name) => [name, told(at, name)]));
console.table(Object.fromEntries(builds.map((build, at) => [build ?? 'this build', row(at)])));
process.exit(0);
