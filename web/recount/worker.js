// Runs a job in a Web Worker, so that a long count does not hold up the page. The worker's script is part of the page, which must also
// work from a file.

/**
 * In the worker: does one job.
 * @param {(input: any, progress: (share: number) => void) => Promise<unknown>} job
 */
export function serveJob(job) {
  self.onmessage = async ({ data }) => {
    let reported = -1;
    /** @param {number} share */
    const progress = (share) => {
      const percent = Math.floor(100 * share);
      if (percent > reported) self.postMessage({ progress: (reported = percent) / 100 });
    };
    try {
      self.postMessage({ output: await job(data, progress) });
    } catch (error) {
      const { name, message } = /** @type {Error} */ (error);
      self.postMessage({ error: { name, message } });
    }
  };
}

/**
 * In the page: starts a worker for one job.
 * @param {string} script @param {unknown} input
 * @param {(share: number) => void} progress
 * @param {AbortSignal} [signal] stops the worker
 * @returns {Promise<any>} the job's output, or null if it was stopped
 */
export function runJob(script, input, progress, signal) {
  if (signal?.aborted) return Promise.resolve(null);
  const url = URL.createObjectURL(new Blob([script], { type: 'text/javascript' }));
  return runWorker(() => new Worker(trustedUrl(url)), input, progress, signal).finally(() => URL.revokeObjectURL(url));
}

/**
 * The same for a worker that the caller starts.
 * @param {() => Worker} start @param {unknown} input @param {(share: number) => void} progress @param {AbortSignal} [signal]
 * @returns {Promise<any>}
 */
export function runWorker(start, input, progress, signal) {
  /** @type {Worker | undefined} */
  let worker;
  return new Promise((resolve, reject) => {
    worker = start();
    worker.onerror = ({ message }) => reject(new Error(message));
    worker.onmessage = ({ data }) => {
      if ('progress' in data) progress(data.progress);
      else if ('error' in data) reject(Object.assign(new Error(), data.error));
      else resolve(data.output);
    };
    signal?.addEventListener('abort', () => resolve(null));
    worker.postMessage(input);
  }).finally(() => worker?.terminate());
}

/** @type {{createScriptURL: (url: string) => string} | undefined} */
let policy;

/** The pages require Trusted Types. Only this module has the policy. @param {string} url */
function trustedUrl(url) {
  policy ??= /** @type {any} */ (globalThis).trustedTypes?.createPolicy('recount-worker', { createScriptURL: String });
  return policy?.createScriptURL(url) ?? url;
}
