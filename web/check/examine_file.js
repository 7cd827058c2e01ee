// Verifies a log file in a worker.

import { script } from '#worker/check/examine_worker.js';
import { runJob } from '../recount/worker.js';

/** @typedef {{log: Blob, knows: import('./examine.js').Knows}} Job */

/** In WebKit, the worker of a page that was opened from a file can read no Blob. The page then reads for it. */
let can_worker_read = true;

/**
 * @param {Job} job @param {(share: number) => void} progress @param {AbortSignal} signal
 * @returns {Promise<import('./examine.js').Examined | null>} null if it was stopped
 */
export async function examineFile(job, progress, signal) {
  const run = (/** @type {Blob | Uint8Array} */ log) => runJob(script, { ...job, log }, progress, signal);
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

/** @param {unknown} error with which `examineFile` rejected */
export const isUnreadable = (error) => error instanceof Error && error.name === 'Unreadable';
