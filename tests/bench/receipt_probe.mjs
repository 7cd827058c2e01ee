// A worker thread whose phones cast 400 ballots a second. Posts once when they are connected, then their receipt times.

import { parentPort, workerData } from 'node:worker_threads';

import { ballot, connectMany, paced } from './phones.mjs';

const phones = await connectMany(workerData.url, workerData.hellos);
parentPort.postMessage('connected');
const receipts = await paced(400, workerData.seconds, async (i) => {
  const sent = Date.now(),
    began = performance.now();
  await phones[i % phones.length].request(ballot(i));
  return { sent, ms: performance.now() - began };
});
const times = receipts.map(({ ms }) => ms);
times.sort((a, b) => a - b);
const percentile = (share) => times[Math.floor(times.length * share)];
parentPort.postMessage({ p50: percentile(0.5), p95: percentile(0.95), p99: percentile(0.99), receipts });
