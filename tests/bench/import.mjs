// What an import costs other workshops: ./dev bench import [ROUNDS]. 50 phones cast 400 ballots a second. Each round
// compares the receipts of a quiet server with those while it checks and stores a 70 MB file. Prints a Markdown table.

import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';

import { agendaOf, vote } from '../releases/client.mjs';
import { admin, create } from '../support/http.mjs';
import { scratchFolder } from '../support/program.mjs';
import { ServerProcess } from '../support/server.mjs';
import { withImages } from '../transfer/altered_files.mjs';
import { save } from '../transfer/workshops.mjs';
import { connect } from './phones.mjs';

const SECONDS = 16;
const PIECE_BYTES = 2 ** 20;
const median = (values) => [...values].sort((a, b) => a - b)[values.length >> 1];

/** Starts a server with an open vote, and stops it after `use`. */
async function withServer(use) {
  const life = new ServerProcess(['--data', join(scratchFolder().path, 'data')]),
    ready = await life.ready,
    options = [...'abcde'].map((id) => ({ id, text: `Option ${id}` })),
    { code, keys } = await create(ready, agendaOf([vote('v', 'plurality', { options })])),
    url = `ws://${ready.listen}/ws/${code}`;
  try {
    await (
      await connect(url, { role: 'facilitator', key: keys.facilitator })
    ).request({ type: 'act', do: 'open', item: 'v' });
    return await use({ ready, code, url });
  } finally {
    await life.end();
  }
}

const { bytes: file } = withImages(await withServer(({ ready, code }) => save(ready, code)), 100, { is_random: true });

async function round({ ready, url }) {
  for (let at = 0; at < file.length; at += PIECE_BYTES)
    await admin(ready, `import/upload?id=file&offset=${at}`, file.subarray(at, at + PIECE_BYTES));
  const hellos = Array.from({ length: 50 }, () => ({})),
    probe = new Worker(new URL('receipt_probe.mjs', import.meta.url), {
      workerData: { url, hellos, seconds: SECONDS },
    });
  await once(probe, 'message');
  const measured = once(probe, 'message');
  await sleep(3000);
  const began = Date.now(),
    { outcome } = await (await admin(ready, 'import/apply?id=file', {})).json(),
    ended = Date.now(),
    [{ receipts }] = await measured;
  await probe.terminate();
  if (receipts.at(-1).sent < ended) throw new Error('the import outlasted the ballots');
  if (outcome !== 'added') throw new Error(`the import gave ${outcome}`);
  const timesFrom = (from, to) =>
    receipts
      .filter(({ sent }) => sent >= from && sent < to)
      .map(({ ms }) => ms)
      .sort((a, b) => a - b);
  const [quiet, busy] = [timesFrom(began - 2000, began), timesFrom(began, ended)],
    p95 = (times) => times[Math.floor(times.length * 0.95)];
  return {
    ratio: p95(busy) / p95(quiet),
    busy: p95(busy),
    quiet: p95(quiet),
    longest: busy.at(-1),
    took: ended - began,
  };
}

const rounds = [];
while (rounds.length < Number(process.argv[2] ?? 7)) rounds.push(await withServer(round));
const of = (name, digits) => median(rounds.map((one) => one[name])).toFixed(digits),
  ratios = rounds.map(({ ratio }) => ratio);
console.log(`| Required | Ratio at p95 | Range | During the import | Quiet | Longest receipt | The import of ${Math.round(file.length / 1e6)} MB |
| ---: | ---: | ---: | ---: | ---: | ---: | ---: |
| ≤ 5 x | ${of('ratio', 2)} x | ${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)} | ${of('busy', 2)} ms | ${of('quiet', 2)} ms | ${of('longest', 0)} ms | ${of('took', 0)} ms |`);
