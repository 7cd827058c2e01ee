// Verifies a log file in a worker.

import { script } from '#worker/check/examine_worker.js';
import { runJob } from '../recount/worker.js';

/**
 * @typedef {object} Job
 * @property {Blob} log
 * @property {import('./library.js').Knows} knows
 * @property {import('./compare/served_results.js').Served} [served] results that take the place of the library's
 * @property {boolean} [with_plan]
 */

/** In WebKit, the worker of a page that was opened from a file can read no Blob. The page then reads for it. */
let can_worker_read = true;

/** The WebAssembly library, as the page carries it. */
const packed = () => document.getElementById('library')?.textContent?.trim() ?? '';

/**
 * @param {Job} job @param {(share: number) => void} progress @param {AbortSignal} signal
 * @returns {Promise<import('./examine.js').Examined & {plan?: import('../shared/wire.js').Plan} | null>} null if it was stopped
 */
export async function examineFile(job, progress, signal) {
  const run = (/** @type {Blob | Uint8Array} */ log) =>
    runJob(script, { ...job, log, packed: packed() }, progress, signal);
  if (can_worker_read)
    try {
      return await run(job.log);
    } catch (error) {
      if (!isUnreadable(error)) throw error;
    }
  const bytes = await job.log.arrayBuffer().catch(({ message }) => {
    throw Object.assign(new Error(message), { name: 'Unreadable' });
  });
  can_worker_read = false;
  return run(new Uint8Array(bytes));
}

/** @returns {Promise<boolean>} whether this page has the library, and this browser can run it */
export const hasLibrary = () => runJob(script, { packed: packed() }, () => {}).catch(() => false);

/** @param {unknown} error with which `examineFile` rejected */
export const isUnreadable = (error) => error instanceof Error && error.name === 'Unreadable';
