// Measures how far a download is: first while the server prepares the file, then while it arrives.

/** @typedef {{phase: 'preparing' | 'receiving', percent: number | null}} Progress the percentage is null while unknown */

const POLL_MS = 500;
const POLLS_MAX = 4; // at once; a browser allows six connections to a server

/** An id that nobody else can guess. */
export const progressId = () =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');

/**
 * Polls without waiting for earlier answers, because behind a load balancer only one node knows the export.
 * @param {string} address @param {(progress: Progress) => void} report @returns {() => void} stops polling
 */
export function watchPreparation(address, report) {
  let highest = -1,
    waiting = 0,
    stopped = false;
  const timer = setInterval(async () => {
    if (highest < 0) report({ phase: 'preparing', percent: null });
    if (waiting === POLLS_MAX) return;
    waiting += 1;
    const answer = await fetch(address, { cache: 'no-store' })
      .then((response) => response.json())
      .catch(() => null); // the download itself reports a lost connection
    waiting -= 1;
    if (stopped || typeof answer?.percent !== 'number' || answer.percent <= highest) return;
    highest = answer.percent;
    report({ phase: 'preparing', percent: highest });
  }, POLL_MS);
  return () => {
    stopped = true;
    clearInterval(timer);
  };
}

/** @param {Response} response @param {(progress: Progress) => void} report @returns {Promise<Blob>} its body */
export async function receive(response, report) {
  if (!response.body) return response.blob();
  // If a proxy compresses the file, Content-Length counts other bytes than those that arrive here.
  const size = response.headers.has('Content-Encoding') ? 0 : Number(response.headers.get('Content-Length'));
  const reader = response.body.getReader();
  /** @type {BlobPart[]} */
  const pieces = [];
  let received = 0;
  for (let read = await reader.read(); !read.done; read = await reader.read()) {
    pieces.push(read.value);
    received += read.value.length;
    report({ phase: 'receiving', percent: size > 0 ? Math.floor((100 * received) / size) : null });
  }
  return new Blob(pieces, { type: response.headers.get('Content-Type') ?? '' });
}
