// Tells what a dropped file is: a log, an archive with a log, a checkpoint, or none of these.

import { cleanPasted, decodeText, detectEncoding } from '../shared/text_input.js';
import { unzipOne } from './zip.js';

const CHECKPOINT_BYTES_MAX = 64 * 1024;
const START_BYTES = 256;
/** A checkpoint's first two lines, also quoted or rewrapped by a mail program. The library reads the rest. */
const CHECKPOINT_START = /sawt\/\d{6}[^\p{L}\d+]+\d/u;

/** @typedef {{log: File, is_archive: boolean} | {checkpoint: string} | {problem: 'file_unknown' | 'archive_damaged'}} Dropped */

/**
 * @param {File} file
 * @returns {Promise<Dropped>} the log of an archive has the archive's name
 */
async function readArchive(file) {
  try {
    const log = await unzipOne(file, 'log.jsonl');
    return log ? { log: new File([log], file.name), is_archive: true } : { problem: 'file_unknown' };
  } catch {
    return { problem: 'archive_damaged' };
  }
}

/**
 * @param {File} file
 * @returns {Promise<Dropped>}
 */
export async function readDropped(file) {
  /** @param {number} count */
  const first = async (count) =>
    new Uint8Array(
      await file
        .slice(0, count)
        .arrayBuffer()
        .catch(() => new ArrayBuffer(0)),
    );
  const bytes = await first(START_BYTES),
    start = new TextDecoder(detectEncoding(bytes)).decode(bytes);
  if (start.startsWith('PK')) return readArchive(file);
  if (start.trimStart().startsWith('{')) return { log: file, is_archive: false };
  const read = file.size <= CHECKPOINT_BYTES_MAX ? decodeText(await first(file.size)) : null,
    text = read && 'text' in read ? cleanPasted(read.text) : '';
  return text.includes('\n\n\u2014 ') || CHECKPOINT_START.test(text)
    ? { checkpoint: `${text}\n` }
    : { problem: 'file_unknown' };
}
