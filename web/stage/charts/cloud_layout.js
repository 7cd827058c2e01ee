// Sizes the words of a cloud and places them with d3-cloud. A word keeps its place for as long as it can.

import CloudLayout, { archimedeanStrategy } from 'd3-cloud';

import { WEIGHT, wrap } from './text_layout.js';

/** @typedef {import('./chart.jsx').Box} Box */
/** @typedef {import('./text_layout.js').Measure} Measure */
/** @typedef {{term: string, text: string, count: number, size: number}} Word `size`: relative, from 1 */
/** @typedef {{term: string, text: string, count: number, size: number, width: number}} SizedWord `size`: of its type */
/** @typedef {Map<string, {x: number, y: number, size: number}>} Places by term, from the middle of the box */

const SIZE_RATIO_MAX = 3.6;
const SIZE_STEPS = 7; // so that counts that look equal are equal
const BASE_SIZES = [170, 140, 116, 98, 84, 73, 64, 56, 49, 43, 38, 33, 29, 26]; // of the rarest words
const SIZE_MAX = 240;
const HEIGHT = 1.25; // of a word, in ems
const MARGIN = 0.4; // between two words in a line
const FILL = { wanted: 0.5, most: 0.62 }; // of the box
const SPIRAL_STEPS_PER_CELL = 10; // of its radius
const CELL = 5; // words are placed on a coarse grid, which is much quicker

/**
 * Words in the order of their count; the area of a word grows with it. Those that were merged are one.
 * @param {import('../../shared/stacks.js').Stack[]} stacks @returns {Word[]}
 */
export function wordsOf(stacks) {
  const said = stacks.filter(({ count }) => count > 0),
    counts = said.map(({ count }) => count);
  const most = Math.max(...counts, 1),
    least = Math.min(...counts, most);
  const root = (/** @type {number} */ count) =>
    most > least ? (Math.sqrt(count) - Math.sqrt(least)) / (Math.sqrt(most) - Math.sqrt(least)) : 0;
  return said.map(({ term, text, count }) => ({
    term,
    text,
    count,
    // Seven against six is no giant beside a dwarf.
    size: 1 + (Math.round(root(count) * SIZE_STEPS) / SIZE_STEPS) * (Math.min(SIZE_RATIO_MAX, most / least) - 1),
  }));
}

/**
 * The largest type at which the words have room. If the smallest is too large, the rarest words are left out.
 * @param {Word[]} words most frequent first @param {Box} box @param {Measure} measure @returns {SizedWord[]}
 */
export function sizeWords(words, box, measure) {
  const smallest = BASE_SIZES[BASE_SIZES.length - 1],
    room = box.width * 0.9,
    largest = words[0]?.size ?? 1;
  const sized = (/** @type {number} */ base) =>
    words.map((word) => {
      const size = Math.max(
          smallest,
          Math.floor(Math.min(base * word.size, room / (measure(word.text, 1, WEIGHT.bold) || 1))),
        ),
        [text] = wrap(word.text, room, (line) => measure(line, size, WEIGHT.bold), 1);
      return { ...word, text, size, width: measure(text, size, WEIGHT.bold) };
    });
  const shareOf = (/** @type {SizedWord} */ { size, width }) =>
    ((width + MARGIN * size) * size * HEIGHT) / (box.width * box.height);
  const unit_share = words.reduce(
    (sum, { text, size }) => sum + shareOf({ term: '', count: 0, text, size, width: measure(text, size, WEIGHT.bold) }),
    0,
  );
  const base =
    BASE_SIZES.find((size) => size * largest <= SIZE_MAX && size ** 2 * unit_share <= FILL.wanted) ?? smallest;
  let filled = 0;
  return sized(base).filter((word) => (filled += shareOf(word)) <= FILL.most);
}

/** Gives up once the spiral has covered the box from any start. @type {import('d3-cloud').StrategyFactory} */
function boundedSpiral(start, context) {
  const next = archimedeanStrategy(start, context);
  let steps = SPIRAL_STEPS_PER_CELL * context.size[1] * Math.SQRT2;
  return () => (steps-- > 0 ? next() : null);
}

export class CloudPlacer {
  #layout = new CloudLayout()
    .overflow(false)
    .random(() => 0.5)
    .strategy(boundedSpiral);
  #block = document.createElement('canvas');
  /** @type {Map<string, import('d3-cloud').CloudSprite>} */
  #sprites = new Map();
  /** @type {Map<string, {word: import('d3-cloud').PlacedSprite, size: number}>} */
  #placed = new Map();
  /** Words shrink together if one finds no place. */
  #scale = 1;
  #box = '';

  constructor() {
    this.#block.width = this.#block.height = 1;
    this.#block.getContext('2d')?.fillRect(0, 0, 1, 1);
    // The first sprite allocates a large canvas, which is better done before votes arrive.
    this.#layout.getSprite(this.#block);
  }

  /** A word takes its whole rectangle, so that no small word hides between the letters of a large one. @param {SizedWord} word */
  #spriteOf({ size, width: text_width }) {
    const [width, height] = [text_width + MARGIN * size, HEIGHT * size].map((length) =>
        Math.ceil((length * this.#scale) / CELL),
      ),
      key = `${width}x${height}`;
    const sprite = this.#sprites.get(key) ?? this.#layout.getSprite(this.#block, { width, height });
    if (sprite) this.#sprites.set(key, sprite);
    return sprite;
  }

  #clear() {
    this.#layout.clear();
    this.#placed.clear();
  }

  /** @param {SizedWord[]} words @param {Map<string, {x: number, y: number}>} before @returns {Generator<void, boolean>} */
  *#placeMissing(words, before) {
    for (const word of words.filter(({ term }) => !this.#placed.has(term))) {
      const sprite = this.#spriteOf(word),
        { x, y } = before.get(word.term) ?? { x: 0, y: 0 },
        placed = sprite && this.#layout.place(sprite, { x, y });
      if (!placed) return false;
      this.#placed.set(word.term, { word: placed, size: word.size });
      yield;
    }
    return true;
  }

  /**
   * Yields after each word, so that the caller can let the page draw.
   * @param {SizedWord[]} words @param {Box} box @returns {Generator<void, Places>}
   */
  *place(words, box) {
    const wanted = new Map(words.map(({ term, size }) => [term, size])),
      before = new Map([...this.#placed].map(([term, { word }]) => [term, { x: word.x, y: word.y }]));
    const changed = [...this.#placed].filter(([term, { size }]) => wanted.get(term) !== size);
    // When most words shrink, they close ranks around the middle.
    if (changed.length > this.#placed.size / 2 || this.#box !== JSON.stringify(box)) {
      const ratios = changed.map(([term, { size }]) => (wanted.get(term) ?? size) / size).sort(),
        ratio = Math.min(1, ratios[Math.floor(ratios.length / 2)] ?? 1);
      for (const place of before.values()) Object.assign(place, { x: place.x * ratio, y: place.y * ratio });
      this.#clear();
      this.#scale = 1;
      this.#box = JSON.stringify(box);
      this.#layout.size([Math.floor(box.width / CELL), Math.floor(box.height / CELL)]);
    } else
      for (const [term, { word }] of changed) {
        this.#layout.erase(word);
        this.#placed.delete(term);
      }
    for (let attempt = 0; !(yield* this.#placeMissing(words, before)) && attempt < 20; attempt++) {
      this.#clear();
      // First the large words get their places back. If that is not enough, all start from the middle, and then smaller.
      if (attempt > 0) before.clear();
      if (attempt > 1) this.#scale *= 0.92;
    }
    return new Map(
      [...this.#placed].map(([term, { word, size }]) => [
        term,
        {
          x: (word.x + (word.x0 + word.x1) / 2) * CELL,
          y: (word.y + (word.y0 + word.y1) / 2) * CELL,
          size: size * this.#scale,
        },
      ]),
    );
  }
}
