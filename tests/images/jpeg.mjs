// Makes small, valid JPEG files for tests: a checkerboard of 8 × 8 blocks in one hue and white.

import { createHash } from 'node:crypto';

const word = (value) => [value >> 8, value & 255];
const segment = (marker, bytes) => Buffer.from([0xff, marker, ...word(bytes.length + 2), ...bytes]);
const zeros = (count) => Array(count).fill(0);

/** Each block has only its average: a four-bit code for the size of the difference, its bits, and "end of block". */
function scan(width, height, hue) {
  const previous = [0, 0, 0];
  let bits = '';
  for (let row = 0; row < height / 8; row++)
    for (let column = 0; column < width / 8; column++) {
      const is_white = ((row >> 2) + (column >> 2)) % 2 === 1,
        levels = is_white ? [110, 0, 0] : [0, Math.round(70 * Math.cos(hue)), Math.round(70 * Math.sin(hue))];
      levels.forEach((level, component) => {
        const difference = level - previous[component],
          size = 32 - Math.clz32(Math.abs(difference)),
          value = difference < 0 ? difference + 2 ** size - 1 : difference;
        bits += `${size.toString(2).padStart(4, '0')}${size ? value.toString(2).padStart(size, '0') : ''}0`;
        previous[component] = level;
      });
    }
  const bytes = bits.match(/.{1,8}/g).map((eight) => parseInt(eight.padEnd(8, '1'), 2));
  return Buffer.from(bytes.flatMap((byte) => (byte === 255 ? [255, 0] : [byte])));
}

/**
 * @param {number} seed different seeds give different files
 * @param {{width?: number, height?: number, bytes?: number}} [shape] `bytes` pads the file to exactly that size
 * @returns {Buffer}
 */
export function jpeg(seed, { width = 160, height = 96, bytes = 0 } = {}) {
  const head = Buffer.concat([
      Buffer.from([0xff, 0xd8]),
      segment(0xe0, [...Buffer.from('JFIF\0'), 1, 1, 0, 0, 1, 0, 1, 0, 0]),
      segment(0xfe, Buffer.from(`test image ${seed}.`)),
      segment(0xdb, [0, ...Array(64).fill(8)]),
      segment(0xc0, [8, ...word(height), ...word(width), 3, 1, 0x11, 0, 2, 0x11, 0, 3, 0x11, 0]),
      segment(0xc4, [0x00, 0, 0, 0, 12, ...zeros(12), ...Array(12).keys()]),
      segment(0xc4, [0x10, 1, ...zeros(15), 0]),
    ]),
    tail = Buffer.concat([
      segment(0xda, [3, 1, 0, 2, 0, 3, 0, 0, 63, 0]),
      scan(width, height, seed),
      Buffer.from([0xff, 0xd9]),
    ]);
  return Buffer.concat([head, Buffer.alloc(Math.max(0, bytes - head.length - tail.length), 0xff), tail]);
}

/** @param {Buffer} bytes */
export const hashOf = (bytes) => createHash('sha256').update(bytes).digest('hex');

/** The `image` of an agenda. @param {Buffer} full @param {Buffer} [small] @param {object} [more] */
export const imageOf = (full, small = full, more = {}) => ({
  ...{ full: hashOf(full), small: hashOf(small), w: 160, h: 96 },
  ...more,
});
