// How long one vote's receipts take while voters fill a large word cloud in another.

import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

import { Server } from '../support/server.mjs';
import { connect, connectMany, paced } from './phones.mjs';

const SECONDS = 8;
const WORDS = 500;

const vote = { kind: 'vote', title: 'Sample', results: 'live' };
const options = [...'abcde'].map((id) => ({ id, text: `Option ${id}` }));
const items = [
  { ...vote, id: 'v', method: 'plurality', batch: 1, options },
  { ...vote, id: 'w', method: 'words', params: { max_words: WORDS } },
];
const wordsOf = (writer) => Array.from({ length: WORDS }, (_, at) => `word${writer}x${at}`);

/**
 * The writers submit one after the other, each words that nobody else writes. Receipts are timed on another thread, so that the
 * writers' own reading does not count as the server's delay.
 * @param {number} writers @returns {Promise<{ms: number}>} the receipts' p95
 */
export async function receiptsBesideCloud(writers) {
  const server = await Server.start({ sawt: 1, title: 'Sample', languages: ['en'], items }, ['--threads', '2']);
  let probe;
  try {
    const url = `ws://${server.ready.listen}/ws/${server.code}`,
      desk = await connect(url, { role: 'facilitator', key: server.keys.facilitator }),
      phones = await connectMany(url, Array(writers).fill({}));
    for (const { id } of items) await desk.request({ type: 'act', do: 'open', item: id });
    probe = new Worker(new URL('./receipt_probe.mjs', import.meta.url), { workerData: { url, seconds: SECONDS } });
    await once(probe, 'message');
    const [[ms]] = await Promise.all([
      once(probe, 'message'),
      paced(writers / SECONDS, SECONDS, (i) =>
        phones[i].request({ type: 'cast', item: 'w', round: 1, ballot: { words: wordsOf(i) } }),
      ),
    ]);
    return { ms };
  } finally {
    await probe?.terminate();
    await server.stop();
  }
}
