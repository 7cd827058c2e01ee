// Has a file read in a worker, within a time limit. Entry of an on-demand bundle (web/build/desk.mjs).

import { runWorker } from '../../recount/worker.js';

/** @typedef {import('../roster/table_file.js').Table} Table */
/** @typedef {import('../roster/table_file.js').TextChoices} TextChoices */
/** @typedef {import('../roster/table_file.js').Unreadable} Unreadable */
/** @typedef {{file: File, table?: TextChoices}} Job with `table`, only a spreadsheet is accepted */

/** The packer adds a hash. */
const WORKER_URL = '/m/desk-document-worker.js';
const TIME_MAX_MS = 20_000;

/** The page requires Trusted Types. This policy can produce only the worker's URL. */
const policy = /** @type {any} */ (globalThis).trustedTypes?.createPolicy('document-worker', {
  createScriptURL: () => WORKER_URL,
});

/** @param {Job} job @param {AbortSignal} [signal] @returns {Promise<any>} */
async function run(job, signal) {
  const stop = new AbortController(),
    timer = setTimeout(() => stop.abort(), TIME_MAX_MS);
  signal?.addEventListener('abort', () => stop.abort());
  const start = () => new Worker(policy?.createScriptURL('') ?? WORKER_URL, { type: 'module' }),
    found = await runWorker(start, job, () => {}, stop.signal).catch(() => ({ problem: 'failed' }));
  clearTimeout(timer);
  return found ?? { problem: 'too_slow' };
}

/** @param {File} file @param {AbortSignal} [signal] @returns {Promise<{text: string} | Table | Unreadable>} */
export const openDocument = (file, signal) => run({ file }, signal);

/** @param {File} file @param {TextChoices} table @param {AbortSignal} [signal] @returns {Promise<Table | Unreadable>} */
export const openTable = (file, table, signal) => run({ file, table }, signal);
