// A worker thread whose 50 phones cast 400 ballots a second. Posts once when they are connected, then the p95 of their receipts.

import { parentPort, workerData } from 'node:worker_threads';

import { ballot, connectMany, paced } from './phones.mjs';

const phones = await connectMany(workerData.url, Array(50).fill({}));
parentPort.postMessage('connected');
const times = await paced(400, workerData.seconds, async (i) => {
  const began = performance.now();
  await phones[i % phones.length].request(ballot(i));
  return performance.now() - began;
});
times.sort((a, b) => a - b);
parentPort.postMessage(times[Math.floor(times.length * 0.95)]);
