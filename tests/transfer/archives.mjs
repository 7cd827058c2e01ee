// Takes ZIP archives apart and builds them, sound or not.

import { deflateRawSync, gzipSync } from 'node:zlib';

import { unzipped } from '../plan/word_file.mjs';

/** @returns {Map<string, Buffer>} */
export const membersOf = (zip) => unzipped(zip);

/** A member that unpacks to `piece` repeated, with a wrong checksum that a reader would see only at its end. */
export const repeated = (piece, times) => ({
  packed: Buffer.concat([...Array(times).fill(deflateRawSync(piece, { finishFlush: 3 })), deflateRawSync('')]),
  size: piece.length * times,
  crc: 0,
});

function packed(bytes) {
  const gzip = gzipSync(bytes, { level: 1 });
  return { packed: gzip.subarray(10, -8), size: Buffer.byteLength(bytes), crc: gzip.readUInt32LE(gzip.length - 8) };
}

/** @param {Iterable<[string, Buffer | string | ReturnType<typeof repeated>]>} members */
export function zipOf(members) {
  const parts = [],
    directory = [];
  let offset = 0;
  const numbers = (...pairs) =>
    Buffer.concat(
      pairs.map(([value, bytes]) => {
        const field = Buffer.alloc(bytes);
        if (value) field.writeUIntLE(value, 0, bytes);
        return field;
      }),
    );
  for (const [name, content] of members) {
    const { packed: bytes, size, crc } = content.packed ? content : packed(content),
      facts = numbers(
        [20, 2],
        [0, 2],
        [8, 2],
        [0, 4],
        [crc, 4],
        [bytes.length, 4],
        [size, 4],
        [name.length, 2],
        [0, 2],
      ),
      local = Buffer.concat([numbers([0x04034b50, 4]), facts, Buffer.from(name), bytes]);
    directory.push(
      Buffer.concat([numbers([0x02014b50, 4], [20, 2]), facts, numbers([0, 10], [offset, 4]), Buffer.from(name)]),
    );
    parts.push(local);
    offset += local.length;
  }
  const listing = Buffer.concat(directory),
    end = numbers(
      [0x06054b50, 4],
      [0, 4],
      [parts.length, 2],
      [parts.length, 2],
      [listing.length, 4],
      [offset, 4],
      [0, 2],
    );
  return Buffer.concat([...parts, listing, end]);
}
