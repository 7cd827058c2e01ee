// A QR code (ISO/IEC 18004, byte mode, error correction level M) in the form in which the server sends its own. Pure.

/** By version, from 1: how many blocks there are, and how many correction bytes each has. */
const BLOCKS = [1, 1, 1, 2, 2, 4, 4, 4, 5, 5, 5, 8, 9, 9, 10];
const CORRECTION = [10, 16, 26, 18, 24, 16, 18, 22, 22, 26, 30, 22, 22, 24, 24];

/** @type {((x: number, y: number) => number)[]} a module is inverted where this is 0 */
const MASKS = [
  (x, y) => (x + y) % 2,
  (_, y) => y % 2,
  (x) => x % 3,
  (x, y) => (x + y) % 3,
  (x, y) => (Math.floor(x / 3) + Math.floor(y / 2)) % 2,
  (x, y) => ((x * y) % 2) + ((x * y) % 3),
  (x, y) => (((x * y) % 2) + ((x * y) % 3)) % 2,
  (x, y) => (((x + y) % 2) + ((x * y) % 3)) % 2,
];

/** @param {number} length */
const upTo = (length) => Array.from({ length }, (_, at) => at);
/** @param {number} value @param {number} length */
const bitsOf = (value, length) => value.toString(2).padStart(length, '0');

/** The product in GF(256). @param {number} a @param {number} b */
const times = (a, b) => upTo(8).reduce((z, at) => (z << 1) ^ ((z >> 7) * 0x11d) ^ (((b >> (7 - at)) & 1) * a), 0);

/** Reed-Solomon bytes. @param {number[]} data @param {number} length */
function correctionOf(data, length) {
  let divisor = [1];
  for (let at = 0, root = 1; at < length; at += 1, root = times(root, 2))
    divisor = [...divisor, 0].map((each, i, all) => each ^ times(all[i - 1] ?? 0, root));
  return data.reduce(
    (rest, byte) => rest.map((_, i) => (rest[i + 1] ?? 0) ^ times(divisor[i + 1], byte ^ rest[0])),
    upTo(length).fill(0),
  );
}

/** A value followed by its BCH check bits. @param {number} value @param {number} length @param {number} generator */
const checked = (value, length, generator) =>
  (value << length) | upTo(length).reduce((rest) => (rest << 1) ^ ((rest >> (length - 1)) * generator), value);

/** All but the data, whose modules are null. @param {number} version @param {number} mask @returns {(number|null)[][]} */
function patternsOf(version, mask) {
  const size = 17 + 4 * version,
    grid = upTo(size).map(() => /** @type {(number|null)[]} */ (Array(size).fill(null)));
  /** @param {number} x @param {number} y @param {number[]} rings dark or light, from the centre */
  const square = (x, y, rings) => {
    for (const row of upTo(size))
      for (const column of upTo(size))
        grid[row][column] = rings[Math.max(Math.abs(column - x), Math.abs(row - y))] ?? grid[row][column];
  };
  for (const at of upTo(size)) grid[6][at] = grid[at][6] = 1 - (at % 2);
  const count = version === 1 ? 0 : Math.floor(version / 7) + 2,
    step = Math.ceil((size - 13) / (2 * count - 2)) * 2,
    centres = upTo(count).map((at) => (at === 0 ? 6 : size - 7 - (at - 1) * step));
  for (const x of centres)
    for (const y of centres) if (Math.min(x, y) > 6 || ![6, size - 7].includes(Math.max(x, y))) square(x, y, [1, 0, 1]);
  for (const corner of upTo(3)) square(corner === 1 ? size - 4 : 3, corner === 2 ? size - 4 : 3, [1, 1, 0, 1, 0]);
  const format = checked(mask, 10, 0x537) ^ 0x5412;
  for (const at of upTo(15)) {
    const bit = (format >> at) & 1;
    if (at < 8) grid[at < 6 ? at : at + 1][8] = grid[8][size - 1 - at] = bit;
    else grid[8][at === 8 ? 7 : 14 - at] = grid[size - 15 + at][8] = bit;
  }
  grid[size - 8][8] = 1;
  for (const at of upTo(version < 7 ? 0 : 18)) {
    const [a, b] = [size - 11 + (at % 3), Math.floor(at / 3)];
    grid[a][b] = grid[b][a] = (checked(version, 12, 0x1f25) >> at) & 1;
  }
  return grid;
}

/** Data and correction, interleaved; null where the version is too small. @param {Uint8Array} bytes @param {number} version */
function streamOf(bytes, version) {
  const free = patternsOf(version, 0)
    .flat()
    .filter((module) => module === null).length;
  const [blocks, correction] = [BLOCKS[version - 1], CORRECTION[version - 1]],
    room = (free >> 3) - blocks * correction;
  const bits = `0100${bitsOf(bytes.length, version < 10 ? 8 : 16)}${[...bytes].map((byte) => bitsOf(byte, 8)).join('')}0000`;
  if (bits.length > 8 * room) return null;
  const data = (bits.match(/.{8}/g) ?? []).map((byte) => parseInt(byte, 2));
  data.push(...upTo(room - data.length).map((at) => (at % 2 ? 0x11 : 0xec)));
  const parts = upTo(blocks).map((at) => data.splice(0, Math.floor(data.length / (blocks - at))));
  const woven = (/** @type {number[][]} */ all) =>
    all[blocks - 1].flatMap((_, at) => all.flatMap((part) => part[at] ?? []));
  return [...woven(parts), ...woven(parts.map((part) => correctionOf(part, correction)))]
    .map((byte) => bitsOf(byte, 8))
    .join('');
}

/** @param {string} stream @param {number} version @param {number} mask @returns {string[]} rows of 0 and 1 */
function rowsOf(stream, version, mask) {
  const grid = patternsOf(version, mask),
    size = grid.length;
  let at = 0;
  for (let right = size - 1; right > 0; right -= right === 8 ? 3 : 2)
    for (const y of (right + 1) & 2 ? upTo(size) : upTo(size).reverse())
      for (const x of [right, right - 1])
        if (grid[y][x] === null) grid[y][x] = Number(stream[at++] ?? 0) ^ Number(MASKS[mask](x, y) === 0);
  return grid.map((row) => row.join(''));
}

/** Long runs, and whatever looks like a corner mark, make a code harder to scan. @param {string[]} rows */
function penaltyOf(rows) {
  const lines = [...rows, ...rows.map((_, x) => rows.map((row) => row[x]).join(''))].join(' ');
  const runs = [...lines.matchAll(/0{5,}|1{5,}/g)].reduce((all, [run]) => all + run.length - 2, 0);
  return runs + 40 * (lines.match(/00001011101|10111010000/g)?.length ?? 0);
}

/** @param {string} text @returns {import('../../shared/wire.js').Qr|null} null for more than 412 bytes */
export function qrCodeOf(text) {
  const bytes = new TextEncoder().encode(text);
  for (let version = 1; version <= BLOCKS.length; version += 1) {
    const stream = streamOf(bytes, version);
    if (stream === null) continue;
    const [rows] = MASKS.map((_, mask) => rowsOf(stream, version, mask)).sort((a, b) => penaltyOf(a) - penaltyOf(b));
    const runs = rows.flatMap((row, y) =>
      [...row.matchAll(/1+/g)].map(({ 0: { length }, index }) => `M${index} ${y}h${length}v1h-${length}z`),
    );
    return { size: rows.length, path: runs.join('') };
  }
  return null;
}
