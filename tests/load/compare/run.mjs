// Sawt's live delivery beside servers that do the same job, and beside its own goals:
//   node tests/load/compare/run.mjs [quick | ROW …] [--rounds N] [--share PART]
// ./dev bench installs and builds all that this needs. A whole run writes its part of docs/benchmarks.md; any other only prints what it found.
// All that sawt-load told of each measurement is in build/bench.json.

import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

import { fanOut, run } from './cells.mjs';
import { goals } from './goals.mjs';
import { page } from './page.mjs';
import { watchOthers } from './machine.mjs';
import { judged, ranked, sizes } from './tables.mjs';

const top = (path) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));
const usage = `usage: ./dev bench [quick | ROW …] [--rounds N] [--share PART]
  quick          one round of the goals and of the table for 10,000 phones, for some minutes
  ROW            goals by number, such as 1 3 6-8
  --rounds N     how often each measurement is made (3)
  --share PART   with that part of the phones, such as 0.02: to try the comparison itself`;

function rowsOf(words) {
  const known = new Set(goals.map(({ row }) => row)),
    rows = new Set();
  for (const word of words) {
    const [, first, last] = word.match(/^(\d+)(?:-(\d+))?$/) ?? [];
    for (let row = Number(first); row <= Number(last ?? first); row++) if (known.has(row)) rows.add(row);
    if (!known.has(Number(first)) || !known.has(Number(last ?? first)))
      throw new Error(`there is no goal ${word}: they have the numbers 1 to ${Math.max(...known)}`);
  }
  return rows;
}

function readArguments() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { rounds: { type: 'string' }, share: { type: 'string', default: '1' } },
  });
  const quick = positionals[0] === 'quick',
    rows = rowsOf(quick ? positionals.slice(1) : positionals);
  const rounds = Number(values.rounds ?? (quick ? 1 : 3)),
    share = Number(values.share);
  if (!(Number.isInteger(rounds) && rounds >= 1 && rounds <= 100))
    throw new Error('--rounds is a whole number from 1 to 100');
  if (!(share > 0 && share <= 1)) throw new Error('--share is above 0 and at most 1');
  const whole = !quick && rows.size === 0;
  return {
    rounds,
    share,
    whole,
    goals: goals.filter(({ row }) => rows.size === 0 || rows.has(row)),
    sizes: whole ? sizes : quick && rows.size === 0 ? sizes.slice(0, 1) : [],
  };
}

let asked;
try {
  asked = readArguments();
} catch (error) {
  console.error(`bench: ${error.message}\n${usage}`);
  process.exit(2);
}

const cells = new Map(); // by id, so that what two tables need is measured once
for (const [phones, bytes] of asked.sizes)
  for (const id of ranked) cells.set(fanOut(id, phones, bytes).id, fanOut(id, phones, bytes));
for (const goal of asked.goals) for (const one of goal.cells) cells.set(one.id, one);

const othersSince = watchOthers();
const rounds = [];
let failed = 0;
for (let round = 1; round <= asked.rounds; round++) {
  const figures = new Map();
  let at = 0;
  for (const [id, one] of cells) {
    try {
      const found = await run(one, asked.share);
      figures.set(id, found);
      const summary = found.server
        ? `${found.server.cpu_us_per_frame} us a frame, first to last ${found.fan_out.first_to_last_ms?.p50 ?? '-'} ms`
        : JSON.stringify(found);
      console.log(`round ${round}/${asked.rounds}, ${++at}/${cells.size}: ${id}: ${summary}`);
    } catch (error) {
      failed += 1;
      console.error(`round ${round}/${asked.rounds}, ${++at}/${cells.size}: ${error.message}`);
    }
  }
  rounds.push(figures);
  writeFileSync(
    top('build/bench.json'),
    JSON.stringify(
      rounds.map((each) => Object.fromEntries(each)),
      null,
      1,
    ),
  );
}

const text = page({
  rounds,
  goals: asked.goals,
  sizes: asked.sizes,
  share: asked.share,
  others: othersSince(),
  command: `./dev bench ${process.argv.slice(2).join(' ')}`.trim(),
});
console.log(`\n${text}`);
if (asked.whole && asked.share === 1) {
  const results = top('docs/benchmarks.md');
  const generated = /(?<=<!-- generated: begin -->\n)[^]*(?=<!-- generated: end -->)/;
  writeFileSync(
    results,
    readFileSync(results, 'utf8').replace(generated, () => `\n${text}\n`),
  );
}
// With a part of the phones, the goals mean nothing.
const has_missed = asked.share === 1 && judged(asked.goals, rounds).some(({ fails }) => fails);
process.exit(failed > 0 || has_missed ? 1 : 0);
