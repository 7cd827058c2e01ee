// Entry of the worker that verifies a log file.

import { serveJob } from '../recount/worker.js';
import { asLibrary } from './compare/served_results.js';
import { examine } from './examine.js';
import { bytesOf, openLibrary } from './library.js';

/**
 * A browser that cannot run the library still has the independent recount.
 * @param {string} packed base64 of its gzip; '' in a build without it
 */
async function unpack(packed) {
  if (packed === '') return null;
  try {
    const plain = new Response(bytesOf(packed)).body?.pipeThrough(new DecompressionStream('gzip'));
    return await openLibrary(new Uint8Array(await new Response(plain).arrayBuffer()));
  } catch (error) {
    console.warn(error);
    return null;
  }
}

serveJob(async (/** @type {import('./examine_file.js').Job & {packed: string}} */ job, progress) => {
  const library = job.served ? asLibrary(job.served) : await unpack(job.packed);
  if (!job.log) return library !== null;
  const examined = await examine(job.log, job.knows, library, { progress });
  return { ...examined, plan: job.with_plan && examined.finding?.workshop ? library?.plan() : undefined };
});
