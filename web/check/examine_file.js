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

/** The WebAssembly library, as the page carries it. */
const packed = () => document.getElementById('library')?.textContent?.trim() ?? '';

/**
 * @param {Job} job @param {(share: number) => void} progress @param {AbortSignal} signal
 * @returns {Promise<import('./examine.js').Examined & {plan?: import('../shared/wire.js').Plan} | null>} null if it was stopped
 */
export const examineFile = (job, progress, signal) => runJob(script, { ...job, packed: packed() }, progress, signal);

/** @returns {Promise<boolean>} whether this page has the library, and this browser can run it */
export const hasLibrary = () => runJob(script, { packed: packed() }, () => {}).catch(() => false);

/** @param {unknown} error with which `examineFile` rejected */
export const isUnreadable = (error) => error instanceof Error && error.name === 'Unreadable';
