// The server's and the recount's medians and quartiles against Python's statistics module, in exact fractions.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';

import { replay } from '../../web/recount/replay.js';
import { describeVotes } from '../../web/recount/results.js';
import { canonical } from '../../web/test/unit/sealed_log.js';
import { chances } from '../kill/chance.mjs';
import { runCommand } from '../support/program.mjs';

const CASES = 1000;
const PER_LOG = 100;

const REFERENCE = `
import json, statistics, sys
from fractions import Fraction
def figures(texts):
    data = [Fraction(text) for text in texts]
    q1, _, q3 = statistics.quantiles(data, method="inclusive") if len(data) > 1 else data * 3
    return dict(q1=str(q1), median=str(statistics.median(data)), q3=str(q3), mean=str(statistics.mean(data)))
print(json.dumps([figures(texts) for texts in json.load(sys.stdin)]))`;

/** A narrow range makes ties. */
function randomCase({ below, of }) {
  const decimals = below(3),
    range = of([3, 20, 1000, 1e9]),
    lowest = of([0, -Math.floor(range / 2), -range]);
  const answers = Array.from({ length: 1 + below(of([4, 12, 45])) }, () =>
    ((lowest + below(range + 1)) / 10 ** decimals).toFixed(decimals),
  );
  return { decimals, answers };
}

function logOf(cases) {
  const items = cases.map(({ decimals }, at) => ({
    ...{ id: `q${at}`, kind: 'vote', title: 'Sample', method: 'number', options: [{ id: 'unit', text: 'units' }] },
    params: { min: -1e9, decimals },
  }));
  const agenda = { sawt: 1, title: 'Sample', languages: ['en'], settings: { group_limit: 1 }, items },
    rounds = cases.flatMap(({ answers }, at) => [
      { type: 'open', by: 'facilitator', item: `q${at}` },
      ...answers.map((number, voter) => ({
        ...{ type: 'ballot', item: `q${at}`, round: 1, channel: 'phone' },
        ...{ id: `ballot-${at}-${voter}`, voter: `v${voter}`, ballot: { number } },
      })),
      { type: 'close', by: 'facilitator', item: `q${at}` },
    ]);
  return [{ type: 'workshop', code: '482913', format: 7, agenda }, ...rounds]
    .map((entry, at) => `${canonical({ ...entry, entry: at + 1, at: '2026-11-24T08:00:00Z' })}\n`)
    .join('');
}

function figuresOf({ rounds }) {
  const { q1, median, q3, mean } = rounds[0].result.stats.unit;
  return { q1: String(q1), median: String(median), q3: String(q3), mean: String(mean) };
}

test(`medians and quartiles agree with Python in ${CASES} cases`, () => {
  const random = chances(Number(process.env.SAWT_SEED ?? 1)),
    cases = Array.from({ length: CASES }, () => randomCase(random)),
    input = JSON.stringify(cases.map(({ answers }) => answers)),
    expected = JSON.parse(execFileSync('python3', ['-c', REFERENCE], { input, encoding: 'utf8' }));
  assert.match(input, /"-\d+\.\d\d"/);
  assert.ok(cases.some(({ answers }) => new Set(answers).size < answers.length));
  for (let from = 0; from < CASES; from += PER_LOG) {
    const log = logOf(cases.slice(from, from + PER_LOG)),
      { results } = JSON.parse(runCommand(['verify', '-', '--json'], { input: log }).stdout),
      wanted = expected.slice(from, from + PER_LOG);
    assert.deepEqual(results.items.map(figuresOf), wanted, 'the server');
    assert.deepEqual(describeVotes(replay(log)).map(figuresOf), wanted, 'the recount');
  }
});
