// The XML parts of a Word or Excel file, unpacked within a limit. Pure.

import { unzipSync, zipSync } from 'fflate';

const UNPACKED_BYTES_MAX = 20_000_000;

/** Throws if the archive is damaged. @param {Uint8Array} bytes @returns {Record<string, Uint8Array> | null} by path; null if they are too large */
export function xmlParts(bytes) {
  let unpacked = 0;
  const parts = unzipSync(bytes, {
    filter: ({ name, originalSize }) => /\.(xml|rels)$/.test(name) && (unpacked += originalSize) <= UNPACKED_BYTES_MAX,
  });
  return unpacked > UNPACKED_BYTES_MAX ? null : parts;
}

/**
 * Without compression, because a library would inflate large parts in a worker that the page's policy forbids.
 * @param {Record<string, Uint8Array>} parts
 */
export const storedArchive = (parts) => /** @type {ArrayBuffer} */ (zipSync(parts, { level: 0 }).buffer);
