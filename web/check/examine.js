// Verifies and recounts one log file. It is read piece by piece, and no piece is kept.

import { readNoteKey } from '../shared/signed_note.js';
import { overviewOf } from './compare/overview.js';
import { createLogFile } from './log_file.js';
import { viewsOf } from './recounted_views.js';
import { findingOf, readCodes } from './verdict.js';

/** @typedef {{key?: string, code?: string, checkpoint?: string}} Knows what the reader brings, as it was typed */
/**
 * @typedef {object} Examined
 * @property {'done'|'bad-key'|'bad-code'|'not-a-log'} end
 * @property {import('./verdict.js').Finding} [finding] only if it is done
 * @property {import('../shared/wire.js').Workshop} [workshop] absent if the log is altered, too new or empty
 * @property {import('../shared/wire.js').Tally[]} [tallies] likewise
 * @property {import('./compare/overview.js').Overview} [overview] likewise
 * @property {number} [took_ms]
 */

const PIECE = 128 * 1024;

/** @param {Blob | Uint8Array} log @param {number} at */
async function pieceOf(log, at) {
  if (log instanceof Uint8Array) return log.slice(at, at + PIECE);
  try {
    return new Uint8Array(await log.slice(at, at + PIECE).arrayBuffer());
  } catch (error) {
    throw Object.assign(new Error(/** @type {Error} */ (error).message), { name: 'Unreadable' });
  }
}

/** @param {Blob | Uint8Array} log @param {(share: number) => void} progress */
async function readLog(log, progress) {
  const file = createLogFile(),
    decoder = new TextDecoder('utf-8', { ignoreBOM: true }),
    size = log instanceof Uint8Array ? log.length : log.size;
  let rest = '';
  for (let at = 0; at < size; at += PIECE) {
    const lines = (rest + decoder.decode(await pieceOf(log, at), { stream: true })).split('\n');
    rest = lines.pop() ?? '';
    lines.forEach(file.add);
    progress(0.9 * Math.min(1, (at + PIECE) / size));
  }
  return file.finish(rest + decoder.decode());
}

/**
 * Rejects with an error named Unreadable if the browser cannot read the file: it was moved, or its disk is gone.
 * @param {Blob | Uint8Array} log @param {Knows} knows @param {(share: number) => void} [progress]
 * @returns {Promise<Examined>}
 */
export async function examine(log, { key = '', code = '', checkpoint = '' }, progress = () => {}) {
  const began = performance.now(),
    codes = code ? readCodes(code) : [];
  if (!codes) return { end: 'bad-code' };
  if (key && 'problem' in readNoteKey(key)) return { end: 'bad-key' };
  const file = await readLog(log, progress);
  if (!file.has_log_line && (file.hashes.length > 0 || file.bad_trailer)) return { end: 'not-a-log' };
  const finding = findingOf(file, { key, codes, checkpoint }),
    has_results = !finding.fault && !finding.newer && file.book.code !== '',
    results = has_results ? { ...viewsOf(file.book), overview: overviewOf(file.book) } : {};
  return { end: 'done', finding, ...results, took_ms: performance.now() - began };
}
