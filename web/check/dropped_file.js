// Tells what a dropped file is: a log, an archive with a log, a checkpoint, or none of these.

import { gzipSync, strFromU8, unzipSync } from 'fflate';

import { cleanPasted, readTextFile } from '../shared/text_input.js';

const CHECKPOINT_BYTES_MAX = 64 * 1024;
const START_BYTES = 256;
const ZIP_DIRECTORY_BYTES_MAX = 1024 * 1024;
/** A checkpoint's first two lines, also quoted or rewrapped by a mail program. signatures.js reads the rest. */
const CHECKPOINT_START = /sawt\/\d{6}[^\p{L}\d+]+\d/u;

/** @typedef {'file_unknown' | 'file_encoding' | 'archive_damaged' | 'unreadable_file'} Problem the key of its message */
/** @typedef {{log: File, is_archive: boolean} | {checkpoint: string} | {problem: Problem}} Dropped */

/**
 * fflate compares no checksums, so a damaged download would be called an altered log. A gzip file ends with the same CRC-32 and a size.
 * @param {Uint8Array} archive @param {Uint8Array} log
 */
function listsChecksum(archive, log) {
  const checksum = gzipSync(log, { level: 0 }).subarray(-8, -4);
  return strFromU8(archive.subarray(-ZIP_DIRECTORY_BYTES_MAX), true).includes(strFromU8(checksum, true));
}

/**
 * @param {File} file
 * @returns {Promise<Dropped>} the log of an archive has the archive's name
 */
async function readArchive(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  try {
    const logs = Object.values(unzipSync(bytes, { filter: ({ name }) => /(^|[/\\])log\.jsonl$/.test(name) }));
    if (logs.length !== 1) return { problem: 'file_unknown' };
    return listsChecksum(bytes, logs[0])
      ? { log: new File(logs, file.name), is_archive: true }
      : { problem: 'archive_damaged' };
  } catch {
    return { problem: 'archive_damaged' };
  }
}

/** @param {File} file @returns {Promise<Dropped>} */
async function identify(file) {
  // Chromium's Blob.text() would also decode UTF-16.
  const start = new TextDecoder().decode(await file.slice(0, START_BYTES).arrayBuffer());
  if (start.startsWith('PK')) return readArchive(file);
  if (start.trimStart().startsWith('{')) return { log: file, is_archive: false };
  const text = cleanPasted(await readTextFile(file.slice(0, CHECKPOINT_BYTES_MAX)));
  // A log is read as a stream, and only as UTF-8.
  if (text.startsWith('{')) return { problem: 'file_encoding' };
  const is_checkpoint = text.includes('\n\n\u2014 ') || CHECKPOINT_START.test(text);
  return is_checkpoint && file.size <= CHECKPOINT_BYTES_MAX ? { checkpoint: `${text}\n` } : { problem: 'file_unknown' };
}

/** @param {File} file @returns {Promise<Dropped>} */
export const readDropped = (file) => identify(file).catch(() => ({ problem: 'unreadable_file' }));
