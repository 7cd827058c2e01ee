// A very large vote: every phone votes once within a minute, on several nodes with one PostgreSQL server, all on loopback. It runs
// 10,000 phones and then PHONES, and fails if a receipt or a connection is lost, or a measurement is invalid. Separately, it lists
// its targets as met or missed.
//
//   node tests/nodes/scale.mjs [PHONES] [SECONDS]

import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';

import { loadProgram } from '../load/compare/contenders.mjs';
import { kept } from '../load/compare/servers.mjs';
import { short } from '../load/compare/tables.mjs';
import { request } from '../support/http.mjs';
import { until } from '../support/until.mjs';
import { Databases } from './databases.mjs';
import { guest, startNodes, stopNodes } from './nodes.mjs';

const REFERENCE_PHONES = 10_000;
/** The largest ratio of the large vote's figure to the small one's. */
const TARGETS = { 'Processor time per phone, ms': 1.5, 'Memory per phone, KB': 1.5, 'Receipt, p99, ms': 5 };
/** What a node takes with 20,000 open files. */
const PHONES_PER_NODE = 17_000;
const JOINS_PER_S = 2500;
const SERVE = ['--one-copy'];

const [large, seconds] = [process.argv[2] ?? 100_000, process.argv[3] ?? 60].map(Number);
if (!(Number.isInteger(large) && large > 0 && large <= 200_000 && seconds > 0 && seconds <= 600)) {
  console.error('usage: node tests/nodes/scale.mjs [PHONES, at most 200,000] [SECONDS, at most 600]');
  process.exit(2);
}

const agenda = JSON.parse(readFileSync(new URL('../load/agendas/small_tally.json', import.meta.url), 'utf8'));

/** The clock that sawt-load uses. */
const nowUs = () => Number(process.hrtime.bigint() / 1000n);

/** @param {number} phones @returns {Promise<object>} the figures of sawt-load */
function vote(phones, nodes, databases) {
  const { code, keys } = nodes[0].workshop,
    pids = [...nodes.map(({ life }) => life.child.pid), ...databases.primary.processes().map(({ pid }) => pid)];
  const args = [
    ...['--url', nodes.map(({ ready }) => ready.listen).join(), '--code', code, '--key', keys.facilitator],
    ...[
      '--phones',
      phones,
      '--once-within',
      seconds,
      '--seconds',
      seconds,
      '--joins-per-s',
      JOINS_PER_S,
      '--check-log',
    ],
    ...pids.flatMap((pid) => ['--server-pid', pid]),
  ];
  return new Promise((resolve, reject) =>
    kept(execFile(loadProgram, args.map(String), (error, out) => (out ? resolve(JSON.parse(out)) : reject(error)))),
  );
}

/** Reads a node's tally interval every second. @returns {{samples: {at_us: number, seconds: number}[], stop: () => void}} */
function watchInterval({ ready }) {
  const samples = [];
  const timer = setInterval(async () => {
    const response = await request(ready, '/metrics', { key: ready.admin_key }).catch(() => null),
      found = (await response?.text())?.match(/^sawt_tally_interval_seconds (\S+)/m);
    if (found) samples.push({ at_us: nowUs(), seconds: Number(found[1]) });
  }, 1000);
  return { samples, stop: () => clearInterval(timer) };
}

/** @param {number} phones @returns {Promise<Record<string, number>>} by the names of the table's rows */
async function measure(phones) {
  const databases = await Databases.start({ servers: 1, measured: true }),
    nodes = await startNodes(databases, Math.max(2, Math.ceil(large / PHONES_PER_NODE)), { agenda, words: SERVE }),
    cleanups = [];
  try {
    const hello = { role: 'stage', key: nodes[0].workshop.keys.stage },
      projector = await guest({ after: (end) => cleanups.push(end) }, nodes.at(-1), hello);
    let shown = { ballots: 0, at_us: 0 };
    projector.socket.on('message', (text) => {
      const tally = JSON.parse(text),
        ballots = tally.result ? tally.ballots : 0;
      if (ballots > shown.ballots) shown = { ballots, at_us: nowUs() };
    });
    const interval = watchInterval(nodes[0]);
    cleanups.push(interval.stop);
    const figures = await vote(phones, nodes, databases),
      { ballots, log, server } = figures;
    if (!figures.coming.all_came) throw new Error(`this machine cannot keep ${phones} phones connected; try fewer`);
    await until('the projector has every ballot', () => shown.ballots >= log.ballots);
    const intervals = interval.samples
      .filter(({ at_us }) => at_us <= ballots.last_sent_us && at_us >= ballots.last_sent_us - seconds * 1e6)
      .map((sample) => sample.seconds)
      .sort((a, b) => a - b);
    return {
      'Phones without a receipt': phones - ballots.receipts,
      'Receipts lost, moved or counted twice':
        log.lost + log.misplaced + log.twice + Math.abs(log.counted - log.ballots) + (shown.ballots - log.ballots),
      'Connections lost': figures.connections_lost,
      'Times that a phone was told to wait': figures.byes.full ?? 0,
      'Tally interval, median, s': intervals[intervals.length >> 1],
      'Receipt, median, ms': ballots.receipt_ms.p50,
      'Receipt, p99, ms': ballots.receipt_ms.p99,
      'Last ballot to projector, ms': (shown.at_us - ballots.last_sent_us) / 1000,
      'Processor time of nodes and database, cores': server.cores,
      'Processor time per phone, ms': (1000 * server.cpu_s) / phones,
      'Memory of nodes and database, MB': server.own_memory_kb / 1024,
      'Memory per phone, KB': server.own_memory_kb / phones,
    };
  } finally {
    for (const end of cleanups) end();
    await stopNodes(nodes);
    await databases.stop();
  }
}

const runs = [await measure(REFERENCE_PHONES), await measure(large)],
  growth = (name) => runs[1][name] / runs[0][name];
console.log(
  `| Measure | ${short(REFERENCE_PHONES)} phones | ${short(large)} phones | Ratio |\n| --- | ---: | ---: | ---: |`,
);
for (const name of Object.keys(runs[0]))
  console.log(
    `| ${[name, ...runs.map((run) => short(run[name])), runs[0][name] ? short(growth(name)) : ''].join(' | ')} |`,
  );

const failures = [
  ...['Phones without a receipt', 'Receipts lost, moved or counted twice', 'Connections lost'].filter((name) =>
    runs.some((run) => run[name] !== 0),
  ),
  ...Object.keys(TARGETS)
    .filter((name) => !runs.every((run) => Number.isFinite(run[name]) && run[name] > 0))
    .map((name) => `invalid measurement of ${name}`),
];
console.log('\nTargets:');
for (const [name, most] of Object.entries(TARGETS))
  console.log(`- ${name}: ${short(growth(name))} x, at most ${most} x: ${growth(name) <= most ? 'met' : 'missed'}`);
console.log(failures.length > 0 ? `FAILED: ${failures.join('; ')}` : 'PASSED: nothing lost, no invalid measurement.');
process.exit(failures.length > 0 ? 1 : 0);
