// Takes one file out of a ZIP archive, with the browser's own decompressor.

const END_SIGNATURE = 0x06054b50;
const END_BYTES = 22;
const COMMENT_BYTES_MAX = 0xffff;
const DIRECTORY_ENTRY_BYTES = 46;
const LOCAL_HEADER_BYTES = 30;
const STORED = 0;
const GZIP_HEADER = new Uint8Array([0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0xff]);

/** @typedef {{name: string, method: number, crc: number, packed: number, size: number, offset: number}} Member */

/** @param {Blob} file @param {number} start @param {number} [end] */
const viewOf = async (file, start, end) => new DataView(await file.slice(start, end).arrayBuffer());

/**
 * @param {Blob} archive
 * @returns {Promise<Member[]>} from the directory at its end; rejects if there is none
 */
async function membersOf(archive) {
  const tail = await viewOf(archive, Math.max(0, archive.size - END_BYTES - COMMENT_BYTES_MAX));
  let end = tail.byteLength - END_BYTES;
  while (tail.getUint32(end, true) !== END_SIGNATURE) end -= 1; // throws below 0
  const start = tail.getUint32(end + 16, true),
    directory = await viewOf(archive, start, start + tail.getUint32(end + 12, true));
  const short = (/** @type {number} */ at) => directory.getUint16(at, true),
    long = (/** @type {number} */ at) => directory.getUint32(at, true);
  const members = [];
  for (let at = 0; at < directory.byteLength;) {
    members.push({
      name: new TextDecoder().decode(new Uint8Array(directory.buffer, at + DIRECTORY_ENTRY_BYTES, short(at + 28))),
      method: short(at + 10),
      crc: long(at + 16),
      packed: long(at + 20),
      size: long(at + 24),
      offset: long(at + 42),
    });
    at += DIRECTORY_ENTRY_BYTES + short(at + 28) + short(at + 30) + short(at + 32);
  }
  return members;
}

/**
 * @param {Blob} archive
 * @param {string} name of a file in any folder of the archive
 * @returns {Promise<Blob | null>} null unless there is exactly one such file; rejects if the archive is damaged
 */
export async function unzipOne(archive, name) {
  const found = (await membersOf(archive)).filter((member) => member.name.split(/[/\\]/).pop() === name);
  if (found.length !== 1) return null;
  const [{ method, crc, packed, size, offset }] = found;
  const header = await viewOf(archive, offset, offset + LOCAL_HEADER_BYTES),
    start = offset + LOCAL_HEADER_BYTES + header.getUint16(26, true) + header.getUint16(28, true),
    data = archive.slice(start, start + packed);
  if (method === STORED) return data;
  // Wrapped as gzip, the data is checked against the archive's checksum, so damage is not mistaken for tampering.
  const trailer = new DataView(new ArrayBuffer(8));
  trailer.setUint32(0, crc, true);
  trailer.setUint32(4, size, true);
  const gzip = new Blob([GZIP_HEADER, data, trailer.buffer]);
  return new Response(gzip.stream().pipeThrough(new DecompressionStream('gzip'))).blob();
}
