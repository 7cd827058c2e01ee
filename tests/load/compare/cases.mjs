// What is measured on both this build and the reference.

import { cell, inScratchFolder, run } from './cells.mjs';
import { prioritiesVote } from './priorities_vote.mjs';

/**
 * @typedef {{name: string, of: (figures: object) => number, limit?: number, is_processor_time?: boolean}} Measure
 *   A cost. `limit` is the largest acceptable ratio
 *   to the reference; a measure without one only shows how much work each build did.
 * @typedef {{name: string, measures: Measure[], run: (build: import('./builds.mjs').Build, share: number) => Promise<object>}} Case
 */

// Waiting times depend on the disk and the scheduler, and so vary more than processor time and memory.
const COST_LIMIT = 1.15;
const MEDIAN_LIMIT = 1.5;
const P99_LIMIT = 2;

/** @returns {Measure} */
const processorTime = (unit, of) => ({
  name: `Processor time per ${unit}, µs`,
  of,
  limit: COST_LIMIT,
  is_processor_time: true,
});

/** @param {number} phones @param {number} seconds @returns {Case} */
const priorities = (phones, seconds) => ({
  name: `${phones.toLocaleString('en')} phones vote within ${seconds} s`,
  run: (build, share) =>
    inScratchFolder((folder) => prioritiesVote(folder, { size: Math.ceil(phones * share), seconds, build })),
  measures: [
    processorTime('ballot', (vote) => vote.cpu_us_per_ballot),
    { name: 'Receipt, median, ms', of: (vote) => vote.receipt_ms.p50, limit: MEDIAN_LIMIT },
    { name: 'Receipt, p99, ms', of: (vote) => vote.receipt_ms.p99, limit: P99_LIMIT },
    { name: 'Vote to projector, median, ms', of: (vote) => vote.projector_ms.p50, limit: MEDIAN_LIMIT },
    { name: 'Vote to projector, p99, ms', of: (vote) => vote.projector_ms.p99, limit: P99_LIMIT },
    { name: 'Tallies a second on the projector', of: (vote) => vote.projector_tallies_per_s },
    { name: 'Tallies and heartbeats per phone', of: (vote) => vote.messages_per_phone },
  ],
});

export const headlineCases = [priorities(300, 10), priorities(10_000, 30)];
export const shortHeadlineCases = [priorities(300, 3), priorities(10_000, 6)];

const underLoad = (load, serve) => (build, share) =>
  run({ ...cell('sawt', { ...load, '--unencrypted': true }, { serve }), build }, share); // all releases speak that

/** @type {Case[]} */
export const serverCases = [
  {
    name: '200 phones vote without pause',
    run: underLoad(
      { '--phones': 200, '--voters': 200, '--in-flight': 8, '--messages-per-10s': 0, '--seconds': 1 },
      { '--messages-per-10s': 1_000_000 },
    ),
    measures: [processorTime('receipt', ({ server }) => server.cpu_us_per_receipt)],
  },
  {
    name: '3,000 phones get every tally',
    run: underLoad({ '--phones': 3000, '--tallies-per-s': 10, '--seconds': 2, '--check-log': true }),
    measures: [
      processorTime('delivery', ({ server }) => server.cpu_us_per_frame),
      { name: 'Memory of the server, MB', of: ({ server }) => server.own_memory_kb / 1024, limit: COST_LIMIT },
    ],
  },
];
